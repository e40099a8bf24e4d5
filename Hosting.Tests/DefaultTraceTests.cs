using System.Text.Json.Nodes;
using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>The hosts of other tests would include the bytes of the default trace.</summary>
[CollectionDefinition(nameof(DefaultTraceTests), DisableParallelization = true)]
[Collection(nameof(DefaultTraceTests))]
public sealed class DefaultTraceTests : HostTest
{
    [Fact]
    public async Task HostThatUsesIt_LimitsAndShowsItsBytes()
    {
        using IDisposable gauge = MemoryTrace.Default.Gauge(this, _ => 70);
        using IDisposable failing = MemoryTrace.Default.Child("a").Child("b").Child("c").Gauge(this, _ => -1);
        MemoryTrace.Default.Measure();

        await StartAsync("UsesDefaultTrace=true LimitBytes=100");

        JsonNode tree = (await ReportAsync())["tree"]!;
        Assert.Equal((70, true), ((long)tree["own"]!["measuredBytes"]!, (bool)tree["isIncomplete"]!));
        Assert.False(Root.TryAdd(31));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(200L)]
    public async Task HostThatEnds_TakesOnlyItsOwnSettingsOff(long? laterLimit)
    {
        await StartAsync("UsesDefaultTrace=true LimitBytes=100 LimitsWatchedBytes=false");
        MemoryTrace root = Root;
        root.LimitBytes = laterLimit ?? root.LimitBytes;

        await App.DisposeAsync();

        (long? left, root.LimitBytes) = (root.LimitBytes, null);
        Assert.Equal((laterLimit, true), (left, root.LimitsWatchedBytes));
    }

    [Fact]
    public async Task HostWithItsOwnRoot_HasItsBytesInTheTotalAndTheLimit_UntilItEnds()
    {
        await StartAsync("LimitBytes=100");
        MemoryTrace root = Root;
        using IDisposable gauge = MemoryTrace.Default.Child("Prefetcher._ready").Gauge(this, _ => 70);

        await UntilAsync(() => root.TotalBytes == 70);

        Assert.Equal((false, null), (root.TryAdd(31), MemoryTrace.Default.LimitBytes));
        JsonNode process = (await ReportAsync())["tree"]!["children"]![0]!;
        Assert.Equal(
            ("process", "Prefetcher._ready"),
            ((string?)process["name"], (string?)process["children"]![0]!["name"])
        );
        await App.DisposeAsync();
        Assert.Equal(0, root.TotalBytes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WatchOfACachedValue_HasItOnlyOnceTheCacheHasDroppedIt(bool usesDefault)
    {
        Builder.Services.AddTracedMemoryCache();
        await StartAsync($"UsesDefaultTrace={usesDefault}");
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();
        List<byte[]> seen = [cache.Set(1, new byte[1_000_000]), cache.Set(2, Tuple.Create(new byte[2_000_000])).Item1];
        using IDisposable watch = MemoryTrace.Default.Watch(this, _ => seen);

        Root.Measure();
        Assert.InRange(Root.TotalBytes, 3_000_000, 3_002_000);

        cache.Remove(2);
        Root.Measure();
        Assert.InRange(Root.TotalBytes, 3_000_000, 3_002_000);
    }

    [Fact]
    public async Task RecountOnTheDefaultTrace_KnowsWhatTheHostCountsByItself_AndNothingMore()
    {
        List<byte[]> watched = [new byte[50_000]];
        Queue<byte[]> leaked = [];
        Builder.Services.AddTracedMemoryCache().AddSingleton(Channel.CreateUnbounded<byte[]>()).AddSingleton<Relay>();
        await StartAsync();
        using IDisposable watch = Root.Watch(watched, list => list);
        App.Services.GetRequiredService<Relay>().Cache.Set(new string('k', 10_000), new byte[100_000]);

        MemoryTrace.Default.Recount(App.Services, watched, leaked).ThrowIfUncounted();

        leaked.Enqueue(new byte[20_000]);
        MemoryRecount recount = MemoryTrace.Default.Recount(App.Services, watched, leaked);
        string message = Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message;
        Assert.Matches(@"^20,\d{3} bytes are not counted", message);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task RecountOnTheDefaultTrace_MissesExactlyWhatNeitherTraceCounts(int seed)
    {
        var random = new Random(seed);
        Builder.Services.AddTracedMemoryCache();
        await StartAsync();
        using ServiceProvider otherTest = new ServiceCollection().AddMemTrace().BuildServiceProvider();
        otherTest.GetRequiredService<MemoryTrace>().Add(5_000_000);
        using IDisposable otherGauge = otherTest.GetRequiredService<MemoryTrace>().Gauge(this, _ => 5_000_000);
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();
        (List<byte[]> kept, long onHost, long onDefault, long uncounted) = ([], 0, 0, 0);
        using IDisposable hostGauge = Root.Child("a").Gauge(kept, _ => onHost);
        using IDisposable defaultGauge = MemoryTrace.Default.Gauge(kept, _ => onDefault);
        Action<int>[] counts =
        [
            bytes => Root.Add(bytes),
            bytes => Root.Child("b").Add(bytes),
            bytes => onHost += bytes,
            bytes => onDefault += bytes,
            bytes => uncounted += bytes,
        ];
        for (int key = 0; key < 200; key++)
        {
            cache.Set(key, new byte[random.Next(1, 2000)]);
            kept.Add(new byte[random.Next(1000, 2000)]);
            counts[random.Next(counts.Length)](kept[^1].Length);
        }

        MemoryRecount recount = MemoryTrace.Default.Recount(App.Services, kept);

        recount.ThrowIfUncounted(toleranceBytes: uncounted + 4096);
        Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted(toleranceBytes: uncounted - 1));
    }

    [Fact]
    public async Task RecountOnTheDefaultTrace_CallsNoFunctionOfAnotherHost()
    {
        await StartAsync();
        using ServiceProvider otherTest = new ServiceCollection().AddMemTrace().BuildServiceProvider();
        MemoryTrace other = otherTest.GetRequiredService<MemoryTrace>();
        (Thread thread, int calls) = (Thread.CurrentThread, 0);
        using IDisposable gauge = other.Gauge(this, _ => Thread.CurrentThread == thread ? ++calls : 0);
        using IDisposable watch = other.Watch(this, _ => Thread.CurrentThread == thread ? ++calls : 0);

        MemoryTrace.Default.Recount(App.Services);
        Assert.Equal(0, calls);

        MemoryTrace.Default.Recount(otherTest);
        Assert.Equal(2, calls);
    }

    [Fact]
    public async Task AddAndAWatchOfOneFieldOnTheDefaultTrace_CountOnceInTheHost()
    {
        await StartAsync();
        MemoryTrace node = MemoryTrace.Default.Child("Outbox._queue");
        List<byte[]> queue = [new byte[1_000_000]];
        using IDisposable watch = node.Watch(queue, list => list);
        node.Add(1_000_000);

        Root.Measure();
        long total = Root.TotalBytes;
        node.Subtract(1_000_000);

        Assert.InRange(total, 1_000_000, 1_001_000);
        GC.KeepAlive(queue);
    }

    [Fact, LongTest, OwnProcess]
    public async Task GrowthOnTheDefaultTrace_FindsALostReleaseOfItsOwnHost_AndOfNoOther()
    {
        Builder.Services.AddTracedMemoryCache();
        await StartAsync();
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();
        long gauged = 0;
        using IDisposable gauge = Root.Gauge(this, _ => gauged);

        MemoryGrowth own = MemoryTrace.Default.MeasureGrowth(Work, App.Services);
        MemoryGrowth other = MemoryTrace.Default.MeasureGrowth(Work, new object());
        MemoryGrowth filling = MemoryTrace.Default.MeasureGrowth(
            () => cache.Set(new object(), new byte[9000]),
            128,
            App.Services
        );

        Assert.Equal((5700, 0), (own.DriftBytesPerRun, other.DriftBytesPerRun));
        filling.Without("MemoryCache").ThrowIfGrowing();

        void Work()
        {
            Root.Child("uploads").Add(5000);
            gauged += 700;
        }
    }
}
