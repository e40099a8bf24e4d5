using System.Globalization;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>A fix checks only its own file, for one framework. This compiles every project that an edit can affect.</summary>
internal static class NewErrors
{
    /// <summary>Makes the edits that cause no error. Compiling is slow and seldom fails, so the jobs are halved only after a failure.</summary>
    public static async Task<Solution> ApplyWithoutNewAsync<TJob>(
        Solution solution,
        TJob[] jobs,
        Func<Solution, TJob, Task<Solution>> apply,
        Action<TJob, string> refuse
    )
    {
        var edited = solution;
        foreach (var job in jobs)
            edited = await apply(edited, job);
        if (await FirstNewAsync(solution, edited) is not { } error)
            return edited;
        if (jobs is [var cause])
        {
            refuse(cause, error);
            return solution;
        }

        var half = jobs.Length / 2;
        edited = await ApplyWithoutNewAsync(solution, jobs[..half], apply, refuse);
        return await ApplyWithoutNewAsync(edited, jobs[half..], apply, refuse);
    }

    /// <summary>Such as <c>CS0103 in App(net48): …</c>. Null if the edits cause no error.</summary>
    public static async Task<string?> FirstNewAsync(Solution before, Solution after)
    {
        var graph = after.GetProjectDependencyGraph();
        var edited = after.GetChanges(before).GetProjectChanges().Select(change => change.ProjectId).ToList();
        var affected = edited.Union(edited.SelectMany(graph.GetProjectsThatTransitivelyDependOnThisProject));
        foreach (
            var project in affected.Select(id => after.GetProject(id)!).OrderBy(one => one.Name, StringComparer.Ordinal)
        )
        {
            if (await ErrorsOfAsync(project) is not [_, ..] errors)
                continue;
            var old = await ErrorsOfAsync(before.GetProject(project.Id)!);
            if (errors.Find(error => !old.Remove(error)) is { } added)
                return added;
        }

        return null;
    }

    /// <summary>Includes the warnings that the project treats as errors. They have no position, because an edit moves them.</summary>
    private static async Task<List<string>> ErrorsOfAsync(Project project)
    {
        // In a project that has not loaded, any code is an error.
        if (await project.GetCompilationAsync() is not { ObjectType.TypeKind: not TypeKind.Error } compilation)
            return [];
        return
        [
            .. from problem in compilation.GetDiagnostics()
            where problem.Severity == DiagnosticSeverity.Error
            select $"{problem.Id} in {project.Name}: {problem.GetMessage(CultureInfo.InvariantCulture)}",
        ];
    }
}
