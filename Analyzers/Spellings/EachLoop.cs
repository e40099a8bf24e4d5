using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>A loop that comes to each element of a sequence, in their order.</summary>
/// <param name="Loop">The <c>foreach</c> or <c>for</c>.</param>
/// <param name="Sequence">What it goes through.</param>
/// <param name="Body">What it does in each round.</param>
internal sealed record EachLoop(StatementSyntax Loop, ExpressionSyntax Sequence, StatementSyntax Body)
{
    /// <summary>Whether the expression is the element that the loop stands at.</summary>
    public bool IsElement(ExpressionSyntax expression) => Loop is ForEachStatementSyntax each
        ? expression.Meant.Text == each.Identifier.ValueText
        : expression.Meant is ElementAccessExpressionSyntax element && element.Expression.IsSameAs(Sequence);
}
