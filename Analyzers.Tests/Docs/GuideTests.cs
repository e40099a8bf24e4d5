using System.Diagnostics;
using System.Globalization;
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

    /// <summary>The collector's own figure is the truth, and only the server can ask for it.</summary>
    private const string Probes = """
        var probes = app.MapGroup("").DisableRateLimiting();
        probes.MapGet("/id", () => Environment.ProcessId);
        probes.MapGet("/live", () =>
        {
            // Garbage that waits for a finalizer is promoted too.
            GC.Collect();
            GC.WaitForPendingFinalizers();
            GC.Collect();
            return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
        });
        probes.MapGet("/trace", () =>
        {
            var root = app.Services.GetService<MemTrace.MemoryTrace>() ?? MemTrace.MemoryTrace.Default;
            root.Measure();
            return root.TotalBytes;
        });
        probes.MapGet("/trace/{node}", (string node) =>
        {
            MemTrace.MemoryTrace.Default.Measure();
            return MemTrace.MemoryTrace.Default.Child(node).TotalBytes;
        });
        app.Run();
        """;

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    private string Folder { get; set; } = "";

    private static string Gate => Block("Run the gate", 1).Trim();

    [Fact]
    public void ReadmeAndWorkflow_HaveTheGuidesCommands()
    {
        string[] steps = [Block("Set up the solution").Trim(), Block(Accepting).Trim(), Gate];

        // ReadmeInstall runs this block.
        Assert.Equal(Block(Installing), Readme("Three answers"));
        Assert.Equal(
            steps,
            Readme("The gate fails the build").Trim().Split('\n').Select(line => line.Split('#')[0].Trim())
        );
        Assert.Contains($"- run: {Gate}\n", Block("Run the gate in CI"));
    }

    [Fact]
    public void Readme_HasTheGuidesRecount()
    {
        Assert.Contains(Readme("A recount fails the test"), Block(Recounting, 1));
        Assert.Equal(Block(Recounting, 3), Readme("A recount fails the test", 1));
    }

    [Fact]
    public async Task Guide_LeadsToAFailingGate_AFailingRecount_AndATotalWithALimit()
    {
        var advice = await StartWithAsync("TileServer");
        Assert.Matches($"(?s)--write-baseline.*{Gate}.*Recount.*WatchesServices", advice);

        await FailAndPassGateAsync();
        await FailAndPassRecountAsync();
        await AddPageAsync();
        await RunAsync(0, Gate);
        await ServeAsync(SeeTotalAsync);

        Patch("Server/Program.cs", Block(Limiting));
        await RunAsync(0, Gate);
        await ServeAsync(ReachLimitAsync);

        await RecountMemoryCacheAsync();
    }

    /// <summary>The copy has no baseline, so <c>History</c> has its warning.</summary>
    [Fact]
    public async Task OtherAnswers_WatchOneHolder_AndAcceptAnother()
    {
        await StartWithAsync("AnsweredServer");
        Write("Server/Overview.cs", Block("Accept it"));

        var output = await RunAsync(0, Block("Watch it").Trim() + " --no-restore");

        Assert.Contains("2 warnings before, 0 left.", output);
        Assert.Contains(".Watch(this, static self => self._seen)", Read("Server/History.cs"));
        Assert.Equal(Block("Accept it"), Read("Server/Overview.cs"));
    }

    /// <summary>Copies the example, and sets it up. Returns the output of <c>init</c>.</summary>
    private Task<string> StartWithAsync(string folder)
    {
        Folder = folder;
        var example = Path.Combine(Repository.Folder, Block(Installing, 1).Split(' ')[2]);
        foreach (var file in Directory.GetFiles(example, "*", SearchOption.AllDirectories))
        {
            var path = Path.GetRelativePath(example, file);
            if (!path.Split(Path.DirectorySeparatorChar).Any(folder => folder is "bin" or "obj"))
                Write(path, File.ReadAllText(file));
        }

        Write("Server/Program.cs", Read("Server/Program.cs").Replace("app.Run();", Probes));
        return RunAsync(0, Block("Set up the solution"));
    }

    private async Task FailAndPassGateAsync()
    {
        Assert.Contains(Block("Name the cache"), Read("Tiles/MemTrace.Annotations.txt"));

        Assert.Contains("uncounted  History._seen", await RunAsync(0, "memtrace map --no-restore"));
        await RunAndCompareAsync(Accepting);

        // The planted queue is the only error, so the baseline accepts the old holders.
        Write("Server/Prefetcher.cs", Block("Run the gate"));
        var errors = (await RunAsync(1, Gate))
            .Split('\n')
            .Where(line => line.Contains(": error ", StringComparison.Ordinal));
        Assert.Contains(Block("Run the gate", 2).Trim(), Assert.Single(errors.Distinct()));

        await RunAndCompareAsync(Counting);
        Assert.All(Diff.Hunks(Block(Counting, 2)), hunk => Assert.Contains(hunk.After, Read("Server/Prefetcher.cs")));
        await RunAsync(0, Gate);
    }

    private static async Task<double> ReadShareOfHeapAsync(TileClient client)
    {
        var (trace, live) = (await NumberAsync(client, "/trace"), await NumberAsync(client, "/live"));
        TestContext.Current.TestOutputHelper!.WriteLine($"The trace has {trace} of {live} live bytes.");
        return (double)trace / live;
    }

    private static async Task<long> NumberAsync(TileClient client, string path) =>
        long.Parse(await client.GetAsync(path), CultureInfo.InvariantCulture);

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
    private async Task RunAndCompareAsync(string heading)
    {
        var quoted = Block(heading, 1).TrimEnd().Split('\n');
        var output = await RunAsync(0, Block(heading).Trim() + " --no-restore");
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
                .Select(word => word == "\"$HOME/memtrace-feed\"" ? tool.Feed.Folder : word.Trim('"')),
        ];

    private void Patch(string path, string diff) => Write(path, Diff.Apply(diff, Read(path)));

    private static string Block(string heading, int index = 0) => CodeBlock.Under(Guide, heading)[index];

    private static string Readme(string heading, int index = 0) => CodeBlock.Under("README.md", heading)[index];

    private string Read(string path) => File.ReadAllText(tool.PathOf($"{Folder}/{path}"));

    private void Write(string path, string content) => tool.Write($"{Folder}/{path}", content);
}
