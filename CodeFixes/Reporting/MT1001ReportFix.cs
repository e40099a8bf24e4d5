using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Reports the copy to a trace in reach, hands it on, or wraps it in <c>using</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1001ReportFix)), Shared]
public sealed class MT1001ReportFix() : MemTraceFix("MT1001")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        ReportAtStore.AppliesTo(fault.Diagnostic) ? ReportAtStore.Proposals(fault) : InThisMember(fault);

    private static IEnumerable<FixProposal> InThisMember(Fault fault)
    {
        foreach (var proposal in FieldFix.Proposals(fault))
            yield return proposal;
        if (fault.IsKept)
            yield return Ownership.Proposal(fault);
        else
            yield return new FixProposal($"Declare {fault.CopyName} with 'using'", "MemTrace.MT1001.Using", Usings(fault));
        // Once it is reported, such a copy needs a release, and no fix may release it here.
        var needsOwner = fault is { HasReleaseHalf: true, KeptOn: KeptOn.FaultyPath, IsKept: false };
        foreach (var proposal in needsOwner ? [] : TraceChoice.Proposals(fault, "MemTrace.MT1001.Report", string.Empty, Reports))
            yield return proposal with { MayNeedRelease = true };
        foreach (var proposal in LocalCopyFix.Proposals(fault))
            yield return proposal;
        if (CanReturnCopies(fault))
            yield return HandOn.Proposal(fault, fault.Acquisition);
    }

    /// <summary>
    /// A copy that must be released, and is not, becomes a <c>using</c> besides, or the field's that keeps it: its report alone would be
    /// the next finding.
    /// </summary>
    private static IEnumerable<SourceEdit> Reports(Fault fault)
    {
        var alone = ReportWriter.ReportAfterAcquisition(fault);
        var reports = !fault.HasReleaseHalf ? alone
            : LocalUses.IsOnlyRead(fault) ? Released(fault).Take(1).Concat(alone)
            : Alternate(alone, Released(fault));
        // Where another copy in the same variable is reported, one report stands for both.
        return reports.Concat(ReportWriter.WithSubtraction(fault)).Concat(ReportMoves.OnceAfterAcquisition(fault));
    }

    private static IEnumerable<SourceEdit> Released(Fault fault) => fault.IsKept
        ? ReportWriter.ReportAfterAcquisition(fault).Select(edit => Ownership.AddTo(edit, fault, MemoryPortion.None))
        : ReportWriter.ReportAfterAcquisition(fault, asUsing: true);

    private static bool CanReturnCopies(Fault fault) => fault.Source.Model.GetEnclosingSymbol(fault.Acquisition.SpanStart, fault.CancellationToken) is IMethodSymbol method
        && method.Parameters.Where(static parameter => parameter.RefKind == RefKind.Out).Select(static parameter => parameter.Type).Append(method.ReturnType)
            .Any(type => fault.Source.Shapes.Of(type).HasCopies);

    /// <summary>For a copy whose <c>Dispose</c> reports it.</summary>
    private static IEnumerable<SourceEdit> Usings(Fault fault) => CopyPlaces.Of(fault)
        .Where(place => place.WriteUsing is not null && fault.Source.Model.LookupSymbols(place.Position, place.Type, nameof(IDisposable.Dispose))
            .Any(dispose => fault.Source.Contracts.For(dispose).ReportsReceiver is not null))
        .Select(static place => place.WriteUsing!([]));

    private static IEnumerable<SourceEdit> Alternate(IEnumerable<SourceEdit> first, IEnumerable<SourceEdit> second)
    {
        using var other = second.GetEnumerator();
        foreach (var edit in first)
        {
            yield return edit;
            if (other.MoveNext())
                yield return other.Current;
        }
    }
}
