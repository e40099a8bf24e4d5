using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Testing;

/// <summary>Chooses what <c>dotnet test</c> gets. A project that does not restore, or lacks the framework, would stop the whole run.</summary>
internal static class TestedProjects
{
    /// <summary>The file that the user has named, or a filter of it. Null if no project can be tested.</summary>
    public static async Task<string?> ChooseAsync(LoadedSolution solution, string? framework)
    {
        List<string> usable = [];
        foreach (var project in solution.Projects.Where(project => solution.File.Projects.Contains(project.Path)))
        {
            var canBeBuilt = project is { Problems: [] } and ({ SkipReason: null } or { IsFSharpOrVisualBasic: true });
            if (canBeBuilt && (framework is null || await TargetsAsync(project, framework, solution.Sdk)))
                usable.Add(project.Path);
        }

        if (usable.Count == 0)
            return null;
        if (usable.Count == solution.File.Projects.Count)
            return solution.File.Path;

        var filter = Path.Combine(solution.Sdk.ScratchFolder, "Tested.slnf");
        solution.File.WriteFilter(filter, usable);
        return filter;
    }

    private static async Task<bool> TargetsAsync(SolutionProject project, string framework, Sdk sdk)
    {
        var frameworks = project.IsFSharpOrVisualBasic ? await sdk.FrameworksOfAsync(project.Path) : project.Frameworks;
        return frameworks.Contains(framework, StringComparer.OrdinalIgnoreCase);
    }
}
