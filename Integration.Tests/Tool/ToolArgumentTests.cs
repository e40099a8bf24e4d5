using MemTrace.Tool.Commands;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Tests;

/// <summary>The command lines of <c>memtrace</c> that need no SDK.</summary>
public sealed class ToolArgumentTests : IDisposable
{
    private readonly UserFolder _folder = new();

    public ToolArgumentTests()
    {
        _folder.Write(
            "All.slnx",
            """<Solution><Project Path="A/A.csproj" /><Project Path="B/B.csproj" /></Solution>"""
        );
        _folder.Write("filters/B.slnf", """{ "solution": { "path": "..\\All.slnx", "projects": ["B\\B.csproj"] } }""");
        _folder.Write("Part.slnf", """{ "solution": { "path": "Gone.sln", "projects": [] } }""");
        _folder.Write("bad/Empty.slnf", "{}");
        _folder.Write("bad/Cut.slnx", "<Solution");
        _folder.Write("bad/Text.sln", "text");
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("", "Usage: memtrace")]
    [InlineData("check --pool", "Unrecognized command or argument '--pool'")]
    [InlineData("chekc", "following?\ncheck")]
    [InlineData("fix --wacth", "following?\n--watch")]
    [InlineData("fix ~ --dryrun", "following?\n--dry-run")]
    [InlineData("explain MT9999", "There is no rule MT9999. The rules: MT1001, MT1002,")]
    [InlineData("check --pool ~", "Unrecognized command or argument '--pool'")]
    [InlineData("test --pools ~", "Unrecognized command or argument '--pools'")]
    [InlineData("explain --stat ~ M", "Unrecognized command or argument '--stat'")]
    [InlineData("explain ~ --stat", "Unrecognized command or argument '--stat'")]
    [InlineData("explain", "Usage: memtrace explain [PATH] MEMBER [options]")]
    [InlineData("explain ~/All.slnx", "Usage: memtrace explain [PATH] MEMBER [options]")]
    [InlineData("check ~ --pool", "Usage: memtrace check [PATH] [options]")]
    [InlineData("check ~ --format xml", "--format: ")]
    [InlineData("check ~ --format xml", "'sarif'")]
    [InlineData("map ~ --format sarif", "'html'")]
    [InlineData("map ~ --output ~/bad", "It is a folder")]
    [InlineData("init ~ --project C", "has no project 'C'")]
    [InlineData("init ~ --source ~", "--source needs --install")]
    [InlineData("init ~ --install --source ~/All.slnx", "is not a folder")]
    [InlineData("init ~ --install --source ~", "has no MemTrace.")]
    [InlineData("init ~ --install", "Nothing was changed, because a project does not restore or load")]
    [InlineData("check ~ --fail-on all", "'never'")]
    [InlineData("check ~ --property Release", "needs NAME=VALUE")]
    [InlineData("check ~ -p:Release", "needs NAME=VALUE")]
    [InlineData("check ~ --source-root ~/All.slnx", "--source-root needs a folder")]
    [InlineData("check ~ --project C", "has no project 'C'. Its projects: A, B.")]
    [InlineData("check ~ --output ~/bad", "Cannot write")]
    [InlineData("check ~ --output ~/bad", "It is a folder")]
    [InlineData("check ~ --annotations ~/bad", "It is a folder")]
    [InlineData("check ~/Part.slnf", "Gone.sln', which does not exist")]
    [InlineData("check ~/bad/Empty.slnf", "Cannot read")]
    [InlineData("check ~/bad/Cut.slnx", "Cannot read")]
    [InlineData("check ~/bad/Text.sln", "Cannot read")]
    [InlineData("test ~/Missing.sln -- --filter A", "Missing.sln' does not exist")]
    [InlineData("explain ~/Missing.cs M", "Cannot read")]
    public async Task Bad_input_gives_its_cause_and_the_exit_code_2(string line, string message) =>
        Assert.Contains(message, await RunAsync(line, 2));

    [Fact]
    public async Task A_missing_project_is_listed()
    {
        using var output = new StringWriter();
        var exitCode = await Tool.Program.RunAsync(
            ["check", _folder.Path, "--project", "a"],
            new(output, TextWriter.Null)
        );

        Assert.Equal(2, exitCode);
        Assert.Matches("A .* not checked: there is no project file\r?\nTotal", output.ToString());
    }

    [Theory]
    [InlineData("map")]
    [InlineData("init")]
    public async Task A_missing_project_makes_a_result_incomplete(string command)
    {
        using var output = new StringWriter();

        Assert.Equal(2, await Tool.Program.RunAsync([command, _folder.Path], new(output, TextWriter.Null)));
        Assert.Contains("may lack parts of B: there is no project file", output.ToString());
    }

    [Fact]
    public async Task A_filter_names_projects_from_the_folder_of_its_solution()
    {
        var file = await SolutionFile.ReadAsync(Path.Combine(_folder.Path, "filters"));
        Assert.Equal([Path.Combine(_folder.Path, "B", "B.csproj")], file.Projects);
    }

    [Fact]
    public async Task Explain_prints_the_cost_only_on_request()
    {
        _folder.Write("Reader.cs", CheckedSources.Reader);

        Assert.Matches(
            @"Cost in Reader.cs(?s:.*)\n +[1-9]\d* +[1-9]\d* +0  \S*Faulty\n",
            await RunAsync("explain ~/Reader.cs Faulty --pools --stats", 0)
        );
        Assert.DoesNotContain("Cost in", await RunAsync("explain ~/Reader.cs Faulty --pools", 0));
    }

    [Theory]
    [InlineData("explain Sender._outbox", "explain . Sender._outbox")]
    [InlineData("explain --annotations A.txt Send --brief", "explain . --annotations A.txt Send --brief")]
    [InlineData("explain Shop Send", "explain Shop Send")]
    [InlineData("check Shop", "check Shop")]
    public void Explain_uses_the_current_folder_without_a_path(string line, string completed) =>
        Assert.Equal(
            completed.Split(' '),
            new ExplainMemberCommand(new(TextWriter.Null, TextWriter.Null)).WithDefaultPath(line.Split(' '))
        );

    private Task<string> RunAsync(string line, int exitCode) =>
        ToolRun.OutputAsync(
            [.. line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => word.Replace("~", _folder.Path))],
            exitCode
        );
}
