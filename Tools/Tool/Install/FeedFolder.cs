using System.Text;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>The copy of the packages in the repository, from which a fresh clone restores.</summary>
internal sealed class FeedFolder
{
    public const string Name = "memtrace-feed";

    private readonly List<(string Name, byte[] Content)> _packages = [];

    private FeedFolder(string source) => Source = source;

    /// <summary>The full path of the folder from which the packages are copied.</summary>
    public string Source { get; }

    /// <summary>The packages that the packed tool carries. Null if the solution has MemTrace from a source of its own, or the tool is not packed.</summary>
    public static FeedFolder? OfTool(InstallLayout layout)
    {
        var source = Path.Combine(AppContext.BaseDirectory, "packages");
        var hasOwnSource =
            File.Exists(Path.Combine(layout.Root, BuildFiles.PackagesFile))
            && !Directory.Exists(Path.Combine(layout.Root, Name));
        return Directory.Exists(source) && !hasOwnSource ? From(source) : null;
    }

    /// <param name="source">The folder that has the packages.</param>
    /// <exception cref="BadInputException">It lacks a package that every build needs.</exception>
    public static FeedFolder From(string source)
    {
        if (!Directory.Exists(source))
            throw new BadInputException($"--source needs a folder of packages, and '{source}' is not a folder.");

        var feed = new FeedFolder(Path.GetFullPath(source));
        foreach (var package in (string[])[ToolPackages.Runtime, ToolPackages.Analyzers, ToolPackages.Hosting])
        {
            var name = ToolPackages.FileNameOf(package);
            if (Find(name, source) is { } file)
                feed._packages.Add((name, InputFile.ReadBytes(file)));
            else if (package != ToolPackages.Hosting)
                throw new BadInputException(
                    $"'{source}' has no {name}. Name a folder that has this version, or leave out --source."
                );
        }

        return feed;
    }

    /// <summary>Copies the packages, and makes them a source of each project.</summary>
    /// <exception cref="BadInputException">A configuration cannot be read.</exception>
    public List<FileChange> AsSourceOf(InstallLayout layout) =>
        [.. ChangesIn(layout.Root).Concat(new NuGetConfigs(layout).Changes()).Where(change => change.HasEffect)];

    private List<FileChange> ChangesIn(string root)
    {
        var feed = Path.Combine(root, Name);
        var changes = _packages.Select(package => new FileChange(Path.Combine(feed, package.Name), package.Content));

        // The standard .gitignore drops packages, and a rule for line endings would damage them. The nearest rule wins.
        FileChange[] gitRules =
        [
            new(Path.Combine(feed, ".gitattributes"), [.. "*.nupkg binary\n"u8], Encoding.UTF8),
            new(Path.Combine(feed, ".gitignore"), [.. "!*.nupkg\n"u8], Encoding.UTF8),
        ];
        return [.. changes, .. gitRules.Where(rule => rule.Original is null)];
    }

    /// <summary>A folder feed is flat, or has lower-case files in <c>id/version</c>.</summary>
    private static string? Find(string name, string source) =>
        Directory
            .EnumerateFiles(
                source,
                name,
                new EnumerationOptions
                {
                    MatchCasing = MatchCasing.CaseInsensitive,
                    RecurseSubdirectories = true,
                    MaxRecursionDepth = 2,
                }
            )
            .FirstOrDefault();
}
