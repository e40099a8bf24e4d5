using System.Text.Json.Nodes;

namespace MemTrace.Packages.Tests.Guide;

/// <content>Measures the guide's server, and watches what is large.</content>
public sealed partial class GuideTests
{
    private const long TileBytes = 256 * 256 * 4;

    private static readonly string[] s_measuredFiles = ["Server/Mirror.cs", "Server/History.cs", "Tiles/TileCache.cs"];

    [Fact, ReleaseTest]
    public async Task MeasuredFields_AreWatched_AndLeaveTheBaseline()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");
        await StartWithAsync("MeasuredServer");
        await RunAsync(0, Block(Accepting).Trim() + " --no-restore");
        await RunAsync(0, Gate);
        await ServeAsync(MeasureAsync);

        await RunAsync(0, "memtrace fix --measured heap.json --no-restore");

        Assert.Equal(
            [
                """MemoryTrace.Default.Child("Mirror._outbox").Watch(this, static self => self._outbox);""",
                """MemoryTrace.Default.Child("History._seen").Watch(this, static self => self._seen);""",
                """MemoryTrace.Default.Child("TileCache._tiles").Gauge(this, static self => Interlocked.Read(ref self._bytes));""",
                """MemoryTrace.Default.Child("TileCache._tiles").Watch(this, static self => self._tiles, WatchKind.CountedCache);""",
            ],
            s_measuredFiles
                .SelectMany(file => Read(file).Split('\n', StringSplitOptions.TrimEntries))
                .Where(line => line.StartsWith("MemoryTrace.", StringComparison.Ordinal))
        );
        Assert.Contains("0 added, 2 dropped.", await RunAsync(0, Block(Accepting).Trim() + " --no-restore"));
        await RunAsync(0, Gate);
        await ServeAsync(async client =>
        {
            Assert.Equal([200], await client.CurlAsync(Block(Seeing, 2)));
            Assert.InRange(await ReadShareOfHeapAsync(client), 0.85, 1.15);

            Assert.InRange(await ReadHistoryAsync(client), 68 * TileBytes, 69 * TileBytes);
            await client.DeleteAsync("/history/guest");
            Assert.InRange(await ReadHistoryAsync(client), 0, 1000);
        });
    }

    /// <summary>An empty dictionary still has its arrays.</summary>
    private static Task<long> ReadHistoryAsync(TileClient client) => NumberAsync(client, "/trace/History._seen");

    private async Task MeasureAsync(TileClient client)
    {
        Assert.Equal([200], await client.CurlAsync(Block(Seeing, 2)));
        var command = $"memtrace measure --process-id {await NumberAsync(client, "/id")} --output heap.json";
        var live = await NumberAsync(client, "/live");
        var output = await RunAsync(0, command + " --no-restore");

        var rows = JsonNode.Parse(Read("heap.json"))!["rows"]!.AsArray();
        var total = rows.Sum(row => (long)row!["bytes"]!);
        TestContext.Current.TestOutputHelper!.WriteLine($"{output}The rows have {total} of {live} live bytes.");
        Assert.InRange(total, live * 0.97, live * 1.03);
        Assert.Matches(@"TileCache\._tiles \(counter: 8\.\d\)  Tiles/TileCache\.cs\(8,44\)", output);
        foreach (
            var (holder, tiles) in new[]
            {
                ("Server.Mirror._outbox", 100),
                ("Server.History._seen", 68),
                ("Tiles.TileCache._tiles", 32),
            }
        )
        {
            var row = Assert.Single(rows, one => (string)one!["holders"]![0]! == holder)!;
            Assert.InRange((long)row["bytes"]!, tiles * TileBytes * 0.95, tiles * TileBytes * 1.05);
        }

        // Without the source, only the container shows that 'Mirror' is no part of the class that it is injected into.
        Write("elsewhere/heap.json", "");
        var withoutSource = await tool.RunAsync($"{Folder}/elsewhere", Arguments(command));
        Assert.Contains("Mirror._outbox", withoutSource.EndedWith(0).Output);
        Assert.Contains("\"Server.Mirror._outbox\"", Read("elsewhere/heap.json"));

        Assert.Empty(Directory.GetFiles(tool.PathOf("tmp"), "*.dmp", SearchOption.AllDirectories));
    }
}
