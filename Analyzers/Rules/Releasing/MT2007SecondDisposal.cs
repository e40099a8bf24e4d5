using MemTrace.Analyzers.Options;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Releasing;

/// <summary>A disposal that releases the same bytes again when it is called twice.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT2007SecondDisposal()
    : FlowRule(Descriptors.MT2007SecondDisposal, FindingKind.ReleasedBySecondDisposal)
{
    /// <summary>In a pool, a second release corrupts data. Elsewhere it only makes a figure wrong.</summary>
    private protected override DiagnosticSeverity SeverityIn(AnalyzerOptions options) =>
        BuildProperties.ChecksPools(options) ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;
}
