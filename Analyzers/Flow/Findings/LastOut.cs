using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Several threads or holders count down, and the last of them discharges what they share: <c>if (Interlocked.Decrement(ref _holders) == 0) _lease.Dispose();</c>. The others have nothing to do.
/// </summary>
internal static class LastOut
{
    /// <summary>Whether the branch was taken by the last one, or by another; null of any other condition.</summary>
    public static bool? Of(PathNode node) => node.Kind != PathNodeKind.Branch ? null : (node.Syntax as ExpressionSyntax)?.Meant switch
    {
        BinaryExpressionSyntax { Subject: var left, Bound: var right } compared when IsZero(right) && IsCountedDown(left) => Of(compared.Relation, node.Outcome),
        IsPatternExpressionSyntax { Expression: var left, Pattern: ConstantPatternSyntax { Expression: var value } } when IsZero(value) && IsCountedDown(left) => node.Outcome,
        _ => null,
    };

    /// <summary>The copy is shared with the code that counts down: that is a delegate, or a member of the copy's owner.</summary>
    public static bool IsLeftTo(PathNode? path, AcquisitionSite site)
    {
        for (var node = path; node is not null; node = node.Previous)
        {
            if (Of(node) == true)
                return site.Kind == SiteKind.OwnedField || FunctionAround(node.Syntax) is { } function && !(function.SyntaxTree == site.Location.SourceTree && function.Span.Contains(site.Location.SourceSpan));
        }

        return false;
    }

    public static bool Has(PathNode? path, bool isLast)
    {
        for (var node = path; node is not null; node = node.Previous)
        {
            if (Of(node) == isLast)
                return true;
        }

        return false;
    }

    private static bool? Of(SyntaxKind comparison, bool outcome) => comparison switch
    {
        SyntaxKind.EqualsExpression or SyntaxKind.LessThanOrEqualExpression => outcome,
        SyntaxKind.NotEqualsExpression or SyntaxKind.GreaterThanExpression => !outcome,
        _ => null,
    };

    private static bool IsZero(ExpressionSyntax value) => value is LiteralExpressionSyntax { Token.Value: 0 };

    /// <summary>The call itself, or a local that holds its result: <c>var left = Interlocked.Decrement(ref _holders);</c></summary>
    private static bool IsCountedDown(ExpressionSyntax value) =>
        value.Meant is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Decrement", Expression: var type } } && type.Text.EndsWith("Interlocked", StringComparison.Ordinal);

    private static SyntaxNode? FunctionAround(SyntaxNode node) =>
        node.Ancestors().FirstOrDefault(outer => outer is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or MemberDeclarationSyntax);
}
