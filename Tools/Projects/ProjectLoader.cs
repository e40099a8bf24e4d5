using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.MSBuild;

namespace MemTrace.Projects;

/// <summary>Restores a solution or project, and loads it as an IDE does. It writes only to the output folders.</summary>
public static class ProjectLoader
{
    /// <summary>The C# projects, in the order of their paths. Each is compiled when it is asked for.</summary>
    /// <param name="path">A solution, a project, or a folder that has one.</param>
    /// <param name="settings">What to add to each project.</param>
    /// <exception cref="BadInputException">
    /// The restore fails, or there is no C# project. Or a project does not load, which is thrown after all others are returned.
    /// </exception>
    public static async IAsyncEnumerable<LoadedProject> LoadAsync(string path, AddedSettings settings)
    {
        var file = InputFile.FindSolutionOrProject(path);
        await Sdk.RestoreAsync(file);
        using var workspace = MSBuildWorkspace.Create();
        await OpenAsync(workspace, file);
        if (Generators.Unbuilt(workspace.CurrentSolution) is [_, ..] generators)
        {
            foreach (var generator in generators)
                await Sdk.BuildAsync(generator);
            await OpenAsync(workspace, file);
        }

        var projects = Generators
            .WithOwnAttributes(workspace.CurrentSolution)
            .Projects.Where(project => project.Language == LanguageNames.CSharp)
            .Where(project => InputFile.IsSolution(file) || project.FilePath == file)
            .OrderBy(project => project.FilePath, StringComparer.Ordinal)
            .ToList();
        if (projects.Count == 0)
            throw new BadInputException($"'{file}' has no C# project.");

        // Warnings of MSBuild arrive as failures too. A project that has really failed gets no reference, not even to .NET.
        var failed = projects.FindAll(project => project.MetadataReferences.Count == 0);
        foreach (var project in projects.Except(failed))
        {
            yield return new(
                project.Name,
                project.FilePath!,
                (await project.GetCompilationAsync())!,
                settings.AddTo(project.AnalyzerOptions)
            )
            {
                BuildMessages = MessagesAbout(project, workspace),
            };
        }

        var causes = failed.SelectMany(project =>
            MessagesAbout(project, workspace).Prepend($"Cannot load '{project.FilePath}':")
        );
        if (failed.Count > 0)
            throw new BadInputException(string.Join('\n', causes.Distinct()));
    }

    private static async Task OpenAsync(MSBuildWorkspace workspace, string file)
    {
        workspace.CloseSolution();
        try
        {
            await (
                InputFile.IsSolution(file) ? workspace.OpenSolutionAsync(file) : (Task)workspace.OpenProjectAsync(file)
            );
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // The failures of MSBuild arrive from another process, and have no common type.
            throw new BadInputException($"Cannot load '{file}':\n{failure.Message}");
        }
    }

    private static List<string> MessagesAbout(Project project, MSBuildWorkspace workspace) =>
        [
            .. workspace
                .Diagnostics.Select(diagnostic => diagnostic.Message)
                .Where(message => message.Contains(project.FilePath!, StringComparison.Ordinal))
                .Distinct(),
        ];
}
