using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>Edits of a copy that is reported twice, once by a call whose answer decides something: <c>if (trace.TryReport(copy))</c>.</summary>
internal static class TestedReports
{
    public static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        foreach (var report in fault.Calls.Reports)
        {
            if (TestOf(report) is not { } test)
                continue;
            // The other report is the one for copies that this one refuses.
            var refused = IsNegated(report) ? test.Statement : test.Else?.Statement;
            foreach (var other in fault.Calls.Reports.Select(static other => other.Statement).OfType<StatementSyntax>().Where(other => other.SpanStart > test.Span.End))
            {
                var edit = new SourceEdit(fault.Source).Remove(other);
                yield return refused is null ? edit.AddElse(test, NewStatement.Moved(other)) : edit.InsertAtStart(refused, NewStatement.Moved(other));
            }
        }
    }

    /// <summary>The condition that is nothing but the call, or its opposite.</summary>
    private static IfStatementSyntax? TestOf(MemoryCall report) => (IsNegated(report) ? report.Node.Parent!.Parent : report.Node.Parent) as IfStatementSyntax;

    private static bool IsNegated(MemoryCall report) => report.Node.Parent.IsKind(SyntaxKind.LogicalNotExpression);
}
