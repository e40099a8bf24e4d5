using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>Says where the setup of a solution makes a check cover less, or more, than the user may expect.</summary>
internal sealed class SetupNotes(string solutionFolder)
{
    /// <summary>The start of MEMTRACE03. The workspace gives the messages of MSBuild without their codes.</summary>
    private const string MisnamedFile = "MemTrace does not read";

    private readonly List<string> _notes = [];
    private readonly SortedSet<string> _overridden = new(StringComparer.Ordinal);
    private readonly HashSet<string> _readFiles = [];
    private readonly List<LoadedProject> _projects = [];

    public void Add(LoadedProject project)
    {
        var (name, files) = (Path.GetFileNameWithoutExtension(project.Path), project.Options.AdditionalFiles);
        if (ProjectSettings.IsModeOverridden(project.Options))
            _overridden.Add(name);
        _notes.AddRange(
            project
                .BuildMessages.Where(message => message.Contains(MisnamedFile, StringComparison.Ordinal))
                .Select(message => $"{name}: {message}")
        );
        _readFiles.UnionWith(files.Where(AnnotationFile.IsAnnotationFile).Select(file => Path.GetFullPath(file.Path)));
        _projects.Add(project);
    }

    /// <param name="projects">The results of the projects that were added.</param>
    /// <param name="isOnlyForPools">The command is not about caches.</param>
    public IEnumerable<string> For(List<ProjectResult> projects, bool isOnlyForPools)
    {
        if (!projects.Exists(project => project.Targets.Count > 0))
            yield break;

        foreach (var note in _notes)
            yield return note;
        if (_overridden.Count > 0)
            yield return $"Checked although MemTraceAnalysisMode is None: {string.Join(", ", _overridden)}.";
        foreach (
            var file in Directory
                .GetFiles(solutionFolder, "MemTrace.Annotations*.txt")
                .Except(_readFiles)
                .Order(StringComparer.Ordinal)
        )
            yield return $"No checked project reads '{Path.GetFileName(file)}'. Pass it with --annotations, or list it in AdditionalFiles.";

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
