using MemTrace.Analyzers.Verdicts;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Adds a copy's size at its declaration, and takes it back on each way that does not lead to its report or its insertion.</summary>
internal static class EarlierCount
{
    /// <summary>Moves a report that is there.</summary>
    public static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        var updates = new CopyUpdates(fault);
        if (updates is { CanMove: true, Reports: [var report] }
            && ScopedCount.IsRepeatable(fault, report.Amount)
            && Until(fault, report.Node, report.Account, updates.AmountOf(report)) is { } edit)
            yield return updates.Remove(edit, [report]);
    }

    /// <summary>An edit that leaves the amount counted on the paths that reach some code. Null if there is no safe one.</summary>
    public static SourceEdit? Until(Fault fault, SyntaxNode goal, Account account, string amount)
    {
        var function = Bodies.Around(fault.Acquisition);
        if (ReportingStatements.NamedPlace(fault) is not { MayBeNull: false } place || !PlainSizes.Has(place.Type)
            || place.Position > goal.SpanStart || Bodies.Around(goal) != function)
            return null;
        var passed = TextSpan.FromBounds(place.Position, goal.SpanStart);
        var code = function.DescendantNodes(passed).Where(node => passed.Contains(node.Span) && Bodies.Around(node) == function).ToList();

        // A canceled wait would be one more exit, and would leave the bytes counted.
        if (Accounts.IsReadIn(fault, account, passed) || code.OfType<AwaitExpressionSyntax>().Any())
            return null;

        var edit = place.Write([Accounts.LockedAt(fault, account, fault.Acquisition).Add(amount)]);
        if (!fault.UpdatesOf(account).Any(update => !update.Adds) && fault.KeptOn == KeptOn.NoPath)
            return edit;
        foreach (var exit in code.OfType<StatementSyntax>().Where(IsJump))
            edit.InsertBefore(exit, SubtractionAt(exit));
        foreach (var test in goal.Ancestors().OfType<IfStatementSyntax>().Where(test => passed.Contains(test.Condition.Span)))
        {
            if ((test.Statement.Contains(goal) ? test.Else?.Statement : test.Statement) is { } other)
                edit.InsertAfter((other as BlockSyntax)?.Statements.LastOrDefault() ?? other, SubtractionAt(test));
            else
                edit.AddElse(test, SubtractionAt(test));
        }

        return edit;

        NewStatement SubtractionAt(SyntaxNode node) => Accounts.LockedAt(fault, account, node).Subtract(amount);
    }

    private static bool IsJump(StatementSyntax statement) =>
        statement is ReturnStatementSyntax or ThrowStatementSyntax or ContinueStatementSyntax or BreakStatementSyntax;
}
