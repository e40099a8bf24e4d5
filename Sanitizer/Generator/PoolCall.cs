using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Sanitizer.Generator;

/// <summary>A call to intercept.</summary>
/// <param name="Method">The called method.</param>
/// <param name="Attribute">The <c>InterceptsLocation</c> attribute, as C#.</param>
/// <param name="Place">Where the method's name is.</param>
internal sealed record PoolCall(PoolMethod Method, string Attribute, FileLinePositionSpan Place)
{
    public static bool IsCandidate(SyntaxNode node) =>
        node is InvocationExpressionSyntax call && NameOf(call)?.Identifier.ValueText is "Rent" or "Return";

    public static PoolCall? Find(GeneratorSyntaxContext context, CancellationToken cancellationToken)
    {
        var call = (InvocationExpressionSyntax)context.Node;
        if (
            context.SemanticModel.GetSymbolInfo(call, cancellationToken).Symbol is not IMethodSymbol symbol
            || !IsLibraryType(symbol.ContainingType)
        )
            return null;

        PoolMethod? method = PoolMethod.All.FirstOrDefault(known =>
            known.Pool == symbol.ContainingType.Name && known.Name == symbol.Name
        );
        if (method is null || IsInExpressionTree(call, context.SemanticModel, cancellationToken))
            return null;

        return context.SemanticModel.GetInterceptableLocation(call, cancellationToken) is { } location
            ? new PoolCall(
                method,
                location.GetInterceptsLocationAttributeSyntax(),
                NameOf(call)!.GetLocation().GetMappedLineSpan()
            )
            : null;
    }

    /// <summary>A project's own polyfill has the same name, but may have other signatures and raises no events.</summary>
    private static bool IsLibraryType(INamedTypeSymbol type) =>
        type is { Arity: 1, DeclaredAccessibility: Accessibility.Public, DeclaringSyntaxReferences.IsEmpty: true }
        && type.ContainingNamespace.ToDisplayString() == "System.Buffers";

    /// <summary>A mocking library reads the method from the tree, and must find the original.</summary>
    private static bool IsInExpressionTree(SyntaxNode call, SemanticModel model, CancellationToken cancellationToken) =>
        call.Ancestors()
            .OfType<LambdaExpressionSyntax>()
            .Select(lambda => model.GetTypeInfo(lambda, cancellationToken).ConvertedType)
            .Any(type => type?.ContainingNamespace?.ToDisplayString() == "System.Linq.Expressions");

    private static SimpleNameSyntax? NameOf(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Name,
            MemberBindingExpressionSyntax binding => binding.Name,
            var other => other as SimpleNameSyntax,
        };
}
