using MemTrace.Analyzers.Tests.Docs;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Package;

/// <summary>The commands of the README and of the installation page.</summary>
internal static class ReadmeInstall
{
    private static readonly string[] s_analyzers = CodeBlock.Under("README.md", "Install");
    private static readonly string[] s_runtime = CodeBlock.Under("docs/install.md", "The runtime");

    /// <summary>What a project file needs to use the repository as its clone.</summary>
    public static string ProjectReference =>
        CodeBlock
            .Under("docs/install.md", "A clone, without packages")[0]
            .Replace("../MemTrace/", Repository.Folder + "/", StringComparison.Ordinal);

    public static string[] AddRuntime(UserFolder user) => Assert.Single(Commands(s_runtime[1], user));

    public static string[] AddAnalyzers(UserFolder user) => Assert.Single(Commands(s_analyzers[1], user));

    /// <summary>Runs the commands that pack the packages and add their folder as a source.</summary>
    public static async Task<PackageFeed> CreateFeedAsync(UserFolder user)
    {
        foreach (string[] command in Commands(s_analyzers[0] + s_runtime[0], user))
        {
            // Packing reuses this build's output, because a release build takes longer than all package tests.
            DotNetResult result =
                command[0] == "pack"
                    ? await DotNet.RunAsync(
                        Repository.Folder,
                        packageCache: null,
                        [.. command, "--no-build", "-c", Repository.Configuration, "-m:1"],
                        TestContext.Current.CancellationToken
                    )
                    : await user.RunAsync(".", command);
            result.EndedWith(0);
        }

        string package = Directory.EnumerateFiles(user.Home, "*.nupkg", SearchOption.AllDirectories).First();
        return new PackageFeed(Path.GetDirectoryName(package)!);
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
