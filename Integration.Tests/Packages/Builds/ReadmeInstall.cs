using MemTrace.Manual.Tests;
using MemTrace.Tool.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>The commands of the installation page.</summary>
internal static class ReadmeInstall
{
    private static readonly string s_install = CodeBlock.Under("docs/reference/install.md", "Pack and install")[0];
    private static readonly string s_add = CodeBlock.Under(
        "docs/reference/install.md",
        "Packages and minimum versions"
    )[0];
    private static readonly string s_source = CodeBlock.Under("docs/reference/install.md", "The folder feed")[0];
    private static readonly Lazy<Task<(string Name, byte[] Content)[]>> s_packages = new(PackAsync);

    /// <summary>What a project file needs to use the repository as its clone.</summary>
    public static string ProjectReference =>
        CodeBlock
            .Under("docs/reference/install.md", "A clone, without packages")[0]
            .Replace("../MemTrace/", Repository.Folder + "/", StringComparison.Ordinal);

    public static string[] AddRuntime(UserFolder user) => Commands(s_add, user).First();

    public static string[] AddAnalyzers(UserFolder user) => Commands(s_add, user).Last();

    /// <summary>Fills the feed, and runs the commands that install the tool and add the feed as a source.</summary>
    public static async Task<PackageFeed> CreateFeedAsync(UserFolder user)
    {
        var feed = new PackageFeed(Commands(s_install, user).First()[^1]);
        await FillAsync(feed);
        foreach (string[] command in Commands(s_install + s_source, user).Skip(1))
            (await user.RunAsync(".", command)).EndedWith(0);
        return feed;
    }

    /// <summary>Gives a feed all packages. They are packed once in a test run.</summary>
    public static async Task FillAsync(PackageFeed feed)
    {
        Directory.CreateDirectory(feed.Folder);
        foreach (var (name, content) in await s_packages.Value)
            await File.WriteAllBytesAsync(Path.Combine(feed.Folder, name), content);
    }

    /// <summary>Packing reuses this build's output, because a release build takes longer than all package tests.</summary>
    private static async Task<(string Name, byte[] Content)[]> PackAsync()
    {
        using var user = new UserFolder();
        string[] pack = Commands(s_install, user).First();
        DotNetResult result = await DotNet.RunAsync(
            Repository.Folder,
            packageCache: null,
            [
                .. pack,
                "--no-build",
                "-c",
                Repository.Configuration,
                "-m:1",
                $"-p:PublishDir={user.Path}/publish/",
                $"-p:NuspecOutputPath={user.Path}/nuspec",
            ],
            TestContext.Current.CancellationToken
        );
        result.EndedWith(0);
        return [.. Directory.GetFiles(pack[^1]).Select(path => (Path.GetFileName(path), File.ReadAllBytes(path)))];
    }

    private static IEnumerable<string[]> Commands(string block, UserFolder user)
    {
        foreach (string line in block.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            Assert.StartsWith("dotnet ", line, StringComparison.Ordinal);
            yield return
            [
                .. line.Split(' ')[1..]
                    .Select(word => word.Trim('"').Replace("$HOME", user.Home, StringComparison.Ordinal)),
            ];
        }
    }
}
