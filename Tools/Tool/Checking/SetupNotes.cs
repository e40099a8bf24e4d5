using MemTrace.Analyzers.Common;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>Says where the setup of a solution makes a check cover less, or more, than the user may expect.</summary>
internal sealed class SetupNotes(string solutionFolder)
{
    private readonly SortedSet<string> _overridden = new(StringComparer.Ordinal);
    private readonly List<LoadedProject> _projects = [];

    public void Add(LoadedProject project)
    {
        if (ProjectSettings.IsModeOverridden(project.Options))
            _overridden.Add(Path.GetFileNameWithoutExtension(project.Path));
        _projects.Add(project);
    }

    /// <param name="projects">The results of the projects that were added.</param>
    /// <param name="isOnlyForPools">The command is not about caches.</param>
    public IEnumerable<string> For(List<ProjectResult> projects, bool isOnlyForPools)
    {
        if (!projects.Exists(project => project.Targets.Count > 0))
            yield break;

        foreach (var note in IgnoredInput.AnnotationFiles(_projects, solutionFolder))
            yield return note;
        foreach (var note in _projects.SelectMany(project => OverloadNotes.Of(project, solutionFolder)))
            yield return note;
        if (_overridden.Count > 0)
            yield return $"Checked although MemTraceAnalysisMode is None: {string.Join(", ", _overridden)}.";
        foreach (var note in isOnlyForPools ? [] : IgnoredInput.TestProjects(_projects))
            yield return note;

        if (!projects.Exists(project => project.IsChecked))
            yield return "Nothing was checked, because nothing is annotated. Use --pools to check pooled buffers.";
        else if (!isOnlyForPools && !_projects.Exists(project => project.HasOwnAnnotations()))
            yield return $"Only {Checked()} were checked, because no cache is annotated.";
        else
            yield break;
        foreach (var note in InitAdvice.Candidates(new(_projects)))
            yield return note;
    }

    private string Checked()
    {
        (string Name, Func<AnalyzerOptions, bool> IsOn)[] checks =
        [
            ("pooled buffers", BuildProperties.ChecksPools),
            ("library caches", BuildProperties.ChecksLibraryCaches),
            ("collections of buffers", BuildProperties.ChecksBufferCollections),
        ];
        return string.Join(
            " and ",
            checks.Where(check => _projects.Exists(project => check.IsOn(project.Options))).Select(check => check.Name)
        );
    }
}
