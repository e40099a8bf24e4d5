using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Checking;

/// <summary>Says where the setup of a solution makes a check cover less, or more, than the user may expect.</summary>
internal sealed class SetupNotes(string solutionFolder)
{
    private readonly SortedSet<string> _overridden = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _lackingCache = new(StringComparer.Ordinal);
    private readonly List<LoadedProject> _projects = [];

    public IReadOnlyList<LoadedProject> Targets => _projects;

    public void Add(LoadedProject project)
    {
        var (name, options) = (Path.GetFileNameWithoutExtension(project.Path), project.Options);
        if (ProjectSettings.IsModeOverridden(options))
            _overridden.Add(name);
        if (ProjectSettings.RequiresCache(options) == true && !OwnCache.Exists(project.Compilation, options, default))
            _lackingCache.Add(name);
        _projects.Add(project);
    }

    /// <param name="projects">The results of the projects that were added.</param>
    /// <param name="scope">What the check has covered. Null if the command is not about caches.</param>
    public IEnumerable<string> For(List<ProjectResult> projects, CheckScope? scope)
    {
        if (!projects.Exists(project => project.Targets.Count > 0))
            yield break;

        foreach (var note in IgnoredInput.AnnotationFiles(_projects, solutionFolder))
            yield return note;
        foreach (var note in _projects.SelectMany(project => OverloadNotes.Of(project, solutionFolder)))
            yield return note;
        foreach (
            var note in scope is null ? [] : InitAdvice.AboutLibraries(ProjectCaches.UncheckedLibraryCaches(_projects))
        )
            yield return note;
        if (_overridden.Count > 0)
            yield return $"Checked although MemTraceAnalysisMode is None: {string.Join(", ", _overridden)}.";
        if (scope is not null && _lackingCache.Count > 0)
            yield return $"These projects set MemTraceRequiresCache and have no annotated cache, so the gate fails with MT4004: {string.Join(", ", _lackingCache)}.";

        if (!projects.Exists(project => project.IsChecked))
            yield return "Nothing was checked, because nothing is annotated. Use --pools to check pooled buffers.";
        else if (scope is { AnnotatedCaches: 0 })
            yield return WithoutCache(scope);
        else
            yield break;
        yield return InitAdvice.Candidates(new(_projects));
    }

    private static string WithoutCache(CheckScope scope)
    {
        var checks = scope.LibraryCaches > 0 ? ["library caches", .. scope.OtherChecks] : scope.OtherChecks;
        return checks.Count > 0
            ? $"Only {string.Join(" and ", checks)} were checked, because no cache is annotated."
            : "No cache is annotated.";
    }
}
