using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>Names the projects that the tool can check, and that a build under <c>Enforce</c> does not.</summary>
internal static class BuildNotes
{
    public static IEnumerable<string> Of(List<(string Path, AnalyzerOptions Options)> projects)
    {
        var isInstalled = projects.Exists(project => ProjectSettings.HasPackage(project.Options) == true);
        if (NamesOf(options => ProjectSettings.HasPackage(options) == false) is [_, ..] lacking)
            yield return isInstalled
                ? $"No build checks these projects, because they lack the package MemTrace.Analyzers: {lacking}."
                : $"No project has the package MemTrace, so no build checks anything. Run '{ToolCommand.Start} init --install' to add it.";
        if (NamesOf(ProjectSettings.TurnsAnalyzersOff) is [_, ..] turnedOff)
            yield return $"These projects turn analyzers off, so a build checks them only with -p:RunAnalyzers=true: {turnedOff}.";
        if (NamesOf(ProjectSettings.HidesWarnings) is [_, ..] silent)
            yield return $"These projects set WarningLevel to 0, so a build shows their findings only with -p:WarningLevel=1: {silent}.";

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
