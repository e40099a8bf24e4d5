using System.Text.Json;
using System.Xml;
using Microsoft.VisualStudio.SolutionPersistence.Model;
using Microsoft.VisualStudio.SolutionPersistence.Serializer;

namespace MemTrace.Tool.Projects;

/// <summary>The projects that a solution, a solution filter or a single project file stands for. All paths are full paths.</summary>
/// <param name="Path">The file that was named.</param>
/// <param name="Solution">The same, or the solution of a filter. Null for a project.</param>
/// <param name="Projects">In the order of their paths. They may be missing, or in another language.</param>
internal sealed record SolutionFile(string Path, string? Solution, IReadOnlyList<string> Projects)
{
    private static readonly JsonSerializerOptions s_filterFormat = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public string Folder => System.IO.Path.GetDirectoryName(Path)!;

    /// <summary>Null for a project.</summary>
    private SolutionModel? Model { get; init; }

    /// <param name="path">A solution, a filter, a project, or a folder that has one.</param>
    /// <exception cref="BadInputException">There is no such file, or it cannot be read.</exception>
    public static async Task<SolutionFile> ReadAsync(string path)
    {
        var file = InputFile.FindSolutionOrProject(path);
        if (!InputFile.IsSolution(file))
            return new(file, null, [file]);

        try
        {
            if (SolutionSerializers.GetSerializerByMoniker(file) is not { } serializer)
                return await ReadFilterAsync(file);
            var model = await serializer.OpenAsync(file, CancellationToken.None);
            return Of(file, file, model.SolutionProjects.Select(project => project.FilePath)) with { Model = model };
        }
        catch (Exception failure)
            when (failure
                    is SolutionException
                        or XmlException
                        or JsonException
                        or IOException
                        or UnauthorizedAccessException
            )
        {
            throw new BadInputException($"Cannot read '{file}'. {failure.Message}");
        }
    }

    /// <summary>The projects that a build with these global properties leaves out.</summary>
    public HashSet<string> UnbuiltProjects(IReadOnlyDictionary<string, string> properties) =>
        Model is null
            ? []
            :
            [
                .. SolutionConfiguration
                    .UnbuiltProjects(Model, properties)
                    .Select(project => Beside(Solution!, project)),
            ];

    /// <summary>Writes a solution filter that has only these projects.</summary>
    public void WriteFilter(string filter, IEnumerable<string> projects)
    {
        var folder = System.IO.Path.GetDirectoryName(Solution)!;
        var content = new FilterContent(
            Solution!,
            [.. projects.Select(one => System.IO.Path.GetRelativePath(folder, one))]
        );
        File.WriteAllText(filter, JsonSerializer.Serialize(new Filter(content), s_filterFormat));
    }

    private static async Task<SolutionFile> ReadFilterAsync(string file)
    {
        var content = JsonSerializer.Deserialize<Filter>(InputFile.Read(file), s_filterFormat)?.Solution
            ?? throw new JsonException("It names no solution.");
        var solution = Beside(file, content.Path);
        if (!File.Exists(solution))
            throw new BadInputException($"'{file}' names the solution '{solution}', which does not exist.");
        var serializer = SolutionSerializers.GetSerializerByMoniker(solution)
            ?? throw new BadInputException($"'{file}' names '{solution}', which is not a solution.");
        return Of(file, solution, content.Projects.OfType<string>()) with
        {
            Model = await serializer.OpenAsync(solution, CancellationToken.None),
        };
    }

    private static SolutionFile Of(string file, string solution, IEnumerable<string> projects) =>
        new(
            file,
            solution,
            [.. projects.Select(project => Beside(solution, project)).Distinct().Order(StringComparer.Ordinal)]
        );

    private static string Beside(string file, string path) =>
        System.IO.Path.GetFullPath(path.Replace('\\', '/'), System.IO.Path.GetDirectoryName(file)!);

    private sealed record Filter(FilterContent Solution);

    private sealed record FilterContent(string Path, string?[] Projects);
}
