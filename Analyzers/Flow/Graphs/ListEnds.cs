using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Lists that are used as a queue or a stack.</summary>
internal static class ListEnds
{
    /// <summary>The loop removes an element at one end, and then looks at the list no more in that round; before that only at the same end: <c>Use(list[^1]); list.RemoveAt(list.Count - 1);</c></summary>
    public static bool IsEmptiedFromOne(SyntaxNode loop, SyntaxNode list)
    {
        if (list is not ExpressionSyntax named || loop.DescendantNodes().OfType<InvocationExpressionSyntax>()
                .Where(call => call.Expression is MemberAccessExpressionSyntax member && member.Expression.IsSameAs(named)).ToArray() is not
            [{ Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "RemoveAt" }, ArgumentList.Arguments: [var removed] } removal] || IsLast(removed.Expression, named) is not { } end)
        {
            return false;
        }

        return loop.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Where(element => element.Expression.IsSameAs(named))
            .All(element => element.SpanStart < removal.SpanStart && element.ArgumentList.Arguments is [var index] && IsLast(index.Expression, named) == end);
    }

    /// <summary>Whether the index is the last one or the first; null of any other.</summary>
    private static bool? IsLast(ExpressionSyntax index, ExpressionSyntax list) => index.Meant switch
    {
        LiteralExpressionSyntax { Token.Value: 0 } => false,
        PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.IndexExpression, Operand: LiteralExpressionSyntax { Token.Value: 1 } } => true,
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression, Left: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" } count, Right: LiteralExpressionSyntax { Token.Value: 1 } }
            when count.Expression.IsSameAs(list) => true,
        _ => null,
    };
}
