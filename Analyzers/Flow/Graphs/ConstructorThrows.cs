using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What is thrown after a field has been initialised and before there is an object: by a later initialiser, an argument for the base, or by a constructor that does not look at the field.</summary>
internal static class ConstructorThrows
{
    public static SyntaxNode? After(ISymbol member, CancellationToken cancellationToken)
    {
        if (member is not (IFieldSymbol { IsStatic: false } or IPropertySymbol { IsStatic: false }) || member.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellationToken) is not { } declared)
            return null;
        var later = declared.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Members.Where(other => other.SpanStart > declared.SpanStart && other is FieldDeclarationSyntax or PropertyDeclarationSyntax) ?? Enumerable.Empty<MemberDeclarationSyntax>();
        var constructors = member.ContainingType.InstanceConstructors.SelectMany(constructor => constructor.DeclaringSyntaxReferences).Select(reference => reference.GetSyntax(cancellationToken))
            .OfType<ConstructorDeclarationSyntax>().Where(constructor => !constructor.Initializer.IsKind(SyntaxKind.ThisConstructorInitializer) && !constructor.DescendantTokens().Any(token => token.ValueText == member.Name));
        return later.SelectMany(InitialisersOf).Concat(Declarations.Of(member.ContainingType).Select(part => part.BaseList).OfType<SyntaxNode>()).Concat(constructors).SelectMany(code => code.DescendantNodesAndSelf(node => node is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax))).FirstOrDefault(Throws);
    }

    private static SyntaxNode[] InitialisersOf(MemberDeclarationSyntax member) => member switch
    {
        FieldDeclarationSyntax field when !field.Modifiers.Any(SyntaxKind.StaticKeyword) => field.Declaration.Variables.Select(variable => variable.Initializer).OfType<SyntaxNode>().ToArray(),
        PropertyDeclarationSyntax { Initializer: { } initializer } property when !property.Modifiers.Any(SyntaxKind.StaticKeyword) => new SyntaxNode[] { initializer },
        _ => System.Array.Empty<SyntaxNode>(),
    };

    private static bool Throws(SyntaxNode node) =>
        (node is ThrowStatementSyntax or ThrowExpressionSyntax || node is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name } } && name.StartsWith("ThrowIf", System.StringComparison.Ordinal)) &&
        !node.Ancestors().OfType<TryStatementSyntax>().Any(caught => caught.Catches.Count > 0 && caught.Block.Contains(node));
}
