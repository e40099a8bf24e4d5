using System.Globalization;
using System.Text.Json.Nodes;

namespace MemTrace.Analyzers.Tests.Docs;

/// <content>Measures the server, and watches what is large.</content>
public sealed partial class GuideTests
{
    private const string Measuring = "3. Measure the heap";
    private const string Fixing = "4. Fix what is large";
    private const long TileBytes = 256 * 256 * 4;

    /// <summary>The collector's own figure is the truth, and only the server can ask for it.</summary>
    private const string Probes = """
        app.MapGet("/id", () => Environment.ProcessId);
        app.MapGet("/live", () => GC.GetTotalMemory(forceFullCollection: true));
        app.MapGet("/trace", () =>
        {
            MemTrace.MemoryTrace.Default.Measure();
            return MemTrace.MemoryTrace.Default.TotalBytes;
        });
        app.Run();
        """;

    private async Task MeasureAsync(TileClient client)
    {
        Assert.Equal([200], await client.CurlAsync(Block(Measuring, 1)));

        // Another process on this machine may have the server's name.
        var command = Block(Measuring, 1)
            .Split('\n')[1]
            .Replace("--name Server", $"--process-id {await NumberAsync(client, "/id")}");
        var live = await NumberAsync(client, "/live");
        var output = await RunAsync(0, command + " --no-restore");

        var rows = JsonNode.Parse(Read("heap.json"))!["rows"]!.AsArray();
        var total = rows.Sum(row => (long)row!["bytes"]!);
        TestContext.Current.TestOutputHelper!.WriteLine($"{output}The rows have {total} of {live} live bytes.");
        Assert.InRange(total, live * 0.97, live * 1.03);
        Assert.All(Block(Measuring, 2).TrimEnd().Split('\n'), line => Assert.Contains(line, output));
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

        Assert.Empty(Directory.GetFiles(tool.PathOf("tmp"), "*.dmp", SearchOption.AllDirectories));
    }

    private async Task FixWhatIsLargeAsync()
    {
        string[] files = ["Server/Mirror.cs", "Server/History.cs", "Tiles/TileCache.cs"];

        await RunAsync(0, Block(Fixing).Trim() + " --no-restore");

        Assert.Equal(
            Block(Fixing, 1).TrimEnd().Split('\n'),
            files
                .SelectMany(file => Read(file).Split('\n', StringSplitOptions.TrimEntries))
                .Where(line => line.StartsWith("MemoryTrace.", StringComparison.Ordinal))
        );
        await RunAndCompareAsync(Fixing, command: 2);
    }

    private static async Task CompareTraceWithHeapAsync(TileClient client)
    {
        var (live, trace) = (await NumberAsync(client, "/live"), await NumberAsync(client, "/trace"));
        TestContext.Current.TestOutputHelper!.WriteLine($"The trace has {trace} of {live} live bytes.");
        Assert.InRange(trace, live * 0.85, live * 1.15);
    }

    private static async Task<long> NumberAsync(TileClient client, string path) =>
        long.Parse(await client.GetAsync(path), CultureInfo.InvariantCulture);
}
