using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Moves the report of a number up to the copy's declaration, and takes it back at each exit that it passes.</summary>
internal static class EarlierCount
{
    public static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        var updates = new CopyUpdates(fault);
        if (updates is not { CanMove: true, Reports: [var report] }
            || ReportingStatements.NamedPlace(fault) is not { MayBeNull: false } place
            || !PlainSizes.Has(place.Type)
            || place.Position > report.Node.SpanStart)
            yield break;
        var passed = TextSpan.FromBounds(place.Position, report.Node.SpanStart);
        if (Accounts.IsReadIn(fault, report.Account, passed) || !ScopedCount.IsRepeatable(fault, report.Amount))
            yield break;

        var function = Bodies.Around(fault.Acquisition);
        var code = function.DescendantNodes(passed).Where(node => passed.Contains(node.Span) && Bodies.Around(node) == function).ToList();
        var amount = updates.AmountOf(report);
        var edit = place.Write([Accounts.LockedAt(fault, report.Account, fault.Acquisition).Add(amount)]);
        foreach (var exit in code.OfType<StatementSyntax>().Where(statement => report.Account.CanSubtract && IsJump(statement)))
            edit.InsertBefore(exit, Accounts.LockedAt(fault, report.Account, exit).Subtract(amount));

        // A canceled wait would be one more exit, and would leave the bytes counted.
        if (!code.OfType<AwaitExpressionSyntax>().Any())
            yield return updates.Remove(edit, [report]);
    }

    private static bool IsJump(StatementSyntax statement) =>
        statement is ReturnStatementSyntax or ThrowStatementSyntax or ContinueStatementSyntax or BreakStatementSyntax;
}
