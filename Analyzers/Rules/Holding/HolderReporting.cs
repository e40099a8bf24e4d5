using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Reports the holders that one rule shows.</summary>
internal static class HolderReporting
{
    /// <summary>An editor drops what is reported at the end of a compilation. So only the holders of other projects wait until then.</summary>
    public static void Register(RuleContext context, DiagnosticDescriptor rule)
    {
        var analysis = context.Analysis;
        var followsReferences = BuildProperties.FollowsReferences(context.Start.Options);
        if (
            context.Contracts is null
            && !followsReferences
            && !BuildProperties.ChecksLibraryCaches(context.Start.Options)
        )
            return;
        context.Start.RegisterSemanticModelAction(file =>
            Report(tree => tree == file.SemanticModel.SyntaxTree, file.ReportDiagnostic, file.CancellationToken)
        );
        if (followsReferences)
            context.Start.RegisterCompilationEndAction(end =>
                Report(tree => !end.Compilation.ContainsSyntaxTree(tree), end.ReportDiagnostic, end.CancellationToken)
            );

        void Report(Func<SyntaxTree, bool> isWanted, Action<Diagnostic> report, CancellationToken cancellation)
        {
            var holders = analysis.Holders(cancellation);
            foreach (
                var diagnostic in holders
                    .In(isWanted, cancellation)
                    .Where(one => one.Id == rule.Id)
                    .Select(holders.Projects.Localize)
                    .OfType<Diagnostic>()
            )
                report(diagnostic);
        }
    }
}
