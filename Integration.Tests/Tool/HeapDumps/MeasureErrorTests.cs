using System.Diagnostics;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>Each of these ends before a solution loads, with one line and the exit code 2.</summary>
public sealed class MeasureErrorTests : IDisposable
{
    private readonly UserFolder _folder = new();

    public MeasureErrorTests()
    {
        _folder.Write("All.slnx", "<Solution />");
        _folder.Write("text.dmp", new string('x', 1000));
        _folder.Write("heap.gcdump", "\u0014\0\0\0!FastSerialization.1");
        _folder.Write("empty.dmp", "");
        _folder.Write("cut.dmp", "\u007FELF\u0002\u0001");
        _folder.Write("foreign.json", """{ "name": "package" }""");
        _folder.Write("cut.json", """{ "version": 1, "liveBytes": 1, "rows": [{ "hol""");
        _folder.Write("good.json", """{ "version": 1, "liveBytes": 1, "rows": [] }""");
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("measure ~", "exactly one of --process-id, --name and --dump")]
    [InlineData("measure ~ --name A --dump B", "exactly one of")]
    [InlineData("measure ~ --process-id 2147483647", "No process has the id 2147483647.")]
    [InlineData("measure ~ --process-id 0", "No process has the id 0.")]
    [InlineData("measure ~ --name no-such-program", "No process has the name 'no-such-program'.")]
    [InlineData("measure ~/Missing.sln --name no-such-program", "Missing.sln' does not exist")]
    [InlineData("measure ~ --dump ~/missing.dmp", "Cannot read")]
    [InlineData("measure ~ --dump ~", "It is a folder")]
    [InlineData("measure ~ --dump ~/text.dmp", "is no memory dump")]
    [InlineData("measure ~ --dump ~/heap.gcdump", "Take a dump with 'dotnet-dump collect --type Heap'")]
    [InlineData("measure ~ --dump ~/empty.dmp", "is no memory dump")]
    [InlineData("measure ~ --dump ~/cut.dmp", "is cut off")]
    [InlineData("measure ~ --dump ~/text.dmp --output ~/./text.dmp", "--output names the dump")]
    [InlineData("measure ~ --name no-such-program --since ~/missing.json", "Cannot read")]
    [InlineData("measure ~ --name no-such-program --since ~/foreign.json", "foreign.json' is no report")]
    [InlineData("measure ~ --name no-such-program --since ~/text.dmp", "text.dmp' is no report")]
    [InlineData("measure ~ --name no-such-program --since ~/cut.json", "reached end of data")]
    [InlineData("fix ~ --measured ~/missing.json", "Cannot read")]
    [InlineData("fix ~ --measured ~/good.json --measured ~/text.dmp", "text.dmp' is no report")]
    [InlineData("fix ~ --measured ~/good.json --watch", "Choose one")]
    public async Task BadArgument_GivesItsCause(string line, string cause) =>
        Assert.Contains(cause, await ErrorOfAsync(line));

    [Theory]
    [InlineData("""{ "version": 2, "rows": 5 }""", "has version 2")]
    [InlineData("""{ "liveBytes": 1, "rows": [] }""", "'version'")]
    [InlineData("""{ "version": 1, "liveBytes": 0, "rows": [] }""", "a positive 'liveBytes'")]
    [InlineData("""{ "version": 1, "liveBytes": 1, "rows": [null] }""", "rows with 'holders'")]
    [InlineData(
        """{ "version": 1, "liveBytes": 1, "rows": [{ "holders": [null], "bytes": 1 }] }""",
        "rows with 'holders'"
    )]
    [InlineData("null", "is no report")]
    public async Task BadReport_GivesItsCause(string json, string cause)
    {
        _folder.Write("report.json", json);

        Assert.Contains(cause, await ErrorOfAsync("fix ~ --measured ~/report.json"));
    }

    [Theory]
    [InlineData("abc")]
    [InlineData("99999999999")]
    public async Task ProcessIdThatIsNoNumber_GetsPlainWords(string id) =>
        Assert.EndsWith(
            $"\n--process-id: '{id}' is no process id. Give its number, or use --name.\n",
            await ToolRun.OutputAsync(["measure", "--process-id", id], exitCode: 2)
        );

    [Fact]
    public async Task ProcessWithoutDotNet_IsRefused()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "It starts 'cat'.");
        using var cat = Process.Start(new ProcessStartInfo("cat") { RedirectStandardInput = true })!;

        var error = await ErrorOfAsync($"measure ~ --process-id {cat.Id}");
        cat.StandardInput.Close();

        Assert.Contains("is no .NET program", error);
    }

    [Fact]
    public async Task ProcessWithoutDiagnostics_AndAnAmbiguousName_AreRefused()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux shows the assembly that 'dotnet' runs.");
        using var program = new TestProgram(TestProgram.Idle);

        var (first, _) = await program.StartAsync(("DOTNET_EnableDiagnostics", "0"));
        Assert.Contains(
            $"Process {first.Id} has diagnostics off",
            await ErrorOfAsync($"measure ~ --name {program.Name}")
        );

        var (second, _) = await program.StartAsync();
        Assert.EndsWith(
            $"--process-id: {Math.Min(first.Id, second.Id)}, {Math.Max(first.Id, second.Id)}.",
            await ErrorOfAsync($"measure ~ --name {program.Name}")
        );
    }

    [Fact, LongTest]
    public async Task TemporaryFolderOfTheTool_GetsTheDump_WhicheverTheProgramHas()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");
        using var program = new TestProgram(TestProgram.Idle);
        var (process, _) = await program.StartAsync();
        var missing = Path.Combine(_folder.Path, "missing");

        var result = await _folder.RunAsync(
            ".",
            new() { ["TMPDIR"] = missing },
            [typeof(Tool.Program).Assembly.Location, "measure", "--process-id", $"{process.Id}"]
        );

        Assert.StartsWith($"Cannot write a dump to '{missing}/'.", result.EndedWith(2).Output);
    }

    private async Task<string> ErrorOfAsync(string line)
    {
        var text = await ToolRun.OutputAsync(
            [.. line.Split(' ').Select(word => word.Replace("~", _folder.Path, StringComparison.Ordinal))],
            exitCode: 2
        );
        return Assert.Single(text.TrimEnd().Split('\n'));
    }
}
