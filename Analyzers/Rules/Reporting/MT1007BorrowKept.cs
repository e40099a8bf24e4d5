using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A borrow, or a copy of its payload, that is kept while nobody counts its bytes.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1007BorrowKept() : FlowRule(Descriptors.MT1007BorrowKept, FindingKind.BorrowKept)
{
    /// <summary>A suppression at the holder accepts each store into it.</summary>
    private protected override Finding? Shown(
        Finding finding,
        SharedAnalysis analysis,
        CancellationToken cancellationToken
    )
    {
        var holders = analysis.Holders(cancellationToken);
        return holders.HolderOf(finding) is not { } holder ? finding
            : holders.IsAccepted(holder) || holders.Refutes(finding) ? null
            : finding with { Properties = finding.Properties.SetItems(HolderDiagnostic.PropertiesOf(holder)) };
    }
}
