using System.Text.Json.Nodes;
using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class ServiceWatchTests : HostTest
{
    private const int Size = 1 << 22;

    public ServiceWatchTests() => Builder.Services.AddSingleton<Outbox>();

    private Outbox Outbox => App.Services.GetRequiredService<Outbox>();

    [Fact]
    public void ReadingThatGivesUp_ShowsTheEarlierRows_AsIncomplete()
    {
        var trace = new MemoryTrace("holders");
        var earlier = new HolderReading(trace.Recount(new byte[Size]), Failure: null, IsInTotal: false);
        using (trace.WatchAll(earlier))
            trace.Measure();
        HolderReading withoutRows = earlier with { Recount = trace.LastRecount! };

        HolderReading shown = (withoutRows with { Failure = "No room." }).OrRowsOf(earlier);

        Assert.Equal((earlier.Recount, "No room.", true), (shown.Recount, shown.Failure, shown.IsIncomplete));
        Assert.Same(withoutRows, withoutRows.OrRowsOf(earlier));
    }

    [Fact, LongTest, OwnProcess]
    public async Task WithoutTheOption_HoldersAreReadOnlyForThePage_AndAreInNoTotal()
    {
        await StartAsync("TraceLimit=1MiB");
        Outbox.Add(Size);
        Root.Measure();
        App.Services.GetRequiredService<MemoryHistory>().Record();
        Assert.Null(App.Services.GetRequiredService<HolderReader>().Recent);

        JsonNode recount = (await ReportAsync())["recount"]!;

        Assert.False((bool)recount["isIncomplete"]!);
        Assert.Equal(
            ("Outbox._unsent", false),
            ((string?)recount["holders"]![0]!["name"], (bool)recount["isInTotal"]!)
        );
        Assert.Equal((0, null), (Root.TotalBytes, Root.LastRecount));
        Assert.True(Root.TryAdd(1000));
    }

    [Fact]
    public async Task Option_NamesTheFieldOfASingleton_AndCreatesNoService()
    {
        int created = 0;
        Builder.Services.AddSingleton(_ => new Version(1, created++));
        await StartAsync("WatchesServices=true");
        Outbox.Add(Size);

        await UntilAsync(() => Root.TotalBytes > Size);

        MemoryRecount recount = Root.LastRecount!;
        Assert.Equal(("Outbox._unsent", Size), (recount.Holders[0].Name, recount.Holders[0].BufferBytes));
        Assert.Equal((false, 0), (recount.IsIncomplete, created));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WatchedServices_ReachALimit_UnlessThatIsTurnedOff(bool limits)
    {
        await StartAsync(
            $"WatchesServices=true TraceLimit=4MiB RequestsCollections=false {(limits ? "" : "LimitsWatchedBytes=false")}"
        );
        Outbox.Add(Size);
        Root.Measure();
        MemoryPressure pressure = App.Services.GetRequiredService<MemoryPressure>();

        await UntilAsync(() => pressure.Check() == (limits ? MemoryPressureLevel.High : MemoryPressureLevel.Normal));

        Assert.Equal(limits, pressure.MustReject(1000));
    }

    [Fact]
    public async Task DisposedHost_EndsItsWatch()
    {
        await StartAsync("WatchesServices=true");
        MemoryTrace root = Root;
        root.Measure();
        Assert.NotEqual(0, root.TotalBytes);

        await App.DisposeAsync();

        Assert.Equal((0, 0), (root.TotalBytes, root.LastRecount!.RootCount));
    }

    [Fact]
    public async Task WhatOnlyTheFrameworkKeeps_IsNoBuffer()
    {
        Builder.Configuration["Certificate"] = new string('x', Size);
        Builder.Services.AddSingleton<Configured>();
        await StartAsync();
        await ReportAsync();
        Configured service = App.Services.GetRequiredService<Configured>();

        Assert.All([Root.Recount(App.Services), Root.Recount(service)], recount =>
        {
            Assert.InRange(recount.HeldBytes, 2 * Size, 4 * Size);
            recount.ThrowIfUncounted();
        });
    }

    [Fact]
    public async Task CollectionInTheContainer_GoesToTheFieldThatHasIt_AndItsCacheDoesNot()
    {
        Builder.Services.AddSingleton(Channel.CreateUnbounded<byte[]>()).AddMemoryCache().AddSingleton<Relay>();
        await StartAsync();
        Relay relay = App.Services.GetRequiredService<Relay>();
        relay.Queue.Writer.TryWrite(new byte[2 * Size]);
        relay.Cache.Set(1, new byte[Size]);

        Assert.Equal(
            [("Relay.Queue", 2 * Size), ("MemoryCache", Size)],
            Root.Recount(App.Services).Holders.Take(2).Select(holder => (holder.Name, holder.BufferBytes))
        );
    }

    /// <summary>This project is not optimized by default, so the state machine is a class.</summary>
    [Fact]
    public async Task MethodThatWaitsForTheHostToStop_IsNamed()
    {
        await StartAsync();
        _ = Outbox.HoldAsync(new byte[Size], App.Lifetime.ApplicationStopping);

        RecountedHolder first = Root.Recount(App.Services).Holders[0];

        Assert.Equal(("await in Outbox.HoldAsync", Size), (first.Name, first.BufferBytes));
    }

    [Fact, LongTest, OwnProcess]
    public async Task Report_HasTheHolders_TheirGrowth_AndWhatIsOutside()
    {
        DateTimeOffset startedAt = DateTimeOffset.UtcNow;
        await StartAsync("WatchesServices=true SampleInterval=01:00:00");
        byte[] outside = new byte[8 * Size];
        Outbox.Add(Size);
        Root.Measure();
        App.Services.GetRequiredService<MemoryHistory>().Record();
        Outbox.Add(2 * Size);
        GC.Collect();
        Root.Measure();

        JsonNode recount = (await ReportAsync())["recount"]!;

        JsonNode first = recount["holders"]![0]!;
        Assert.Equal(("Outbox._unsent", 2 * Size + 24), ((string?)first["name"], (long)first["growthBytes"]!));
        Assert.Equal(("Byte[]", 2), ((string?)first["types"]![0]!["name"], (int)first["types"]![0]!["count"]!));
        Assert.Equal(1, (int)recount["roots"]!);
        Assert.Equal(0, (int)recount["skippedObjects"]!);
        Assert.InRange((double)recount["ageSeconds"]!, 0, (DateTimeOffset.UtcNow - startedAt).TotalSeconds);
        Assert.InRange(
            (long)recount["liveHeap"]!["outsideBytes"]!,
            7 * Size,
            (long)recount["liveHeap"]!["bytes"]! - 3 * Size
        );
        GC.KeepAlive(outside);
    }
}

internal sealed class Outbox
{
    private readonly List<byte[]> _unsent = [];

    public static async Task HoldAsync(byte[] bytes, CancellationToken token)
    {
        await Task.Delay(Timeout.Infinite, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        GC.KeepAlive(bytes);
    }

    public void Add(int bytes) => _unsent.Add(new byte[bytes]);
}

internal sealed record Relay(Channel<byte[]> Queue, IMemoryCache Cache);

internal sealed record Configured(IConfiguration Configuration, ILogger<Configured> Logger, IServiceProvider Services);
