namespace MemTrace.Packages.Tests.Installed;

/// <summary>App references Features, which references Storage. Storage has the line, and App has the unreported copy.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledAnnotationTests(InstalledTool tool)
{
    private const string Finding = @"Reader\.cs.*MT1001";

    [Fact]
    public async Task Line_AppliesAboveBeforeAnyBuildAndAfterAnEdit()
    {
        string[] build =
        [
            "build",
            "Lines/App",
            "--no-restore",
            "-tl:off",
            "-m:1",
            "-warnaserror",
            "-p:UseSharedCompilation=false",
        ];
        Create("Lines", """<PackageReference Include="MemTrace.Analyzers" Version="*" PrivateAssets="all" />""");

        // This command loads the projects as an editor does.
        Assert.Matches(
            Finding,
            await tool.DotNetAsync(
                2,
                "format",
                "analyzers",
                "Lines/All.slnx",
                "--verify-no-changes",
                "--diagnostics",
                "MT1001"
            )
        );

        Annotate("Lines", "TracksMemory(None)");
        await tool.DotNetAsync(0, build);

        Annotate("Lines", "TracksMemory");
        Assert.Matches(Finding, await tool.DotNetAsync(1, build));
    }

    [Fact]
    public async Task Line_AppliesAboveWithoutThePackage()
    {
        Create("BareLines", package: "");

        Assert.Matches(Finding, await tool.MemTraceAsync(1, "check", "BareLines", "--project", "App"));
    }

    private static string ReferenceTo(string name) => $"""<ProjectReference Include="../{name}/{name}.csproj" />""";

    private void Annotate(string folder, string attribute) =>
        tool.Write($"{folder}/Storage/MemTrace.Annotations.txt", $"{attribute} ; BlobCache.Copy");

    private void Create(string folder, string package)
    {
        const string StorageProperties = """
            <TargetFrameworks>netstandard2.0;net11.0</TargetFrameworks>
            <ImplicitUsings>disable</ImplicitUsings>
            <MemTraceAnalysisMode>None</MemTraceAnalysisMode>
            <MemTraceGenerateAttributes>false</MemTraceGenerateAttributes>
            """;
        tool.WriteProject($"{folder}/Storage", StorageProperties, package + """<InternalsVisibleTo Include="App" />""");
        tool.Write(
            $"{folder}/Storage/BlobCache.cs",
            "class BlobCache { internal byte[] Copy(int size) => new byte[size]; }"
        );
        Annotate(folder, "TracksMemory");
        tool.WriteProject($"{folder}/Features", items: ReferenceTo("Storage"));
        tool.WriteProject($"{folder}/App", items: package + ReferenceTo("Features"));
        tool.Write(
            $"{folder}/App/Reader.cs",
            """
            class Reader
            {
                public byte First(BlobCache cache) => cache.Copy(1)[0];

                public void Count(byte[] copy) { }
            }
            """
        );

        // With a line of its own, App declares the generated type that it also sees in Storage.
        tool.Write($"{folder}/App/MemTrace.Annotations.txt", "ReportsMemory ; Reader.Count ; #copy");
        tool.WriteSolution(folder);
    }
}
