using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A view that outlives the release of its copy, or cached bytes that are returned without an attribute.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1007BorrowKept() : FlowRule(Descriptors.MT1007BorrowKept, FindingKind.BorrowKept)
{
    /// <summary>A baseline accepts it by a <see cref="MemberPart"/>, or by the field that has the view.</summary>
    private protected override Finding? Shown(
        Finding finding,
        SharedAnalysis analysis,
        CancellationToken cancellationToken
    )
    {
        var holders = analysis.Holders(cancellationToken);
        var (acceptances, part) = (holders.Acceptances, holders.Entries.PartOf(finding));
        var isAccepted =
            acceptances.HasEntryForPart(Descriptors.MT1010UncountedHolder, finding.Location, part)
            || acceptances.HasEntry(Descriptor, finding.Location, part: null)
            || (
                finding.Kept?.Field is { Locations: [{ IsInSource: true }, ..] } field && acceptances.CoverField(field)
            );
        return isAccepted ? null : finding with { Properties = part?.AddTo(finding.Properties) ?? finding.Properties };
    }
}
