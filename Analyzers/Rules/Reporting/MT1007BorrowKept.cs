using MemTrace.Analyzers.Paths.Verdicts;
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
    ) => analysis.Holders(cancellationToken).AcceptedPaths.Complete(finding);
}
