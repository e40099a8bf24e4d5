using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Members that throw before they have looked at a copy they were to take over: <c>ObjectDisposedException.ThrowIf(_disposed, this);</c>.
/// A hand-over takes effect when the call returns, so the copy is still the caller's.
/// </summary>
internal static class Refusals
{
    public static bool IsRefused(AcquisitionSite site, Thrown? thrown)
    {
        if (site is not { Kind: SiteKind.OwnedParameter, Symbol: IParameterSymbol parameter } || thrown is not { IsExplicit: true } ||
            thrown.Source.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member)
        {
            return false;
        }

        return member.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == parameter.Name && name.SpanStart < thrown.Source.Span.End)
            .All(IsTestedForNull);
    }

    private static bool IsTestedForNull(IdentifierNameSyntax name) => name.Parent switch
    {
        IsPatternExpressionSyntax { Pattern: ConstantPatternSyntax or UnaryPatternSyntax } => true,
        BinaryExpressionSyntax test => test.Bound.IsKind(SyntaxKind.NullLiteralExpression),
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: var called } } => called.ToString() is "nameof" or "ArgumentNullException.ThrowIfNull",
        _ => false,
    };
}
