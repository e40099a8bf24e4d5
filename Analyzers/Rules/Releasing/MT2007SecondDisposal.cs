using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Releasing;

/// <summary>A disposal that releases the same bytes again when it is called twice.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT2007SecondDisposal() : FlowRule(Descriptors.MT2007SecondDisposal)
{
    /// <summary>
    /// <c>dotnet format</c> skips an analyzer that declares no warning, even if a global configuration raises its rule. So the
    /// rule is declared with both of its severities.
    /// </summary>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
    [Descriptors.MT2007SecondDisposal, Descriptors.AsWarning(Descriptors.MT2007SecondDisposal)];

    /// <summary>In a pool, a second release corrupts data. Elsewhere it only makes a figure wrong.</summary>
    private protected override DiagnosticSeverity SeverityIn(AnalyzerOptions options) =>
        BuildProperties.ChecksPools(options) ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;
}
