using System.Text.Json.Nodes;
using MemTrace.Tool.Reports;
using MemTrace.Tool.Tests;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>No setup of a project makes <c>memtrace check</c> pass in silence.</summary>
[Collection(nameof(InstalledTool))]
public sealed class InstalledCheckTests(InstalledTool tool, CheckedSetups setups) : IClassFixture<CheckedSetups>
{
    [Theory]
    [InlineData("NoPackage/Sender.cs", "warning MT1010")]
    [InlineData("NoPackage/Window.cs", "warning MT2007")]
    [InlineData("ModeNone/Sender.cs", "warning MT1010")]
    [InlineData("Strict/MemTrace.Annotations.txt", "error MT4001: .*Did you mean 'Cache.Get")]
    public void A_fault_is_reported_with_the_settings_of_its_project(string file, string finding) =>
        Assert.Matches($@"(?m)^src/{file}\(\d+,\d+\): {finding}", setups.Output);

    [Theory]
    [InlineData("Checked although MemTraceAnalysisMode is None: ModeNone.")]
    [InlineData("Exempt .* skipped: it keeps the mode None")]
    [InlineData("No checked project reads 'MemTrace.Annotations.txt'")]
    [InlineData("Strict: .*MemTrace does not read 'MemTrace.Annotation.txt'")]
    public void A_setting_that_changes_what_is_checked_is_named(string note) => Assert.Matches(note, setups.Output);

    [Fact]
    public void Blanks_and_empty_entries_in_TargetFrameworks_are_no_frameworks() =>
        Assert.Matches(@"\nSemicolon +1 +0\r?\n", setups.Output);

    [Fact]
    public void The_short_options_of_dotnet_set_properties() =>
        Assert.Contains("src/Semicolon/Window.cs", setups.Output);

    [Fact]
    public void The_path_of_a_kept_copy_ends_where_it_is_stored() =>
        Assert.Matches(@"3\. line 15: they are stored in '_outbox'\r?\n\r?\n", setups.Output);

    [Fact]
    public void The_name_in_a_size_is_explained() =>
        Assert.Matches("MT2008: .*'value' stands for the element", setups.Output);

    [Fact]
    public void Each_result_in_Sarif_leads_from_the_source_root_to_a_line_with_its_hash()
    {
        var results = JsonNode.Parse(File.ReadAllText(tool.PathOf("Setups/log.sarif")))!["runs"]![0]![
            "results"
        ]!.AsArray();

        Assert.NotEmpty(results);
        Assert.All(results, result =>
        {
            var place = result!["locations"]![0]!["physicalLocation"]!;
            var hashes = LineHashes.Of(File.ReadAllText(tool.PathOf($"Setups/{place["artifactLocation"]!["uri"]}")));
            Assert.Equal(
                hashes[(int)place["region"]!["startLine"]! - 1],
                (string?)result["partialFingerprints"]!["primaryLocationLineHash"]
            );
        });
    }

    [Theory]
    [InlineData("check Plain", 2, "Nothing was checked")]
    [InlineData("check Pooled --pools", 0, "Only pooled buffers were checked")]
    public async Task Without_annotations_it_shows_how_to_annotate_a_cache(string line, int exitCode, string note)
    {
        var folder = line.Split(' ')[1];
        tool.WriteProject(folder);
        tool.Write($"{folder}/Sender.cs", CheckedSetups.Sender);

        var output = await tool.MemTraceAsync(exitCode, line.Split(' '));

        Assert.Contains(note, output);
        Assert.Contains(" init'", output);
    }

    [Fact]
    public async Task Without_annotations_it_names_the_members_that_look_like_caches()
    {
        tool.WriteProject("Candidate");
        tool.Write("Candidate/Cache.cs", CacheSources.PageCache.Replace("PageCache", "TileCache"));

        Assert.Contains("TileCache.Get", await tool.MemTraceAsync(2, "check", "Candidate"));
    }

    [Fact]
    public async Task A_project_stands_for_those_that_it_references_unless_it_is_selected_by_name()
    {
        tool.WriteProject("Tiers/Core");
        tool.Write("Tiers/Core/Cache.cs", CacheSources.PageCache + CacheSources.Sender);
        tool.Write("Tiers/Core/MemTrace.Annotations.txt", "LendsMemory ; PageCache.Get");
        tool.WriteProject("Tiers/Web", items: """<ProjectReference Include="../Core/Core.csproj" />""");
        tool.Write("Tiers/Web/Home.cs", "class Home;");

        var whole = await tool.MemTraceAsync(1, "check", "Tiers/Web/Web.csproj");
        var alone = await tool.MemTraceAsync(0, "check", "Tiers/Web/Web.csproj", "--project", "Web", "--no-restore");

        Assert.Matches(@"(?m)^\.\./Core/Cache.cs\(\d+,\d+\): warning MT1010", whole);
        Assert.Contains("Checked 2 of 2 projects.", whole);
        Assert.Contains("Checked 1 of 1 project.", alone);
    }

    [Fact]
    public async Task The_documented_fix_command_guards_a_second_disposal()
    {
        tool.WriteProject("Fixed", "<MemTracePools>true</MemTracePools>", InstalledTool.Analyzers);
        tool.Write("Fixed/Window.cs", CheckedSources.Window);
        var command = File.ReadLines(Path.Combine(Repository.Folder, "docs", "reference", "configuration.md"))
            .First(line => line.StartsWith("dotnet format analyzers", StringComparison.Ordinal));
        Assert.Contains("warning MT2007", await tool.DotNetAsync(0, "build", "Fixed"));

        await tool.DotNetAsync(0, ["format", "analyzers", "Fixed", .. command.Split(' ')[3..]]);

        Assert.Contains("0 warnings", await tool.MemTraceAsync(0, "check", "Fixed", "--no-restore"));
    }
}
