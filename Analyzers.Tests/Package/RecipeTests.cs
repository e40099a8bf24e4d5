using MemTrace.Analyzers.Tests.Docs;
using MemTrace.Tour.Sdk;

namespace MemTrace.Analyzers.Tests.Package;

/// <summary>Follows the instructions of the manual with the real SDK.</summary>
[Collection(PackageCollection.Name)]
public sealed class RecipeTests(Consumers consumers)
{
    private const string Store = "public interface IStore { [MemTrace.TracksMemory] byte[] Copy(); }";

    [Fact]
    public async Task GettingStarted_WarnsFailsFixesAndPasses()
    {
        const string Project = "GettingStarted";
        string[] blocks =
        [
            .. CodeBlock.All.Where(block => block.Page == "docs/getting-started.md").Select(block => block.Text),
        ];
        Assert.Equal(6, blocks.Length);
        var (pack, create, source, build, enforce, fix) = (
            blocks[0],
            blocks[1],
            blocks[2],
            blocks[3],
            blocks[4],
            blocks[5]
        );
        string file = Path.Combine(Directory.CreateDirectory(consumers.Folder(Project)).FullName, "Sender.cs");

        // The consumers' feed comes from the README's commands.
        Assert.Equal(CodeBlock.Under("README.md", "Install")[0], pack);
        foreach (string command in create.Trim().Split('\n'))
            (await RunAsync(command)).EndedWith(0);
        await File.WriteAllTextAsync(file, source, TestContext.Current.CancellationToken);

        Assert.Equal(["warning MT1007"], Codes(await RunAsync(build)));
        Assert.Equal(["error MT1007"], Codes(await RunAsync(enforce)));
        (await RunAsync(fix)).EndedWith(0);
        Assert.Contains("        _bytes += copy.Length;", File.ReadLines(file));
        (await RunAsync(enforce)).EndedWith(0);

        Task<DotNetResult> RunAsync(string command) => consumers.RunAsync(Project, command.Trim().Split(' ')[1..]);
    }

    [Fact]
    public async Task SarifLogs_HaveTheFindingsOfEachTargetFramework()
    {
        const string Project = "TwoFrameworks";
        const string Reader = """
            public static class Reader
            {
            #if NET
                public static void Read(IStore current) => current.Copy();
            #else
                public static void Read(IStore portable) => portable.Copy();
            #endif
            }
            """;
        consumers.Add(
            Project,
            "<TargetFramework /><TargetFrameworks>net10.0;netstandard2.0</TargetFrameworks>",
            ("Reader.cs", Store + Reader),
            ("Directory.Build.targets", CodeBlock.Under("docs/ci.md", "Write a SARIF log")[0])
        );

        (await consumers.RunAsync(Project, "build", "--no-incremental")).EndedWith(0);

        var findings = Directory.GetFiles(consumers.Folder(Project), "*.sarif").SelectMany(SarifLog.Read);
        Assert.Equal(["current.Copy()", "portable.Copy()"], findings.Select(finding => finding.Location.Text).Order());
    }

    [Theory]
    [InlineData("Supplied", "")]
    [InlineData("Declared", "namespace MemTrace { class TracksMemoryAttribute : Attribute { } }")]
    public async Task OldCompiler_InModeNone_BuildsAnnotatedCode(string project, string attributes)
    {
        consumers.Add(project, "", ("Store.cs", Store), ("Attributes.cs", attributes));

        DotNetResult build = await consumers.RunAsync(
            project,
            "build",
            "-p:CompilerApiVersion=roslyn4.8",
            "-p:MemTraceAnalysisMode=None"
        );

        build.EndedWith(0);
        Assert.Empty(Codes(build));
    }

    private static IEnumerable<string> Codes(DotNetResult build) =>
        BuildMessage.Parse(build).Select(message => message.Code).Distinct();
}
