using MemTrace.Tool.Reports;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Projects;

/// <summary>A solution for the commands that read only some method bodies. They know the errors of declarations, but not of all code.</summary>
/// <param name="Targets">The projects that have loaded and are not exempt.</param>
/// <param name="Notes">What the reader should know about the load, with each problem.</param>
/// <param name="IsComplete">No project has a problem.</param>
internal sealed record CompiledSolution(
    IReadOnlyList<LoadedProject> Targets,
    IReadOnlyList<string> Notes,
    bool IsComplete
)
{
    public static async Task<CompiledSolution> OfAsync(
        LoadedSolution solution,
        AddedSettings settings,
        Terminal terminal,
        bool allFrameworks
    )
    {
        List<LoadedProject> targets = [];
        List<string> problems = [];
        foreach (var (index, project) in solution.Projects.Index())
        {
            terminal.ShowProgress($"Compiling {project.Name}", index, solution.Projects.Count);
            var all = project.CompileAsync(settings).Where(target => !ProjectSettings.IsExempt(target.Options));
            var loaded = await (allFrameworks ? all : all.Take(1)).ToListAsync();
            targets.AddRange(loaded);
            problems.AddRange(
                from problem in project.Problems.Concat(loaded.Take(1).SelectMany(ErrorsOf)).Take(1)
                let detail = Words.DetailsOf(problem, solution.File.Folder).FirstOrDefault()
                select $"The result may lack parts of {project.Name}: {problem.Summary}. {detail}".TrimEnd()
            );
        }

        var guessed = solution.Projects.Where(project => project.HasStandIns).Select(project => project.Name).ToList();
        if (guessed.Count > 0)
            problems.Add(
                $"Read with the libraries of this .NET in place of their own: {string.Join(", ", guessed)}. 'memtrace check' needs them to load."
            );

        string?[] notes =
        [
            solution.Sdk.Substitution,
            .. problems,
            .. solution
                .Projects.Where(project => project.SkipReason is not null)
                .Select(project => $"Skipped {project.Name}: {project.SkipReason}."),
            .. IgnoredInput.AnnotationFiles(targets, solution.File.Folder),
        ];
        return new(targets, [.. notes.OfType<string>()], problems.Count == 0);
    }

    private static IEnumerable<ProjectProblem> ErrorsOf(LoadedProject project)
    {
        var errors = project
            .Compilation.GetParseDiagnostics()
            .Concat(project.Compilation.GetDeclarationDiagnostics())
            .Where(problem => problem.DefaultSeverity == DiagnosticSeverity.Error)
            .ToList();
        return errors.Count > 0 ? [ProjectProblem.OfCompiler(errors)] : [];
    }
}
