using System.Diagnostics;
using MemTrace.Packages.Tests.Builds;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

/// <summary><c>memtrace init --install</c> from the packed tool. <c>GuideTests</c> has the plain layout.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledSetupTests(InstalledTool tool)
{
    private const string Folder = "Layouts/Shop";
    private const string ReferenceToCore = """<ProjectReference Include="../Core/Core.csproj" />""";

    private static readonly string[] s_gate = ["build", "-m:1", "-tl:off", "-p:MemTraceAnalysisMode=Enforce"];

    [Fact]
    public async Task EveryLayout_GetsAGate_ThatWorksInAFreshClone()
    {
        WriteSolutionWithEveryLayout();
        await GitAsync("init");
        await GitAsync("add", ".");
        string[] install = ["init", Folder, "--install"];

        Assert.Contains("+  <Import Project=", await tool.MemTraceAsync(0, [.. install, "--dry-run"]));
        Assert.False(File.Exists(tool.PathOf($"{Folder}/MemTrace.Packages.targets")));
        Assert.Contains("only the analyzers: Core (netstandard2.0).", await tool.MemTraceAsync(0, install));
        await GitAsync("add", ".");
        Assert.Contains("is installed already", await tool.MemTraceAsync(0, [.. install, "--no-restore"]));
        Assert.Empty(await GitAsync("diff"));

        // Another user has only the commit, and an empty package cache.
        using UserFolder user = new();
        await GitAsync("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-m", "Install");
        await GitAsync("clone", ".", Path.Combine(user.Path, "Shop"));
        var output = (await user.RunAsync("Shop", s_gate)).EndedWith(1).Output;

        Assert.Contains("error MT1010: 'Sender._outbox'", output);
        Assert.Contains("error MT1010: 'Shelf._kept'", output);
        Assert.DoesNotMatch(": (error|warning) (?!MT1010)", output);
    }

    [Fact]
    public async Task GateThatChecksNothing_SaysSo()
    {
        const string Lines = "Mistakes/MemTrace.Annotations.txt";
        tool.WriteProject("Mistakes");
        tool.Write("Mistakes/Code.cs", CacheSources.PageCache + CacheSources.Sender);
        tool.Write(Lines, "# LendsMemory ; PageCache.Get");
        Assert.Contains("like caches: PageCache.Get", await tool.MemTraceAsync(1, "init", "Mistakes", "--install"));
        tool.Write(Lines, "LendsMemory(GrowingOnly = true) ; PageCache.Get");
        await tool.MemTraceAsync(0, "init", "Mistakes", "--install", "--no-restore");

        var check = await tool.MemTraceAsync(1, "check", "Mistakes", "--no-restore", "-p:WarningLevel=0");
        Assert.Matches("(?s)warning MT1010.*set WarningLevel to 0.*Checked 1 cache and 1 holder", check);

        File.Delete(tool.PathOf(Lines));
        Assert.Contains("error MT4004", await tool.DotNetAsync(1, [.. s_gate, "Mistakes", "--no-restore"]));
        check = await tool.MemTraceAsync(0, "check", "Mistakes", "--no-restore");
        Assert.Matches(@"(?s)fails with MT4004: Mistakes\..*\n0 caches and 0 holders: nothing was checked\.", check);

        tool.Write(
            "Mistakes/Directory.Build.props",
            "<Project><PropertyGroup><MemTraceAnalysisMode>Enforce</MemTraceAnalysisMode></PropertyGroup></Project>"
        );
        Assert.Contains(
            "warning MT4004",
            await tool.DotNetAsync(0, "build", "Mistakes", "--no-restore", "-p:TreatWarningsAsErrors=true")
        );
    }

    [Fact]
    public async Task ProjectsThatAreNotSelected_GetNewLockFiles_OrAreNamed()
    {
        tool.WriteProject("Locked/Chosen");
        tool.Write("Locked/Chosen/Code.cs", CacheSources.PageCache);
        tool.WriteProject("Locked/Other", "<RestorePackagesWithLockFile>true</RestorePackagesWithLockFile>");
        tool.WriteProject("Locked/Broken", "<TargetFramework>unknown</TargetFramework>");
        tool.WriteSolution("Locked");
        await tool.DotNetAsync(0, "restore", "Locked/Other");

        var output = await tool.MemTraceAsync(0, "init", "Locked", "--install", "--project", "Chosen");

        Assert.Contains("Broken does not restore.", output);
        Assert.Contains("MemTrace", File.ReadAllText(tool.PathOf("Locked/Other/packages.lock.json")));
        await tool.DotNetAsync(0, "restore", "Locked/Other", "--locked-mode");
    }

    [Theory]
    [InlineData("PackedOne", "<TargetFramework>net11.0</TargetFramework>")]
    [InlineData(
        "PackedTwo",
        "<TargetFrameworks>netstandard2.0;net11.0</TargetFrameworks><LangVersion>12</LangVersion>"
    )]
    public async Task PackedLibrary_DependsOnTheRuntime_OnlyOnceItUsesIt(string library, string frameworks)
    {
        PackageFeed packed = new(tool.PathOf($"{library}.packages"));
        tool.WriteProject(library, frameworks);
        tool.Write(
            $"{library}/Code.cs",
            "public class PageCache { readonly Dictionary<int, byte[]> _pages = []; public byte[] Get(int id) => _pages[id]; }"
        );
        await tool.MemTraceAsync(0, "init", library, "--install");

        Assert.Empty(await DependenciesAsync());

        tool.Write(
            $"{library}/Traced.cs",
            "#if NET\npublic class Traced { public MemTrace.MemoryTrace Trace { get; } = new(\"pages\"); }\n#endif"
        );
        Assert.Equal(["MemTrace"], await DependenciesAsync());

        async Task<IEnumerable<string?>> DependenciesAsync()
        {
            await tool.DotNetAsync(0, "pack", library, "-m:1", "-o", packed.Folder);
            return from element in packed.Manifest(library).Descendants()
                where element.Name.LocalName == "dependency"
                select (string?)element.Attribute("id");
        }
    }

    [Fact]
    public async Task OwnSourceThatLacksThePackage_ChangesNothing()
    {
        // The package cache of the fixture may have the package already.
        tool.WriteProject("Unreachable", "<RestorePackagesPath>obj/packages</RestorePackagesPath>");
        tool.Write("Unreachable/Code.cs", CacheSources.PageCache);
        tool.Write(
            "Unreachable/nuget.config",
            "<configuration><packageSources><clear /></packageSources></configuration>"
        );
        tool.Write(
            "Unreachable/MemTrace.Packages.targets",
            """
            <Project>
              <PropertyGroup><MemTracePackageVersion>1.0.0</MemTracePackageVersion></PropertyGroup>
              <ItemGroup><PackageReference Include="MemTrace" Version="$(MemTracePackageVersion)" /></ItemGroup>
            </Project>
            """
        );
        var before = Files();

        var output = await tool.MemTraceAsync(2, "init", "Unreachable", "--install");

        Assert.Matches("(?s)Nothing was changed.*error NU.*add --source", output);
        Assert.Equal(before, Files());
        Assert.False(Directory.Exists(tool.PathOf("Unreachable/memtrace-feed")));

        string[] Files() => [.. Directory.GetFiles(tool.PathOf("Unreachable")).Order().Select(File.ReadAllText)];
    }

    /// <summary>No project is an executable.</summary>
    private void WriteSolutionWithEveryLayout()
    {
        tool.Write("Layouts/Directory.Build.targets", "<Project />");
        tool.Write($"{Folder}/.gitignore", "bin/\nobj/\n*.nupkg\n");
        tool.Write(
            $"{Folder}/NuGet.Config",
            $"""
            <configuration>
              <packageSources><clear /><add key="built" value="{Repository.PackageCache}" /></packageSources>
              <packageSourceMapping><clear /><packageSource key="built"><package pattern="*" /></packageSource></packageSourceMapping>
            </configuration>
            """
        );

        // An old framework, below a nested file that does not import the one above it.
        tool.WriteProject(
            $"{Folder}/Core",
            "<TargetFrameworks>netstandard2.0;net11.0</TargetFrameworks><LangVersion>12</LangVersion>"
        );
        tool.Write($"{Folder}/Core/Directory.Build.targets", "<Project />");
        tool.Write(
            $"{Folder}/Core/Code.cs",
            """
            public class PageCache
            {
                private readonly Dictionary<int, byte[]> _pages = [];
                public byte[] Get(int id) => _pages[id];
            }
            public class Shelf
            {
                private readonly List<byte[]> _kept = [];
                public void Keep(byte[] page) => _kept.Add(page);
            }
            """
        );

        // Central versions and a lock file.
        tool.WriteProject(
            $"{Folder}/Central",
            "<RestorePackagesWithLockFile>true</RestorePackagesWithLockFile><RestoreLockedMode>true</RestoreLockedMode>",
            ReferenceToCore
        );
        tool.Write(
            $"{Folder}/Central/Directory.Packages.props",
            "<Project><PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup></Project>"
        );
        tool.Write($"{Folder}/Central/Code.cs", CacheSources.Sender.Replace(".Data", ""));

        // A project that reads no Directory.Build.targets.
        tool.WriteProject(
            $"{Folder}/Alone",
            "<ImportDirectoryBuildTargets>false</ImportDirectoryBuildTargets>",
            ReferenceToCore
        );
        tool.Write(
            $"{Folder}/Alone/Code.cs",
            """
            public class Reader(PageCache cache, Shelf shelf)
            {
                public MemTrace.MemoryTrace Trace { get; } = new("reader");
                public void Read() => shelf.Keep(cache.Get(1));
            }
            """
        );
        tool.WriteSolution(Folder);
    }

    private async Task<string> GitAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("git", arguments)
        {
            WorkingDirectory = tool.PathOf(Folder),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var git = await Process.RunAndCaptureTextAsync(start, TestContext.Current.CancellationToken);
        Assert.True(git.ExitStatus.ExitCode == 0, git.StandardOutput + git.StandardError);
        return git.StandardOutput;
    }
}
