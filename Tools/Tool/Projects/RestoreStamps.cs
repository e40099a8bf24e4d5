using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.CodeAnalysis;
using NuGet.Configuration;

namespace MemTrace.Tool.Projects;

/// <summary>Records the inputs and results of a restore in each project's <c>obj</c> folder, so that the next command can skip it.</summary>
/// <remarks>
/// A stamp has two hashes. That of the files can be compared before the projects are loaded. That of the evaluated items and
/// properties needs the load, and covers imports, conditions and the environment. Whatever cannot be read counts as a change.
/// </remarks>
/// <param name="properties">The global MSBuild properties.</param>
internal sealed class RestoreStamps(IReadOnlyDictionary<string, string> properties)
{
    /// <summary>What a restore has chosen. The other parts of its result differ between the tool's restore and that of a build.</summary>
    private static readonly string[] s_resolvedParts = ["targets", "libraries", "packageFolders"];

    /// <summary>Whether a restore may be needless. Only <see cref="AreCurrent"/> can tell.</summary>
    public bool HasSameFiles(string project) => StampOf(project) is [var files, _] && files == HashOfFiles(project);

    /// <param name="targets">Each framework of the loaded projects.</param>
    public bool AreCurrent(IEnumerable<Project> targets) =>
        targets
            .GroupBy(target => target.FilePath!)
            .All(project => NewStamp(project) is { } stamp && stamp.SequenceEqual(StampOf(project.Key) ?? []));

    /// <param name="targets">Each framework of the projects, as they were loaded after a successful restore.</param>
    public void Write(IEnumerable<Project> targets)
    {
        foreach (var project in targets.GroupBy(target => target.FilePath!))
        {
            if (NewStamp(project) is { } stamp)
                OrNull(() => Save(PathOf(project.Key), stamp));
        }

        static string Save(string path, string[] lines)
        {
            File.WriteAllLines(path, lines);
            return path;
        }
    }

    private static string PathOf(string project) => InObj(project, Path.GetFileName(project) + ".memtrace.restore");

    private static string InObj(string project, string name) =>
        Path.Combine(Path.GetDirectoryName(project)!, "obj", name);

    private static string[]? StampOf(string project) => OrNull(() => File.ReadAllLines(PathOf(project)));

    private string[]? NewStamp(IGrouping<string, Project> project)
    {
        var evaluated = project.Select(target => ProjectSettings.RestoreInputs(target.AnalyzerOptions)).ToList();
        return !evaluated.Contains("") && HashOfFiles(project.Key) is { } files
            ? [files, Hash(evaluated.Order(StringComparer.Ordinal))]
            : null;
    }

    /// <summary>Null if the last restore has failed, or if one of its packages is gone.</summary>
    private string? HashOfFiles(string project) =>
        OrNull(() =>
        {
            using var assets = JsonDocument.Parse(File.ReadAllText(InObj(project, "project.assets.json")));
            return IsIntact(project)
                ? Hash([
                    .. properties.Select(pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal),
                    .. s_resolvedParts.Select(part => assets.RootElement.GetProperty(part).GetRawText()),
                    .. InputsOf(project, assets.RootElement).Select(path => path + File.ReadAllText(path)),
                ])
                : null;
        });

    private static bool IsIntact(string project)
    {
        using var cache = JsonDocument.Parse(File.ReadAllText(InObj(project, "project.nuget.cache")));
        var packages = cache.RootElement.GetProperty("expectedPackageFiles").EnumerateArray();
        return cache.RootElement.GetProperty("success").GetBoolean()
            && packages.All(package => File.Exists(package.GetString()));
    }

    /// <summary>The project and those that it references, its lock files, and the settings of NuGet.</summary>
    private static IEnumerable<string> InputsOf(string project, JsonElement assets)
    {
        var folder = Path.GetDirectoryName(project)!;
        var referenced =
            from library in assets.GetProperty("libraries").EnumerateObject()
            where library.Value.GetProperty("type").ValueEquals("project")
            select Path.GetFullPath(library.Value.GetProperty("msbuildProject").GetString()!, folder);
        return
        [
            project,
            .. referenced,
            .. Directory.GetFiles(folder, "packages*.lock.json").Order(StringComparer.Ordinal),
            .. Settings.LoadDefaultSettings(folder, null, new XPlatMachineWideSetting()).GetConfigFilePaths(),
        ];
    }

    private static string Hash(IEnumerable<string> parts) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))));

    private static T? OrNull<T>(Func<T?> useFiles)
        where T : class
    {
        try
        {
            return useFiles();
        }
        catch (Exception failure)
            when (failure
                    is IOException
                        or UnauthorizedAccessException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or NuGetConfigurationException
            )
        {
            return null;
        }
    }
}
