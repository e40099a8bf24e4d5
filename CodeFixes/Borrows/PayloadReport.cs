using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Borrows;

/// <summary>Reports the length of an array or a string of copied payload, and releases it at the end of its block.</summary>
internal static class PayloadReport
{
    public static IEnumerable<FixProposal> Proposals(Fault fault) =>
        TraceChoice.Proposals(fault, "MemTrace.Payload.Report", " while it is in scope", Edits);

    private static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        if (
            CopyPlaces.Of(fault).FirstOrDefault()
                is not {
                    Symbol: ILocalSymbol { Type: IArrayTypeSymbol or { SpecialType: SpecialType.System_String } },
                    MayBeNull: false
                } place
            || fault.Acquisition.FirstAncestorOrSelf<StatementSyntax>()
                is not LocalDeclarationStatementSyntax declaration
            || EarlyRelease.Following(declaration).ToList() is not [_, ..] rest
            || !LocalUses.IsReadOnly(fault, place.Name)
        )
            return [];
        return from report in new ReporterSearch(fault, place.Position).Calls(
                place.Name,
                place.Type,
                fault.Portion,
                place.Symbol
            )
            where report.Amount is not null
            from subtract in NumberRelease.Counterparts(fault, report.Reporter.Method)
            select place
                .Write([NewStatement.Line(report.Text)])
                .WrapInTry(rest, NewStatement.Line($"{report.Reporter.Receiver}{subtract}({report.Amount});"));
    }
}
