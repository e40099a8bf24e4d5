using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Reports the holders that one rule shows.</summary>
internal static class HolderReporting
{
    /// <summary>An editor drops what is reported at the end of a compilation. So only the holders that no file shows wait until then.</summary>
    public static void Register(RuleContext context, DiagnosticDescriptor rule)
    {
        var (analysis, options) = (context.Analysis, context.Start.Options);
        if (!MayHaveHolders(context))
            return;
        context.Start.RegisterSemanticModelAction(file =>
            Report(InFile(analysis, rule, file.SemanticModel.SyntaxTree, file.CancellationToken), file.ReportDiagnostic)
        );

        // With the default of an editor, each project above a holder would repeat its finding.
        if (BuildProperties.FollowsReferences(options) == true)
            context.Start.RegisterCompilationEndAction(end =>
                Report(InNoFile(analysis, rule, end.CancellationToken), end.ReportDiagnostic)
            );

        void Report(IEnumerable<Diagnostic?> findings, Action<Diagnostic> report)
        {
            foreach (var finding in findings.OfType<Diagnostic>().Where(one => one.Id == rule.Id))
                report(finding);
        }
    }

    public static bool MayHaveHolders(RuleContext context) =>
        context.Contracts is not null
        || ReferenceFollowing.IsOn(context.Compilation, context.Start.Options)
        || context.Analysis.MayUseLibraryCache;

    private static IEnumerable<Diagnostic?> InFile(
        SharedAnalysis analysis,
        DiagnosticDescriptor rule,
        SyntaxTree file,
        CancellationToken cancellation
    )
    {
        var holders = analysis.Holders(cancellation);
        var atCalls = analysis.ReferencedHolders(cancellation).Select(holder => holder.AtCall);
        return holders
            .In(tree => tree == file, rule, cancellation)
            .Select(holders.Projects.Localize)
            .Concat(atCalls.Where(finding => finding.Location.SourceTree == file));
    }

    private static IEnumerable<Diagnostic?> InNoFile(
        SharedAnalysis analysis,
        DiagnosticDescriptor rule,
        CancellationToken cancellation
    )
    {
        var holders = analysis.Holders(cancellation);
        var shownAtCalls = analysis
            .ReferencedHolders(cancellation)
            .Select(holder => (holder.AtHolder.Id, holder.AtHolder.Location));
        return holders
            .In(tree => !analysis.Compilation.ContainsSyntaxTree(tree), rule, cancellation)
            .Where(finding => !shownAtCalls.Contains((finding.Id, finding.Location)))
            .Where(finding => !holders.Acceptances.IsSuppressed(rule, finding.Location))
            .Select(holders.Projects.Localize);
    }
}
