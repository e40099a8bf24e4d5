using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Releasing;

/// <summary>Subtracts in a <c>finally</c> block an amount that is read from a borrow. Such a finding is at its addition, and names no copy.</summary>
internal static class ChargeRelease
{
    public static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        if (
            fault.KeptOn != KeptOn.NoPath
            || fault.Updates.Find(update => update.Adds && update.Node.Contains(fault.Node))
                is not { Account.CanSubtract: true, Statement: { Parent: BlockSyntax block } statement } addition
        )
            yield break;

        var rest = EarlyRelease.Following(statement).ToList();
        var subtractions = fault
            .UpdatesOf(addition.Account)
            .Where(update =>
                !update.Adds
                && update.AmountText == addition.AmountText
                && rest.Exists(code => code.Contains(update.Node))
            )
            .ToList();

        // Only a subtraction that is there shows that the bytes do not outlive an inner block.
        var endsInBlock = subtractions is [_, ..] || block == Bodies.Of(Bodies.Around(block));
        var canMove = subtractions.TrueForAll(update =>
            update.Statement is not null && Bodies.Around(update.Node) == Bodies.Around(block)
        );
        var startsTask = rest.SelectMany(code => code.DescendantNodes().OfType<InvocationExpressionSyntax>())
            .Any(call => CopyScope.IsPendingTask(fault, call));
        if (rest is [] || !endsInBlock || !canMove || startsTask || !LocalCopyFix.IsRepeatable(fault, addition.Amount))
        {
            fault.Refuse(
                "no 'finally' block can subtract this amount after the last use of its bytes. Subtract it by hand, on every path."
            );
            yield break;
        }

        yield return FinallyRelease.Guard(
            fault,
            [.. rest],
            [.. subtractions.Select(update => update.Statement!)],
            [Accounts.LockedAt(fault, addition.Account, statement).Subtract(addition.AmountText)]
        );
    }
}
