using System.Composition;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes.Reporting;

/// <summary>Reports the copy instead of its byte count, and removes the release of that number.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT1009ReportCopyFix)), Shared]
public sealed class MT1009ReportCopyFix() : MemTraceFix("MT1009")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault) =>
        MayBeSubtractedElsewhere(fault)
            ? []
            :
            [
                new(
                    $"Count {fault.CopyName} itself instead of a number",
                    "MemTrace.MT1009.Copy",
                    WholeReport.ByCopy(fault)
                ),
            ];

    /// <summary>A subtraction that stays would take out bytes that are no longer added.</summary>
    private static bool MayBeSubtractedElsewhere(Fault fault) =>
        (fault.HasReleaseHalf && !fault.Calls.Releases.Any(release => release.IsAmount))
        || MemoryCalls
            .InType(fault, NumberRelease.Subtracts)
            .Select(Bodies.Member)
            .Except(MemoryCalls.InType(fault, (_, parameter) => parameter.Reports is not null).Select(Bodies.Member))
            .Any();
}
