using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>Names the projects that the tool can check, and that a build under <c>Enforce</c> does not.</summary>
internal static class BuildNotes
{
    public static IEnumerable<string> Of(List<(string Path, AnalyzerOptions Options)> projects)
    {
        var isInstalled = projects.Exists(project => ProjectSettings.HasPackage(project.Options) == true);
        if (isInstalled && NamesOf(options => ProjectSettings.HasPackage(options) == false) is [_, ..] lacking)
            yield return $"No build checks these projects, because they lack the package MemTrace.Analyzers: {lacking}.";
        if (NamesOf(ProjectSettings.TurnsAnalyzersOff) is [_, ..] turnedOff)
            yield return $"These projects turn analyzers off, so a build checks them only with -p:RunAnalyzers=true: {turnedOff}.";

        string NamesOf(Func<AnalyzerOptions, bool> isWanted) =>
            string.Join(
                ", ",
                projects
                    .Where(project => isWanted(project.Options))
                    .Select(project => Path.GetFileNameWithoutExtension(project.Path))
                    .Distinct()
                    .Order(StringComparer.Ordinal)
            );
    }
}
