namespace MemTrace.Tool.Projects;

/// <summary>Loads all projects of a solution, for a command that treats a project which fails as bad input.</summary>
internal static class ProjectLoader
{
    /// <summary>The C# projects, in the order of their paths. Each is compiled when it is asked for.</summary>
    /// <param name="path">A solution, a project, or a folder that has one.</param>
    /// <param name="settings">What to add to each project.</param>
    /// <param name="options">What to load, and how.</param>
    /// <exception cref="BadInputException">
    /// There is no C# project. Or a project does not restore or load, which is thrown after all others are returned.
    /// </exception>
    public static async IAsyncEnumerable<LoadedProject> LoadAsync(
        string path,
        AddedSettings settings,
        LoadOptions options
    )
    {
        using var solution = await LoadedSolution.OpenAsync(path, options);
        foreach (var project in solution.Projects)
        {
            await foreach (var loaded in project.CompileAsync(settings))
                yield return loaded;
        }

        var causes = solution
            .Projects.SelectMany(project =>
                project.Problems.SelectMany(problem =>
                    problem.Details.Prepend($"{problem.Summary} for '{project.Path}':")
                )
            )
            .ToList();
        if (causes.Count > 0)
            throw new BadInputException(string.Join('\n', causes));
    }
}
