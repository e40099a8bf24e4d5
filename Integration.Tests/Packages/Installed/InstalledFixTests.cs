using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.MSBuild;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>Three projects have the packed package and default settings. The holder's project sees no annotation.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledFixTests(InstalledTool tool)
{
    [Fact]
    public async Task Fix_MakesTheBuildPass_AndASecondRunChangesNothing()
    {
        var outbox = Create("fix");

        Assert.Contains("+++ b/Queues/Outbox.cs", await tool.MemTraceAsync(0, "fix", "fix", "--dry-run"));
        Assert.Equal(TestSolution.Outbox, File.ReadAllText(outbox));
        Assert.Contains("1 warning before, 0 left.", await tool.MemTraceAsync(0, "fix", "fix", "--no-restore"));
        await EnforceAsync("fix");

        tool.Write("fix/Queues/Open.cs", "public class Open { public List<byte[]> Items = []; }");
        var second = await tool.MemTraceAsync(1, "fix", "fix", "--no-restore", "--buffer-collections");
        Assert.Matches("(?s)MT1011.*Not fixed: .*Changed 0 files", second);
    }

    [Fact]
    public async Task Editor_ShowsTheHolderAtTheCall_AndItsFixMakesTheBuildPass()
    {
        var outbox = Create("editor");
        await tool.DotNetAsync(0, "restore", "editor");
        using var workspace = MSBuildWorkspace.Create();
        var app = await workspace.OpenProjectAsync(
            tool.PathOf("editor/App/App.csproj"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var document = app.Documents.Single(file => file.Name == "Sender.cs");
        var rules = Installed("MemTrace.Analyzers.dll").GetAnalyzers(LanguageNames.CSharp);
        var fix = Installed("MemTrace.CodeFixes.dll")
            .GetAssembly()
            .CreateInstance(typeof(CodeFixes.Counting.MT1010CountHolderFix).FullName!);

        var finding = Assert.Single(await document.FindingsAsync(rules), finding => finding.Id == "MT1010");
        var actions = await document.ActionsAsync((CodeFixProvider)fix!, finding);
        Assert.True(workspace.TryApplyChanges(await actions[0].ApplyAsync()));

        Assert.Equal("outbox.Add(copy)", finding.Code());
        Assert.Contains(app.AdditionalDocuments, file => file.Name == "manifest.memtrace");
        Assert.Contains("[CountsMemory]", File.ReadAllText(outbox));
        await EnforceAsync("editor");

        AnalyzerFileReference Installed(string name) =>
            app
                .AnalyzerReferences.OfType<AnalyzerFileReference>()
                .Single(file => Path.GetFileName(file.FullPath) == name);
    }

    /// <summary>Returns the path of the holder's file.</summary>
    private string Create(string folder)
    {
        const string References =
            """<ProjectReference Include="../Queues/Queues.csproj;../Storage/Storage.csproj" />""";
        tool.WriteProject($"{folder}/Queues", items: InstalledTool.Analyzers);
        tool.WriteProject($"{folder}/Storage", items: InstalledTool.Analyzers);
        tool.WriteProject($"{folder}/App", items: InstalledTool.Analyzers + References);
        tool.Write($"{folder}/Queues/Outbox.cs", TestSolution.Outbox);
        tool.Write($"{folder}/Storage/Cache.cs", TestSolution.Cache);
        tool.Write($"{folder}/App/Sender.cs", TestSolution.Sender);
        tool.WriteSolution(folder);
        return tool.PathOf($"{folder}/Queues/Outbox.cs");
    }

    private Task<string> EnforceAsync(string folder) =>
        tool.DotNetAsync(
            0,
            "build",
            folder,
            "--no-restore",
            "-m:1",
            "-p:MemTraceAnalysisMode=Enforce",
            "-p:MemTraceFollowReferences=true"
        );
}
