using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Reporters;
using MemTrace.CodeFixes.StoredAmounts;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Reports the whole copy instead of a part of it, or the missing portion besides.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1003PortionFix)), Shared]
public sealed class MT1003PortionFix() : MemTraceFix("MT1003")
{
    private const string WholeKey = "MemTrace.MT1003.Whole";

    // An edit of the member alone would leave a subtraction that no longer matches.
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        fault.StoredAmount is { } amount ? new StoredAmountFix(fault, amount).Proposals(WholeKey) : InMember(fault);

    private static IEnumerable<FixProposal> InMember(Fault fault)
    {
        if (WholeReport.AllowsBytes(fault) && OwedSubtraction.IsUnguarded(fault))
        {
            yield return new FixProposal($"Count all of {fault.CopyName}", WholeKey, LocalCopyFix.InTrace(fault)) { MayNeedRelease = true };
            yield break;
        }

        yield return new FixProposal(
            $"Count all of {fault.CopyName}", WholeKey, WholeReport.Edits(fault).Concat(ReportMoves.OnceAfterAcquisition(fault))) { MayTakeSeveral = true, MayNeedRelease = true };
        // Of a sum over some of the entries nobody knows what is missing.
        if (fault.Portion == MemoryPortion.All || fault.IsAlsoReportedTwice || !WholeReport.AllowsPortion(fault))
            yield break;
        yield return new FixProposal(
            $"Also count the rest of {fault.CopyName}", "MemTrace.MT1003.Missing", WholeReport.MissingPortion(fault).Concat(MissingPath.Edits(fault)).Concat(ReportWriter.ReportAfterAcquisition(fault)));
    }
}
