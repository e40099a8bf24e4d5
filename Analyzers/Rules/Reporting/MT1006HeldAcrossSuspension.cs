using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules.Holding;

namespace MemTrace.Analyzers.Rules.Reporting;

/// <summary>A copy that is still unreported where the member may be suspended or abandoned, or where it enters a queue.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT1006HeldAcrossSuspension() : FlowRule(Descriptors.MT1006HeldAcrossSuspension, FindingKind.HeldAcrossSuspension)
{
    /// <summary>A compiler and <c>dotnet format</c> skip an analyzer that declares no warning, so the rule has both of its severities.</summary>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Descriptors.MT1006HeldAcrossSuspension, Descriptors.AsWarning(Descriptors.MT1006HeldAcrossSuspension)];

    private protected override DiagnosticSeverity SeverityIn(AnalyzerOptions options) =>
        BuildProperties.LevelOf(options).WarnsOfLateCounts ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;

    /// <summary>A watch or a gauge counts a queue whatever its elements owe.</summary>
    private protected override Finding? Shown(Finding finding, SharedAnalysis analysis, CancellationToken cancellationToken) =>
        finding.Kept is not null && analysis.Holders(cancellationToken).Paths.Refutes(finding) ? null : finding;

    private protected override void Register(RuleContext context)
    {
        base.Register(context);
        if (BuildProperties.LevelOf(context.Start.Options).WarnsOfLateCounts)
            HolderReporting.Register(context, Descriptor);
    }
}
