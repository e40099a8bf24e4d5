using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Tools;

/// <summary>Packs the tool, installs it outside the repository, and uses it on a solution that has never heard of MemTrace.</summary>
public sealed class InstalledToolTests : IDisposable
{
    private const string Frames = """
        using System;
        using System.Buffers;

        public static class Frames
        {
            public static void Returned(Action<Action> run)
            {
                var buffer = ArrayPool<byte>.Shared.Rent(1);
                run(() => ArrayPool<byte>.Shared.Return(buffer));
            }

            public static void Leaked(Action<Action> run)
            {
                var buffer = ArrayPool<byte>.Shared.Rent(2);
                run(() => ArrayPool<byte>.Shared.Return(buffer));
            }

            public static void Untested(Action<Action> run)
            {
                var buffer = ArrayPool<byte>.Shared.Rent(3);
                run(() => ArrayPool<byte>.Shared.Return(buffer));
            }

            public static void Faulty() => ArrayPool<byte>.Shared.Rent(4);
        }
        """;

    private const string Tests = """
        public class FrameTests
        {
            [Xunit.Fact] public void Returns() => Frames.Returned(action => action());
            [Xunit.Fact] public void Drops() => Frames.Leaked(_ => { });
        }
        """;

    private readonly UserFolder _user = new();

    public void Dispose() => _user.Dispose();

    [Fact]
    public async Task The_installed_tool_checks_explains_and_tests_a_solution()
    {
        LongTests.SkipUnlessEnabled();
        await InstallAsync();
        WriteSolution();

        var check = await MemTraceAsync(2, "check", "Shop", "--pools");
        Assert.Single(check.Split('\n'), line =>
            line.StartsWith("Wire/Frames.cs(24,36): warning MT2001", StringComparison.Ordinal)
        );
        Assert.Matches("Wire +0 +1 +3\r?\n", check);
        Assert.Matches("Gone .* not checked: there is no project file", check);
        Assert.Matches(@"Old.csproj: .*\s+'dotnet restore' fails:\s+error NU\d+: .*Absent", check);
        Assert.Contains("asks for the .NET SDK 1.0.100, which is not installed", check);

        string[] filtered = ["check", "Shop/Wire.slnf", "--pools", "--no-restore"];
        await MemTraceAsync(
            1,
            [.. filtered, "--framework", "net10.0", "--format", "sarif", "--output", "out/log.sarif"]
        );
        Assert.Contains("\"uri\": \"Wire/Frames.cs\"", File.ReadAllText(PathOf("out/log.sarif")));

        await MemTraceAsync(0, [.. filtered, "--write-baseline"]);
        Assert.Contains("0 warnings, 0 suggestions, 1 suppressed.", await MemTraceAsync(0, filtered));

        var explanation = await MemTraceAsync(0, "explain", "Shop/Wire", "Frames.Faulty", "--pools");
        Assert.Contains("NotReleasedOnEveryPath at line 24", explanation);
        Assert.Contains("Restoring Wire.csproj", explanation);

        var test = await MemTraceAsync(2, "test", "Shop");
        Assert.Contains("Wire/Frames.cs(8,22): reached and returned: 1 rental", test);
        Assert.Contains("Wire/Frames.cs(14,22): leaked: 1 of 1 rental never returned, in FrameTests.Drops", test);
        Assert.Contains("Wire/Frames.cs(20,22): not reached", test);
        Assert.Contains("The tests passed.", test);
    }

    private async Task InstallAsync()
    {
        string[] pack =
        [
            "pack",
            "Tools/Tool",
            "--no-build",
            "-c",
            Repository.Configuration,
            "-o",
            PathOf("feed"),
            "-m:1",
            $"-p:PublishDir={PathOf("publish")}/",
            $"-p:NuspecOutputPath={PathOf("nuspec")}",
        ];
        (
            await DotNet.RunAsync(Repository.Folder, packageCache: null, pack, TestContext.Current.CancellationToken)
        ).EndedWith(0);
        var entries = new PackageFeed(PathOf("feed")).Entries("MemTrace.Tool");
        Assert.Contains("README.md", entries);
        Assert.Contains("icon.png", entries);

        (await _user.RunAsync(".", "new", "tool-manifest")).EndedWith(0);
        (await _user.RunAsync(".", "tool", "install", "MemTrace.Tool", "--source", PathOf("feed"))).EndedWith(0);
    }

    private void WriteSolution()
    {
        // The test framework is the one that this build has restored, so no registry is needed.
        var xunit = typeof(FactAttribute).Assembly.GetName().Version!.ToString(3);
        _user.Write(
            "nuget.config",
            $"""<configuration><packageSources><clear /><add key="built" value="{Repository.PackageCache}" /></packageSources></configuration>"""
        );
        _user.Write(
            "Shop/global.json",
            """{ "sdk": { "version": "1.0.100" }, "test": { "runner": "Microsoft.Testing.Platform" } }"""
        );
        _user.Write(
            "Shop/Shop.slnx",
            """
            <Solution>
              <Project Path="Gone/Gone.csproj" />
              <Project Path="Old/Old.csproj" />
              <Project Path="Tests/Tests.csproj" />
              <Project Path="Wire/Wire.csproj" />
            </Solution>
            """
        );
        _user.Write("Shop/Wire.slnf", """{ "solution": { "path": "Shop.slnx", "projects": ["Wire\\Wire.csproj"] } }""");
        _user.Write("Shop/Wire/Frames.cs", Frames);
        _user.Write("Shop/Tests/FrameTests.cs", Tests);
        WriteProject("Wire", "<TargetFrameworks>net10.0;net10.0-windows</TargetFrameworks>", "");
        WriteProject(
            "Old",
            "<TargetFramework>net10.0</TargetFramework>",
            """<PackageReference Include="Absent" Version="1.0.0" />"""
        );
        WriteProject(
            "Tests",
            "<TargetFramework>net10.0</TargetFramework><OutputType>Exe</OutputType>",
            $"""<PackageReference Include="xunit.v3" Version="{xunit}" /><ProjectReference Include="../Wire/Wire.csproj" />"""
        );
    }

    private void WriteProject(string name, string properties, string items) =>
        _user.Write(
            $"Shop/{name}/{name}.csproj",
            $"""<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup>{properties}</PropertyGroup><ItemGroup>{items}</ItemGroup></Project>"""
        );

    private async Task<string> MemTraceAsync(int exitCode, params string[] arguments)
    {
        // The sanitizer's reports stay in the temporary folder.
        var temporary = new Dictionary<string, string> { ["TMPDIR"] = _user.Path, ["TMP"] = _user.Path };
        return (await _user.RunAsync(".", temporary, ["memtrace", .. arguments])).EndedWith(exitCode).Output;
    }

    private string PathOf(string path) => Path.Combine(_user.Path, path);
}
