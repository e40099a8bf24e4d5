using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Bytes that a loop reports page by page, where its last step goes past their end: <c>for (var left = batch.TotalBytes; left > 0; left -= 4096) trace.Add(Math.Min(left, 4096));</c> What the
/// step leaves is what the share leaves.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The share that the loop takes in each round, in place of the whole page; null where it takes none.</summary>
    private AmountValue? ShareByStep(SyntaxNode step, Value left, Value page) =>
        left is AmountValue && Assumptions.IsPlain(page) && ShareBeside(step) is { } share
            ? AsShare(new[] { left, page }, share)
            : null;

    private static InvocationExpressionSyntax? ShareBeside(SyntaxNode step) =>
        Loops.Around(step)?.DescendantNodes().OfType<InvocationExpressionSyntax>().FirstOrDefault(call => IsOf(call, step));

    /// <summary>The loop goes on by the page of which the call takes as much as is left.</summary>
    private static bool IsSteppedBy(SyntaxNode share) =>
        share is InvocationExpressionSyntax call && Loops.Around(call)?.DescendantNodes().OfType<AssignmentExpressionSyntax>().Any(step => IsOf(call, step)) == true;

    private static bool IsOf(InvocationExpressionSyntax share, SyntaxNode step) =>
        step.Increment is { IsUp: false, Amount: { } taken, Target: var target } && share is { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Min" }, ArgumentList.Arguments: [var one, var other] } &&
        (target.Text, taken.Text) is var (left, page) && (one.Expression.Text, other.Expression.Text) is var (first, second) &&
        ((first == left && second == page) || (first == page && second == left));
}
