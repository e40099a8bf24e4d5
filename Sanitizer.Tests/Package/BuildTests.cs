using System.IO.Compression;
using static MemTrace.Sanitizer.Tests.Package.UserSolution;

namespace MemTrace.Sanitizer.Tests.Package;

[ReleaseTest]
public sealed class BuildTests(UserSolution solution)
{
    private const string Plain = "Late read: 7";
    private const string Poisoned = "Late read: 221";

    [Fact]
    public async Task SwitchingTheProperty_Rebuilds_AndLeavesNothingBehind()
    {
        solution.AddExecutable("App", ["App", "Library"], $"<ItemGroup>{AnalyzersPackage}</ItemGroup>");

        (await solution.RunAsync("App", "run")).Passed(Plain);
        (await solution.RunAsync("App", "run", "--no-build", Sanitize)).Failed("MEMTRACE12");
        (await solution.RunAsync("App", "run", "--no-restore", Sanitize)).Passed(Poisoned, "0 faults, 0 leaking sites");
        (await solution.RunAsync("App", "bin/Debug/net11.0/App.dll", "twice")).EndedWith(86).Failed("Second return");
        if (!OperatingSystem.IsWindows())
            (await solution.RunAsync("App", "bin/Debug/net11.0/App.dll", "terminate")).Failed("0 faults", "Report: ");
        (await solution.RunAsync("App", "run", "--no-restore")).Passed(Plain);

        AssertNoSanitizerIn("App/bin");
    }

    [Fact]
    public async Task PlatformRunOfAnOrdinaryBuild_FailsAndSaysWhy()
    {
        solution.AddExecutable(
            "Ordinary",
            ["Library"],
            $"""<ItemGroup>{AnalyzersPackage}<PackageReference Include="xunit.v3" Version="4.0.2" /></ItemGroup>"""
        );
        solution.UsePlatform("Ordinary");

        (await solution.RunAsync("Ordinary", "build")).Passed();
        (await solution.RunAsync("Ordinary", "test", "--no-build", Sanitize)).Failed("MEMTRACE12");
    }

    [Fact]
    public async Task Pack_NeverShipsInstrumentedCode()
    {
        solution.AddLibrary("Packed");

        (await solution.RunAsync("Packed", "build", "-c", "Release", Sanitize)).Passed();
        (await solution.RunAsync("Packed", "pack", "--no-build")).Failed("MEMTRACE13");
        Assert.Empty(Directory.GetFiles(solution.PathOf("Packed"), "*.nupkg", SearchOption.AllDirectories));
        (await solution.RunAsync("Packed", "pack", "--no-restore", Sanitize)).Passed();

        ZipFile.ExtractToDirectory(
            solution.PathOf("Packed/bin/Release/Packed.1.0.0.nupkg"),
            solution.PathOf("unpacked")
        );
        AssertNoSanitizerIn("unpacked");
    }

    [Fact]
    public async Task AppWithoutThePackage_NeitherRunsNorShipsAnInstrumentedLibrary()
    {
        solution.AddLibrary("Referenced");
        solution.AddExecutable(
            "Published",
            ["App"],
            """<ItemGroup><ProjectReference Include="../Referenced/Referenced.csproj" /></ItemGroup>"""
        );

        (await solution.RunAsync("Published", "run", "-c", "Release", Sanitize)).Failed(
            "Add the package MemTrace.Analyzers"
        );
        (await solution.RunAsync("Published", "publish", "--no-build")).Failed("MEMTRACE13");
        (await solution.RunAsync("Published", "publish", "--no-restore", "-o", "out", Sanitize)).Passed();

        (await solution.RunAsync("Published", "out/Published.dll")).Passed(Plain);
        Assert.Empty(Directory.GetFiles(solution.PathOf("Published/out"), "MemTrace*"));
    }

    [Fact]
    public async Task ProjectThatRunsInTheCompiler_IsNotInstrumented()
    {
        solution.AddProject(
            "Analyzer",
            ["Library"],
            $"""
            <PropertyGroup><TargetFramework>netstandard2.0</TargetFramework></PropertyGroup>
            <ItemGroup>{AnalyzersPackage}<PackageReference Include="Microsoft.CodeAnalysis.CSharp" Version="5.12.0" /></ItemGroup>
            """
        );

        (await solution.RunAsync("Analyzer", "build", Sanitize)).Passed();

        Assert.DoesNotContain(
            "MemTrace.Sanitizer",
            File.ReadAllText(solution.PathOf("Analyzer/bin/Debug/netstandard2.0/Analyzer.dll"))
        );
    }

    [Fact]
    public async Task Clone_WorksWithoutThePackage()
    {
        solution.AddExecutable(
            "Cloned",
            ["App", "Library"],
            $"""<Import Project="{Repository.Folder}/MemTrace.targets" />"""
        );

        // Other tests use the repository's build output, so it must stay as it is.
        (
            await solution.RunAsync(
                "Cloned",
                "run",
                "-c",
                Repository.Configuration,
                Sanitize,
                "-p:BuildProjectReferences=false",
                "-p:RestoreRecursive=false"
            )
        ).Passed(Poisoned, "0 faults");
    }

    [Theory]
    [InlineData("MemTraceSanitize=maybe", "MEMTRACE04: MemTraceSanitize is 'maybe'")]
    [InlineData("MemTraceSanitizeLeaks=fail", "MEMTRACE04: MemTraceSanitizeLeaks is 'fail'")]
    [InlineData("CompilerApiVersion=roslyn5.11", "MEMTRACE10: MemTraceSanitize needs Roslyn 5.12")]
    public async Task UnsupportedSetting_IsAnError(string property, string message)
    {
        solution.AddExecutable("Invalid", ["App", "Library"], $"<ItemGroup>{AnalyzersPackage}</ItemGroup>");

        (await solution.RunAsync("Invalid", "build", Sanitize, $"-p:{property}")).Failed(message);
    }

    private void AssertNoSanitizerIn(string folder)
    {
        string[] files = Directory.GetFiles(solution.PathOf(folder), "*", SearchOption.AllDirectories);
        Assert.Contains(files, file => file.EndsWith(".dll", StringComparison.Ordinal));
        Assert.DoesNotContain(files, file => (file + File.ReadAllText(file)).Contains("MemTrace.Sanitizer"));
    }
}
