using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Undecided;

/// <summary>A copy or holder that the analysis lost track of, or a member on which it ran out of budget or failed.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class MT5001CouldNotBeChecked() : FlowRule(Descriptors.MT5001CouldNotBeChecked, FindingKind.Undecided)
{
    private protected override bool SeesGeneratedCode => true;

    private protected override void Register(RuleContext context)
    {
        base.Register(context);
        HolderReporting.Register(context, Descriptor);
        if (BuildProperties.ChecksBufferCollections(context.Start.Options))
            RegisterFailureOfCollections(context);
    }

    private protected override Finding? Shown(
        Finding finding,
        SharedAnalysis analysis,
        CancellationToken cancellationToken
    ) => GeneratedCode.Contains(finding.Location, analysis.Compilation) || finding.IsOutOfBudget ? null : finding;

    private static void RegisterFailureOfCollections(RuleContext context)
    {
        var (analysis, first) = (context.Analysis, HolderDiagnostic.FileForFailure(context.Compilation));
        context.RegisterFindings(file =>
            file.SemanticModel.SyntaxTree == first && analysis.Collections(file.CancellationToken).Failure is { } reason
                ? [HolderDiagnostic.Failure(first, "The collections of buffers", reason)]
                : []
        );
    }
}
