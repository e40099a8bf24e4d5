using MemTrace.Manual.Tests;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

/// <summary>Follows the instructions of the manual with the real SDK.</summary>
[Collection(PackageCollection.Name), ReleaseTest]
public sealed class RecipeTests(Consumers consumers)
{
    private const string Store = "public interface IStore { [MemTrace.TracksMemory] byte[] Copy(); }";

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
            "<TargetFramework /><TargetFrameworks>net11.0;netstandard2.0</TargetFrameworks>",
            ("Reader.cs", Store + Reader),
            ("Directory.Build.targets", CodeBlock.Under("docs/reference/configuration.md", "Write a SARIF log")[0])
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
