using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>A build that follows another one gives the findings of its own settings, although no source file has changed.</summary>
[Collection(PackageCollection.Name), ReleaseTest]
public sealed class SecondBuildTests(Consumers consumers)
{
    private const string Source = """
        public interface IStore
        {
            [MemTrace.TracksMemory] byte[] Copy();
            byte[] Peek();
        }

        public static class Reader
        {
            public static int Copy(IStore store) => store.Copy().Length;
            public static int Peek(IStore store) => store.Peek().Length;
            public static int Rent() => System.Buffers.ArrayPool<byte>.Shared.Rent(1).Length;
        }
        """;

    [Theory]
    [InlineData("MemTraceAnalysisMode", "Default", "Enforce", "error MT1001")]
    [InlineData("MemTraceAnalysisMode", "Default", "Strict", "error MT1001")]
    [InlineData("MemTraceAnalysisMode", "None", "Default", "warning MT1001")]
    [InlineData("MemTracePools", "false", "true", "warning MT2001")]
    [InlineData("MemTraceGenerateAttributes", "true", "false", "error CS0246")]
    [InlineData("EnableDefaultMemTraceAnnotationFiles", "false", "true", "(from 'IStore.Peek')")]
    [InlineData("TreatWarningsAsErrors", "false", "true", "error MT1001")]
    [InlineData("NoWarn", "MT1001", "MT1002", "warning MT1001")]
    [InlineData("WarningLevel", "0", "1", "warning MT1001")]
    [InlineData("RunAnalyzers", "false", "true", "warning MT1001")]
    public async Task Property_Changed_Applies(string property, string first, string second, string finding)
    {
        string project = Create(property + second, "MemTrace.Annotations.txt", "TracksMemory ; IStore.Peek");
        Assert.DoesNotContain(
            finding,
            (await BuildAsync(project, $"-p:{property}={first}")).Output,
            StringComparison.Ordinal
        );

        DotNetResult build = await BuildAsync(project, "--no-restore", $"-p:{property}={second}");

        Assert.Contains(finding, build.Output, StringComparison.Ordinal);
    }

    /// <summary>A file keeps its time when it is renamed.</summary>
    [Theory]
    [InlineData("Added", "notes.bak", "MemTrace.Annotations.txt", "TracksMemory ; IStore.Peek", "(from 'IStore.Peek')")]
    [InlineData(
        "Removed",
        ".editorconfig",
        "old.bak",
        "[*.cs]\ndotnet_diagnostic.MT1001.severity = none",
        "warning MT1001"
    )]
    [InlineData("Global", "old.bak", ".globalconfig", "dotnet_diagnostic.MT1001.severity = error", "error MT1001")]
    public async Task File_Renamed_Applies(string name, string before, string after, string content, string finding)
    {
        string project = Create(name, before, content);
        Assert.DoesNotContain(finding, (await BuildAsync(project)).Output, StringComparison.Ordinal);

        File.Move(Path.Combine(consumers.Folder(project), before), Path.Combine(consumers.Folder(project), after));

        Assert.Contains(finding, (await BuildAsync(project, "--no-restore")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RuleSet_Dropped_NoLongerApplies()
    {
        const string Rules = """
            <RuleSet Name="Off" ToolsVersion="17.0">
              <Rules AnalyzerId="MemTrace" RuleNamespace="MemTrace"><Rule Id="MT1001" Action="None" /></Rules>
            </RuleSet>
            """;
        string project = Create("RuleSet", "Off.ruleset", Rules);
        Assert.Empty(BuildMessage.Parse(await BuildAsync(project, "-p:CodeAnalysisRuleSet=Off.ruleset")));

        Assert.Contains("warning MT1001", (await BuildAsync(project, "--no-restore")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NothingChanged_IsNotCompiledAgain()
    {
        string project = Create("Unchanged", "MemTrace.Annotations.txt", "");
        Assert.NotEmpty(BuildMessage.Parse(await BuildAsync(project)));

        Assert.Empty(BuildMessage.Parse(await BuildAsync(project)));
    }

    private string Create(string name, string file, string content)
    {
        consumers.Add("Second" + name, "", ("Reader.cs", Source), (file, content));
        return "Second" + name;
    }

    private Task<DotNetResult> BuildAsync(string project, params string[] options) =>
        consumers.RunAsync(project, ["build", "-tl:off", .. options]);
}
