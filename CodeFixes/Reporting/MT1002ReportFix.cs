using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Reports the copy on the path that misses it, or once for all paths.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1002ReportFix)), Shared]
public sealed class MT1002ReportFix() : MemTraceFix("MT1002")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        ReportAtStore.AppliesTo(fault.Diagnostic) ? ReportAtStore.Proposals(fault) : InThisMember(fault);

    private static IEnumerable<FixProposal> InThisMember(Fault fault)
    {
        foreach (var proposal in FieldFix.Proposals(fault))
            yield return proposal;
        if (fault.IsKept)
            yield return Ownership.Proposal(fault);
        // One report right after the copy is made reads best, and holds when an exception leaves.
        yield return new FixProposal($"Count {fault.CopyName} once, right after it is created", "MemTrace.MT1002.Once", Everywhere(fault, ReportMoves.OnceAfterAcquisition)) { MayNeedRelease = true };
        foreach (var proposal in LocalCopyFix.Proposals(fault))
            yield return proposal;
        yield return new FixProposal($"Add the size of {fault.CopyName} right after it is created", "MemTrace.MT1002.Earlier", EarlyAdditionEdit.Edits(fault));
        if (fault.IsAlsoReportedTwice)
            yield break;
        foreach (var proposal in TraceChoice.Proposals(fault, "MemTrace.MT1002.Path", " on the path that misses it", static chosen => Everywhere(chosen, MissingPath.Edits)))
            yield return proposal with { MayTakeSeveral = true, MayNeedRelease = true };
    }

    /// <summary>Where the copy is made, then where it is passed to.</summary>
    private static IEnumerable<SourceEdit> Everywhere(Fault fault, Func<Fault, IEnumerable<SourceEdit>> edits) =>
        edits(fault).Concat(Recipients.Of(fault).SelectMany(edits));
}
