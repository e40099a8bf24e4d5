using System.Text.Json.Nodes;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting.Tests;

public sealed class MemoryCacheTests : HostTest
{
    private const string NoChecks = "CheckInterval=01:00:00";

    public MemoryCacheTests() =>
        Builder.Services.AddMemoryCache().AddTracedMemoryCache(WholeCost.IsArrayLength).AddMemoryCache();

    private IMemoryCache Cache => App.Services.GetRequiredService<IMemoryCache>();

    [Fact, LongTest]
    public async Task UnderLoad_ItStaysWithinTheLimit_AndThePageShowsItsEvictions()
    {
        await StartAsync("TraceLimit=1MB CheckInterval=00:00:00.01", app =>
        {
            app.MapMemTrace();
            app.MapGet("/{key:int}", (int key, IMemoryCache cache) =>
                cache.GetOrCreate(key, _ => new byte[500 + 40 * key])!.Length
            );
        });

        await Task.WhenAll(
            Enumerable
                .Range(0, 16)
                .Select(async client =>
                {
                    foreach (int key in new Random(client).GetItems([.. Enumerable.Range(1, 1000)], 100))
                        Assert.Equal($"{500 + 40 * key}", await Http.GetStringAsync($"/{key}", Token));
                })
        );

        Assert.InRange(Root.PeakBytes, 900_000, 1_000_000);
        await UntilAsync(() => Root.TotalBytes == CachedArrayBytes());
        JsonNode row = Assert.Single((await ReportAsync())["caches"]!.AsArray())!;
        Assert.Equal("memory-cache", (string?)row["path"]?[0]);
        Assert.InRange((long)row["evictedBytes"]!, 2_000_000, long.MaxValue);
        Assert.Null(App.Services.GetRequiredService<IOptions<MemoryCacheOptions>>().Value.SizeLimit);
    }

    [Fact]
    public async Task ThreadsThatRaceForFewKeys_LeaveTheTraceEqualToTheCache()
    {
        await StartAsync($"TraceLimit=3KB {NoChecks}");

        Parallel.For(0, 10_000, new() { MaxDegreeOfParallelism = 4 }, number =>
        {
            Cache.Set(number % 7, new byte[500 + number % 1000]);
            Cache.Remove(number % 31);
        });
        await UntilAsync(() => Root.TotalBytes == CachedArrayBytes());

        Assert.InRange(Root.PeakBytes, 1, 3000);
    }

    [Fact]
    public async Task Page_SaysWhichBytesAreEstimates()
    {
        await StartAsync();
        Cache.Set("declared", new byte[1000]);
        Cache.Set("estimated", new List<string> { "text" });

        JsonNode row = (await ReportAsync())["caches"]![0]!;

        Assert.Equal(
            (2, 0, Root.TotalBytes - 1000),
            ((int)row["entries"]!, (int)row["unsizedEntries"]!, (long)row["estimatedBytes"]!)
        );
    }

    [Fact]
    public async Task ResultThatComesAfterTheLastWrite_IsCounted()
    {
        await StartAsync("CheckInterval=00:00:00.01");
        var result = new TaskCompletionSource<byte[]>();
        _ = Cache.Set("key", result.Task);
        Assert.InRange(Root.TotalBytes, 1, 1000);

        result.SetResult(new byte[50_000]);

        await UntilAsync(() => Root.TotalBytes > 50_000);
    }

    [Fact]
    public async Task Reservation_EvictsByPriority_AndTheEntrysCallbackRuns()
    {
        await StartAsync($"TraceLimit=10KB {NoChecks}");
        var reason = new TaskCompletionSource<EvictionReason>();
        Cache.Set("kept", new byte[4000]);
        Cache.Set(
            "low",
            new byte[4000],
            With(CacheItemPriority.Low).RegisterPostEvictionCallback((_, _, why, _) => reason.SetResult(why))
        );

        Assert.True(Root.ReserveAsync(5000, Token).AsTask().IsCompletedSuccessfully);

        Assert.Equal(["kept"], ((MemoryCache)Cache).Keys);
        Assert.Equal(EvictionReason.Capacity, await reason.Task);
    }

    [Fact]
    public async Task EntryThatCannotFit_EvictsNothing_AndLeavesNoStaleValue()
    {
        await StartAsync($"TraceLimit=1KB {NoChecks}");
        Cache.Set("other", new byte[100]);
        Cache.Set("key", new byte[100]);
        Cache.Set("pinned", new byte[900], With(CacheItemPriority.NeverRemove));

        Cache.Set("key", new byte[600]);

        Assert.Equal(["other", "pinned"], ((MemoryCache)Cache).Keys.Order());
        Assert.Equal(1, Root.GetStatistics().RefusedRequests);
    }

    [Fact]
    public async Task ExpiryClearAndDisposal_ReleaseTheBytes()
    {
        await StartAsync();
        MemoryTrace root = Root;
        using var expiry = new CancellationTokenSource();
        Cache.Set("token", new byte[1], new CancellationChangeToken(expiry.Token));
        Cache.Set("past", new byte[10], DateTimeOffset.UnixEpoch);
        Cache.Set("cleared", new byte[500], TimeSpan.FromHours(1));

        await expiry.CancelAsync();
        await UntilAsync(() => root.TotalBytes == 500);
        ((MemoryCache)Cache).Clear();
        await UntilAsync(() => root.TotalBytes == 0);
        Cache.Set("disposed", new byte[1000]);
        await App.DisposeAsync();

        Assert.Equal((0, 0), (root.TotalBytes, root.FindCaches().Count));
    }

    [Fact]
    public async Task EntryThatFails_ChargesNothing()
    {
        Builder.Services.AddMemoryCache(options => options.SizeLimit = 10);
        Builder.Services.AddTracedMemoryCache(options => options.SizeOf = (_, value) => value as int?);
        await StartAsync();

        Assert.Contains(
            "SizeOf returned -1",
            Assert.Throws<InvalidOperationException>(() => Cache.Set("key", -1)).Message
        );
        Assert.Contains("SizeLimit", Assert.Throws<InvalidOperationException>(() => Cache.Set("key", 5)).Message);
        Assert.Throws<IOException>(() => Cache.GetOrCreate<int>("key", _ => throw new IOException()));

        Assert.Equal((0, 0), (Root.TotalBytes, ((MemoryCache)Cache).Count));
    }

    [Fact]
    public async Task EmptyName_StopsTheStart()
    {
        Builder.Services.AddTracedMemoryCache(options => options.Name = "");

        Assert.Contains("Name", (await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync())).Message);
    }

    [Fact]
    public void CustomCache_IsNotReplacedSilently()
    {
        Builder.Services.AddSingleton<IMemoryCache>(_ => new MemoryCache(new MemoryCacheOptions()));

        Assert.Contains(
            "IEvictable",
            Assert.Throws<InvalidOperationException>(() => Builder.Services.AddTracedMemoryCache()).Message
        );
    }

    [Fact]
    public async Task LaterRegistration_StopsTheStart()
    {
        Builder.Services.AddSingleton<IMemoryCache, MemoryCache>();

        Exception error = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync());

        Assert.Contains($"replaced with '{typeof(MemoryCache)}'", error.Message);
    }

    private static MemoryCacheEntryOptions With(CacheItemPriority priority) => new() { Priority = priority };

    private int CachedArrayBytes() => ((MemoryCache)Cache).Keys.Sum(key => Cache.Get<byte[]>(key)?.Length ?? 0);
}
