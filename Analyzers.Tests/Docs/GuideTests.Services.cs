using System.Text.Json.Nodes;

namespace MemTrace.Analyzers.Tests.Docs;

/// <content>The server with one option, and no fix.</content>
public sealed partial class GuideTests
{
    private const string WatchedServices = """
        builder.Services.AddMemTrace(options =>
        {
            options.WatchesServices = true;
            options.LimitsWatchedBytes = true;
            options.TraceLimit = "64MiB";
        });
        var app = builder.Build();
        app.MapMemTrace("/debug/memory");
        app.MapGet("/trace", (MemTrace.MemoryTrace trace) =>
        {
            trace.Measure();
            return trace.TotalBytes;
        });
        app.MapGet("/live", () =>
        {
            GC.Collect();
            return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
        });
        """;

    private const string LimitedTiles = """
        var tiles = app.MapGroup("/tiles");
        var pressure = app.Services.GetRequiredService<MemTrace.MemoryPressure>();
        tiles.AddEndpointFilter(async (context, next) =>
            pressure.MustReject(512 * 1024) ? Results.StatusCode(503) : await next(context));
        """;

    [Fact]
    public async Task WatchedServices_PutTheHeapIntoTheTrace_AndReachTheLimit()
    {
        Folder = "WatchedServer";
        CopyExample();
        await RunAsync(0, Block("Set up the solution"));
        await RunAsync(0, "dotnet add Server package MemTrace.Hosting");
        Write(
            "Server/Program.cs",
            Read("Server/Program.cs")
                .Replace("var app = builder.Build();", WatchedServices)
                .Replace("""var tiles = app.MapGroup("/tiles");""", LimitedTiles)
        );
        await RunAsync(0, "dotnet build");

        await ServeAsync(SeeHoldersAndLimitAsync);
    }

    private static async Task SeeHoldersAndLimitAsync(TileClient client)
    {
        (string?, long)[] tilesByRow = [("Mirror._outbox", 100), ("History._seen", 68), ("TileCache._tiles", 32)];
        Assert.Equal([200], await client.CurlAsync("""curl "http://127.0.0.1/tiles/[1-100]" """));

        await UntilAsync(async () => (await ReadLargestAsync()).SequenceEqual(tilesByRow));

        // About 3 MB are outside the services, whatever the load. So the share is highest in a full server.
        Assert.InRange(await ReadShareAsync(), 0.93, 1);
        await UntilAsync(async () =>
            (await client.CurlAsync("""curl "http://127.0.0.1/tiles/[101-200]" """)).Contains(503)
            && await NumberAsync(client, "/trace") > 62 << 20
        );
        Assert.InRange(await ReadShareAsync(), 0.95, 1);

        async Task<double> ReadShareAsync()
        {
            var (trace, live) = (await NumberAsync(client, "/trace"), await NumberAsync(client, "/live"));
            TestContext.Current.TestOutputHelper!.WriteLine($"The trace has {trace} of {live} live bytes.");
            return (double)trace / live;
        }

        async Task<IEnumerable<(string?, long)>> ReadLargestAsync() =>
            (JsonNode.Parse(await client.GetAsync("/debug/memory/json"))!["recount"]?["holders"]!.AsArray() ?? [])
                .Take(tilesByRow.Length)
                .Select(row => ((string?)row!["name"], (long)row["bufferBytes"]! / TileBytes));
    }
}
