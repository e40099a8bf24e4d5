using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Manual.Tests;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>A build under <c>Enforce</c> checks the code, or says that it cannot.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledGateTests(InstalledTool tool)
{
    private const string ReferenceToCore = """<ProjectReference Include="../Core/Core.csproj" />""";

    [Fact]
    public async Task UncheckedProjects_FailTheBuildAndAreNamedByCheck()
    {
        WriteCore("Unchecked");
        tool.WriteProject(
            "Unchecked/App",
            "<RunAnalyzers>false</RunAnalyzers>",
            InstalledTool.Analyzers + ReferenceToCore
        );

        Assert.Matches("error MT4004: Project 'App' .* Project 'Core' ", await EnforceAsync(1, "Unchecked/App"));
        var report = await tool.MemTraceAsync(0, "check", "Unchecked/App", "--no-restore");
        Assert.Contains("lack the package MemTrace.Analyzers: Core.", report);
        Assert.Contains("-p:RunAnalyzers=true: App.", report);
    }

    [Fact]
    public async Task QueueWhoseConsumerReports_FailsTheGate_AndIsFixed()
    {
        tool.WriteProject("Late");
        tool.Write(
            "Late/Applier.cs",
            "using MemTrace;\n" + StoredProgram.Named("Reporting/LateCounts/ConsumerReportsTheQueuedCopy.Faulty").Source
        );
        await tool.MemTraceAsync(0, "init", "Late", "--install");
        Assert.Contains("error MT1006", await EnforceAsync(1, "Late", "--no-restore"));

        await tool.MemTraceAsync(0, "fix", "Late", "--no-restore");
        await EnforceAsync(0, "Late", "--no-restore");
    }

    [Fact]
    public async Task RazorHolder_BelowNestedBuildFiles_FailsTheBuildUntilABaselineAcceptsIt()
    {
        var recipe = CodeBlock.Under("docs/reference/install.md", "A whole solution");
        tool.Write("Razor/Directory.Build.targets", recipe[0]);
        tool.Write("Razor/src/Directory.Build.props", "<Project />");
        tool.Write("Razor/src/Core/Directory.Build.targets", $"<Project>{recipe[1]}</Project>");
        WriteCore("Razor/src");
        tool.Write(
            "Razor/src/Web/Web.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk.Razor">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup><FrameworkReference Include="Microsoft.AspNetCore.App" />{ReferenceToCore}</ItemGroup>
            </Project>
            """
        );
        tool.Write(
            "Razor/src/Web/Gallery.razor",
            """
            @inject ICache Cache
            <img src="data:image/png;base64,@Convert.ToBase64String(Cache.Get(0))" />
            @code {
                private readonly List<byte[]> _seen = [];
                protected override void OnParametersSet() => _seen.Add(Cache.Get(1).ToArray());
            }
            """
        );

        Assert.Contains("Gallery.razor(4,35): error MT1010", await EnforceAsync(1, "Razor/src/Web"));
        await tool.MemTraceAsync(0, "check", "Razor/src/Web", "--write-baseline", "--no-restore");
        await EnforceAsync(0, "Razor/src/Web");
    }

    [Fact]
    public async Task BuildThatFollowsReferences_PassesAfterABaseline_AndAfterAMove()
    {
        const string ReferenceToEngine = """<ProjectReference Include="../Engine/Engine.csproj" />""";
        tool.WriteProject("Layers/Core", items: InstalledTool.Analyzers);
        tool.WriteProject("Layers/Engine", items: InstalledTool.Analyzers + ReferenceToCore);
        tool.WriteProject("Layers/App", items: InstalledTool.Analyzers + ReferenceToEngine);
        tool.WriteSolution("Layers");
        WriteSources("Shop");
        Assert.Contains("error MT1010: 'Outbox.Items'", await EnforceAsync(1, "Layers"));

        var report = await tool.MemTraceAsync(0, "check", "Layers", "--write-baseline", "--no-restore");
        Assert.Contains("Following the references of Engine (2 of 2)", report);
        await EnforceAsync(0, "Layers", "--no-restore");

        WriteSources("Store");
        Assert.Contains(
            "now accepts 'F:Store.Outbox.Items'",
            await tool.MemTraceAsync(0, "check", "Layers", "--no-restore")
        );
        await EnforceAsync(0, "Layers", "--no-restore");
        Assert.Contains(
            "1 suppression, 0 added, 0 dropped",
            await tool.MemTraceAsync(0, "check", "Layers", "--write-baseline", "--no-restore")
        );

        void WriteSources(string name)
        {
            tool.Write("Layers/Core/Outbox.cs", $"namespace {name};{CountedAbove.Core}");
            tool.Write("Layers/Engine/Sender.cs", $"namespace {name};{CountedAbove.Engine}");
            tool.Write("Layers/App/Meter.cs", $"namespace {name};{CountedAbove.App}");
        }
    }

    private void WriteCore(string folder)
    {
        tool.WriteProject($"{folder}/Core");
        tool.Write($"{folder}/Core/ICache.cs", "public interface ICache { byte[] Get(int id); }");
        tool.Write($"{folder}/Core/MemTrace.Annotations.txt", "LendsMemory ; ICache.Get");
    }

    private Task<string> EnforceAsync(int exitCode, string project, params string[] options) =>
        tool.DotNetAsync(
            exitCode,
            ["build", project, "-m:1", "-tl:off", "-p:MemTraceAnalysisMode=Enforce", .. options]
        );
}
