using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Members of one file from which no copy comes: whether they may pass a parameter to a report, so that they must be followed. Names such as
/// <c>Add</c> are everywhere, so as little as can be is bound to tell.
/// </summary>
internal sealed class Borrowers(SemanticModel model, MemoryContracts contracts, TypeShapes shapes, PlainMethods plain, CancellationToken cancellationToken)
{
    /// <param name="method">The method or accessor whose body it is.</param>
    /// <param name="body">The body.</param>
    public bool MayPassOn(IMethodSymbol method, SyntaxNode body)
    {
        if (!ExtensionBlocks.PassedTo(method).Any(shapes.MayBeReported))
            return false;
        if (body.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member || contracts.MayReportUnseen(body.SyntaxTree))
            return true;
        var root = model.SyntaxTree.GetRoot(cancellationToken);
        foreach (var position in contracts.MentionsIn(member).Where(position => body is not PrimaryConstructorBaseTypeSyntax || body.Span.Contains(position)))
        {
            var token = root.FindToken(position);
            if (!token.Span.Contains(position))
                continue;
            if (token.Parent is not SimpleNameSyntax name)
                return true;
            if (IsUnmarkedCallOnField(name, method, member))
                continue;
            if (model.GetSymbolInfo(name, cancellationToken).Symbol is not IMethodSymbol called || plain.MayReport(called))
                return true;
        }

        return false;
    }

    /// <summary><c>_numbers.Add(value)</c>: what the field's type declares tells which methods are meant, and the body need not be bound.</summary>
    private bool IsUnmarkedCallOnField(SimpleNameSyntax name, IMethodSymbol method, MemberDeclarationSyntax member)
    {
        if (name.Parent is not MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax receiver, Parent: InvocationExpressionSyntax } access || access.Name != name)
            return false;
        if (method.ContainingType.IsStatic || contracts.ExtendsBy(name.Identifier.ValueText))
            return false;
        if (method.ContainingType.GetMembers(receiver.Identifier.ValueText) is not [IFieldSymbol { Type: INamedTypeSymbol type }])
            return false;
        return plain.AreAll(type, name.Identifier.ValueText) && !IsDeclaredIn(member, receiver.Identifier.ValueText);
    }

    /// <summary>Something in the member may have the name: a local, a parameter, a range variable.</summary>
    private static bool IsDeclaredIn(MemberDeclarationSyntax member, string name) =>
        Identifiers.In(member, name).Any(token => token.Parent is not IdentifierNameSyntax);
}
