using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Decides whether a project needs the undecided holders behind a lender's MT5002.</summary>
/// <remarks>That warning already says that holders are missing. In a large program, the possible flows behind it are most of the work.</remarks>
internal static class UndecidedHolders
{
    private const string Rule = "MT5001";

    /// <summary>They are needed where the tool lists them, and where they can fail a build, as under <c>Strict</c>.</summary>
    public static bool AreAllNeeded(Compilation project, AnalyzerOptions options) =>
        BuildProperties.ListsAllUndecided(options)
        || SeveritiesIn(project).Any(severity => severity is ReportDiagnostic.Warn or ReportDiagnostic.Error);

    private static IEnumerable<ReportDiagnostic> SeveritiesIn(Compilation project)
    {
        if (project.Options.SpecificDiagnosticOptions.TryGetValue(Rule, out var severity))
            yield return severity;
        if (project.Options.SyntaxTreeOptionsProvider is not { } configured)
            yield break;
        if (configured.TryGetGlobalDiagnosticValue(Rule, default, out severity))
            yield return severity;
        foreach (var file in project.SyntaxTrees)
        {
            if (configured.TryGetDiagnosticValue(file, Rule, default, out severity))
                yield return severity;
        }
    }
}
