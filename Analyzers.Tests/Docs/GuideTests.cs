using System.Diagnostics;
using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Tools;

namespace MemTrace.Analyzers.Tests.Docs;

/// <summary>Follows the guide with the packed packages. Its commands, edits and expected output come from its own text.</summary>
[Collection(nameof(InstalledTool))]
public sealed partial class GuideTests(InstalledTool tool)
{
    private const string Guide = "docs/guide.md";
    private const string Installing = "1. Install";
    private const string Accepting = "Accept today's warnings";
    private const string Counting = "Count the new holder";

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    private string Folder { get; set; } = "TileServer";

    private static string Gate => Block("Run the gate").Trim();

    [Fact]
    public void ReadmeAndWorkflow_HaveTheGuidesCommands()
    {
        var readme = CodeBlock.Under("README.md", "Check your solution");
        string[] steps = ["Set up the solution", Accepting, "Run the gate"];

        // ReadmeInstall runs this block.
        Assert.Equal(Block(Installing), readme[0]);
        Assert.Equal(
            steps.Select(step => Block(step).Trim()),
            readme[1].Trim().Split('\n').Select(line => line.Split('#')[0].Trim())
        );
        Assert.Contains($"- run: {Gate}\n", Block("Run the gate in CI"));
    }

    [Fact]
    public async Task Guide_LeadsToAFailingGateAndAVisibleTotal()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");
        CopyExample();
        Write("Server/Program.cs", Read("Server/Program.cs").Replace("app.Run();", Probes));
        await SetUpGateAsync();
        await ServeAsync(MeasureAsync);
        await FixWhatIsLargeAsync();
        await AddPageAsync();
        await RunAsync(0, Gate);
        await ServeAsync(SeeTotalAndLimitAsync);
    }

    /// <summary>The copy has no baseline, so <c>History</c> has its warning.</summary>
    [Fact]
    public async Task OtherAnswers_WatchOneHolder_AndAcceptAnother()
    {
        Folder = "AnsweredServer";
        CopyExample();
        await RunAsync(0, Block("Set up the solution"));
        Write("Server/Overview.cs", Block("Accept it"));

        var output = await RunAsync(0, Block("Watch it").Trim() + " --no-restore");

        Assert.Contains("2 warnings before, 0 left.", output);
        Assert.Contains(".Watch(this, static self => self._seen)", Read("Server/History.cs"));
        Assert.Equal(Block("Accept it"), Read("Server/Overview.cs"));
    }

    private void CopyExample()
    {
        var example = Path.Combine(Repository.Folder, Block(Installing, 1).Split(' ')[2]);
        foreach (var file in Directory.GetFiles(example, "*", SearchOption.AllDirectories))
        {
            var path = Path.GetRelativePath(example, file);
            if (!path.Split(Path.DirectorySeparatorChar).Any(folder => folder is "bin" or "obj"))
                Write(path, File.ReadAllText(file));
        }
    }

    private async Task SetUpGateAsync()
    {
        var advice = await RunAsync(0, Block("Set up the solution"));
        Assert.Matches($"(?s)memtrace map.*--write-baseline.*{Gate}.*memtrace measure", advice);
        Assert.Contains(Block("Name the cache"), Read("Tiles/MemTrace.Annotations.txt"));

        await RunAndCompareAsync("Map the holders");
        await RunAndCompareAsync(Accepting);

        // The planted queue is the only error, so the baseline accepts the old holders.
        Write("Server/Prefetcher.cs", Block("Run the gate", 1));
        var errors = (await RunAsync(1, Gate))
            .Split('\n')
            .Where(line => line.Contains(": error ", StringComparison.Ordinal));
        Assert.Contains(Block("Run the gate", 2).Trim(), Assert.Single(errors.Distinct()));

        await RunAndCompareAsync(Counting);
        Assert.All(Hunks(Counting), hunk => Assert.Contains(hunk.After, Read("Server/Prefetcher.cs")));
        await RunAsync(0, Gate);
    }

    private async Task AddPageAsync()
    {
        await RunAsync(0, Block("Add the page and a limit"));
        Patch("Server/Program.cs", "Add the page and a limit");
    }

    private static async Task SeeTotalAndLimitAsync(TileClient client)
    {
        Assert.Equal([200], await client.CurlAsync(Block("Open the page", 1)));
        var guide = File.ReadAllText(Path.Combine(Repository.Folder, Guide));
        await UntilAsync(async () =>
            await client.MebibytesByNodeAsync() is { Count: 3 } nodes
            && nodes.All(node => guide.Contains($"| `{node.Key}` | {node.Value} |", StringComparison.Ordinal))
        );
        await CompareTraceWithHeapAsync(client);

        await UntilAsync(async () => (await client.CurlAsync(Block("Reach the limit"))).Contains(503));

        Assert.Equal([200], await client.CurlAsync(Block("Reach the limit", 1)));
        await UntilAsync(async () => (await client.MebibytesByNodeAsync())["History._seen"] == 0);
    }

    /// <summary>The server reads its gauges and watched fields on a timer.</summary>
    private static async Task UntilAsync(Func<Task<bool>> condition)
    {
        using var deadline = new CancellationTokenSource(s_patience);
        while (!await condition())
            await Task.Delay(500, deadline.Token);
    }

    /// <summary>Starts what the gate has built, on a free port.</summary>
    private async Task ServeAsync(Func<TileClient, Task> use)
    {
        var command = Block("Open the page").Replace(":5080", ":0").Replace(" -- ", " --no-build -- ");
        TaskCompletionSource<Uri> address = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Process? server = null;
        var run = tool.RunAsync(
            Folder,
            Arguments(command),
            started => server = started,
            line =>
            {
                if (line.Split("Now listening on: ") is [_, var url])
                    address.TrySetResult(new(url));
            }
        );
        try
        {
            if (await Task.WhenAny(address.Task, run).WaitAsync(s_patience) == run)
                Assert.Fail((await run).Output);
            using var client = new TileClient(await address.Task);
            await use(client);
        }
        finally
        {
            if (!run.IsCompleted)
                server!.Kill(entireProcessTree: true);
            await run;
        }
    }

    /// <summary>Progress goes to another stream, so its lines can come between those that the guide quotes.</summary>
    private async Task RunAndCompareAsync(string heading, int command = 0)
    {
        var quoted = Block(heading, command + 1).TrimEnd().Split('\n');
        var output = await RunAsync(0, Block(heading, command).Trim() + " --no-restore");
        Assert.Equal(quoted, output.Split(Environment.NewLine).Intersect(quoted));
    }

    private async Task<string> RunAsync(int exitCode, string command) =>
        (await tool.RunAsync(Folder, Arguments(command))).EndedWith(exitCode).Output;

    /// <summary>The fixture has a local tool, so <c>dotnet</c> runs <c>memtrace</c> too.</summary>
    private string[] Arguments(string command) =>
        [
            .. command
                .Trim()
                .Split(' ')
                .SkipWhile(word => word == "dotnet")
                .Select(word => word == "\"$HOME/memtrace-feed\"" ? tool.Feed.Folder : word),
        ];

    private void Patch(string path, string heading)
    {
        foreach (var (before, after) in Hunks(heading))
        {
            Assert.Contains(before, Read(path));
            Write(path, Read(path).Replace(before, after));
        }
    }

    /// <summary>The guide's diffs only add lines. An empty line separates two places.</summary>
    private static IEnumerable<(string Before, string After)> Hunks(string heading) =>
        from hunk in CodeBlock.Under(Guide, heading)[^1].TrimEnd().Split("\n\n")
        let lines = hunk.Split('\n')
        select (Code(lines.Where(line => line[0] != '+')), Code(lines));

    private static string Code(IEnumerable<string> diff) => string.Join('\n', diff.Select(line => line[1..]));

    private static string Block(string heading, int index = 0) => CodeBlock.Under(Guide, heading)[index];

    private string Read(string path) => File.ReadAllText(tool.PathOf($"{Folder}/{path}"));

    private void Write(string path, string content) => tool.Write($"{Folder}/{path}", content);
}
