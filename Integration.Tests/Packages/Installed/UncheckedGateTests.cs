using MemTrace.Packages.Tests.Builds;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>No earlier command lets a gate pass without its analyzers.</summary>
[Collection(nameof(InstalledTool))]
public sealed class UncheckedGateTests(InstalledTool tool)
{
    private const string Enforce = "-p:MemTraceAnalysisMode=Enforce";

    private string CompilerCache => tool.PathOf("compiler-cache");

    [Fact]
    public async Task CompilerCache_DoesNotAnswerTheGateWithAnOrdinaryBuild()
    {
        tool.WriteProject("Cached", items: InstalledTool.Runtime);
        tool.Write("Cached/Applier.cs", ReadmeTests.Example("Applier"));

        Assert.Contains("warning MT1003", await BuildWithCacheAsync(0, "Cached"));
        Assert.NotEmpty(Directory.GetFiles(CompilerCache, "Cached.dll.key", SearchOption.AllDirectories));
        Assert.Contains("error MT1003", await BuildWithCacheAsync(1, "Cached", Enforce));
        Assert.Contains(
            "error MT1003",
            await BuildWithCacheAsync(1, "Cached", Enforce, "-p:MemTraceFollowReferences=false")
        );
    }

    [Fact]
    public async Task CompilerCache_TakesNoGeneratedCodeFromAGate()
    {
        const string Source = """
            using System.Text.RegularExpressions;
            public static partial class Keys { [GeneratedRegex("a+")] public static partial Regex Valid(); }
            """;
        tool.WriteProject("Generated", items: InstalledTool.Runtime);

        // The third build has the inputs of the first.
        foreach (var source in (string[])[Source, Source + "class Edited;", Source])
        {
            tool.Write("Generated/Keys.cs", source);
            await BuildWithCacheAsync(0, "Generated", Enforce);
        }

        Assert.Contains(
            "RegexGenerator.g.cs",
            File.ReadAllText(tool.PathOf("Generated/obj/Debug/net11.0/memtrace/Generated.list"))
        );
    }

    [Fact]
    public async Task RestoreWithoutTheBuildFiles_FailsTheGate_UntilThePackageIsRestored()
    {
        tool.WriteProject("Image/App");
        tool.Write("Image/App/Code.cs", CacheSources.PageCache + CacheSources.Sender);
        tool.Write(
            "Image/Directory.Packages.props",
            "<Project><PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup></Project>"
        );
        tool.WriteSolution("Image");
        await tool.MemTraceAsync(0, "init", "Image", "--install");

        // A Dockerfile restores first, and copies the other files afterwards.
        Directory.Delete(tool.PathOf("Image/App/obj"), recursive: true);
        File.Move(tool.PathOf("Image/Directory.Build.targets"), tool.PathOf("Image/later"));
        await tool.DotNetAsync(0, "restore", "Image/App");
        File.Move(tool.PathOf("Image/later"), tool.PathOf("Image/Directory.Build.targets"));

        string[] build = ["build", "Image/App", "-tl:off"];
        Assert.DoesNotContain("MT4004", await tool.DotNetAsync(0, [.. build, "--no-restore"]));
        Assert.Contains(
            "error MT4004: Project 'App' is not checked, because MemTrace's build files were not restored.",
            await tool.DotNetAsync(1, [.. build, "--no-restore", Enforce])
        );

        var restored = await tool.DotNetAsync(1, [.. build, Enforce]);
        Assert.Contains("error MT1010", restored);
        Assert.DoesNotContain("MT4004", restored);
    }

    private async Task<string> BuildWithCacheAsync(int exitCode, string project, params string[] options)
    {
        var build = await tool.RunAsync(
            project,
            ["build", "-tl:off", .. options],
            variables: new() { ["ROSLYN_CACHE_PATH"] = CompilerCache }
        );
        return build.EndedWith(exitCode).Output;
    }
}
