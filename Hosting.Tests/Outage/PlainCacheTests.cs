using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;

namespace MemTrace.Hosting.Tests;

[LongTest]
public sealed class PlainCacheTests : SimulatedHostTest
{
    private readonly Clock _clock = new();

    private PlainCaches Caches => App.Services.GetRequiredService<PlainCaches>();

    [Fact]
    public async Task FullHeap_TakesOnlyExpiredEntriesAndSessions()
    {
        Builder.Services.AddMemoryCache(options => options.Clock = _clock);
        Builder.Services.AddDistributedMemoryCache(options => options.Clock = _clock);
        await StartGuardedAsync();
        var cache = (MemoryCache)App.Services.GetRequiredService<IMemoryCache>();
        IDistributedCache sessions = App.Services.GetRequiredService<IDistributedCache>();
        cache.Set("old", 0, TimeSpan.FromSeconds(1));
        cache.Set("new", 0, new MemoryCacheEntryOptions { Priority = CacheItemPriority.Low });
        sessions.Set("old", [1], new() { SlidingExpiration = TimeSpan.FromSeconds(1) });
        sessions.Set("new", [1], new() { SlidingExpiration = TimeSpan.FromHours(1) });
        _clock.UtcNow += TimeSpan.FromSeconds(2);

        Fill(percent: 91);

        // Only a session that has left stays away when the time runs back.
        _clock.UtcNow -= TimeSpan.FromSeconds(2);
        Assert.Equal(["new"], cache.Keys);
        Assert.Equal((false, true), (sessions.Get("old") is not null, sessions.Get("new") is not null));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task CacheOfAMiddleware_LosesItsExpiredEntries(bool isOutputCache)
    {
        Builder.Services.AddOutputCache().AddResponseCaching();
        await StartGuardedAsync(app =>
        {
            _ = isOutputCache ? app.UseOutputCache() : app.UseResponseCaching();
            app.MapGet("/page", (HttpResponse response) =>
                {
                    response.Headers.CacheControl = "public,max-age=1";
                    return "page";
                })
                .CacheOutput(policy => policy.Expire(TimeSpan.FromSeconds(1)));
        });
        await StatusAsync("/page");

        await UntilAsync(Caches.DropExpired);
    }

    [Fact]
    public async Task CacheThatIsTooLargeToList_IsLeftToItsOwnScan()
    {
        Builder.Services.AddMemoryCache(options => options.Clock = _clock);
        await StartGuardedAsync();
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();
        for (int key = 0; key < 1000; key++)
            cache.Set(key, key, TimeSpan.FromSeconds(1));
        _clock.UtcNow += TimeSpan.FromSeconds(2);
        Heap.Keep(LimitBytes - 20_000);
        Assert.False(Caches.DropExpired());

        Heap.Drop(20_000);
        Heap.CollectByItself(isFull: true);

        Assert.True(Caches.DropExpired());
    }

    [Fact]
    public async Task CacheThatCannotBeCreated_FailsNoCheck()
    {
        Builder.Services.AddSingleton<IMemoryCache>(_ => throw new InvalidOperationException());
        await StartGuardedAsync();

        Fill(percent: 91);

        Assert.Equal(MemoryPressureLevel.High, Pressure.Level);
    }

    [Fact]
    public async Task Recount_DoesNotReachTheHostThroughThem()
    {
        Builder.Services.AddSingleton<Outbox>();
        await StartGuardedAsync();
        App.Services.GetRequiredService<Outbox>().Add(20_000_000);

        Assert.InRange(new MemoryTrace("test").Recount(new List<object> { Caches }).HeldBytes, 0, 1_000_000);
    }

    [Fact, OwnProcess]
    public async Task LimitOnTheServices_DropsExpiredEntries_InsteadOfRefusing()
    {
        Builder.Services.AddMemoryCache(options => options.Clock = _clock).AddSingleton(HostPlatform.Real);
        await StartGuardedAsync(settings: "WatchesServices=true TraceLimit=50MB");
        var cache = (MemoryCache)App.Services.GetRequiredService<IMemoryCache>();
        for (int key = 0; key < 60; key++)
            cache.Set(key, new byte[1_000_000], TimeSpan.FromSeconds(key < 20 ? 100 : 1));
        Root.Measure();
        _clock.UtcNow += TimeSpan.FromSeconds(2);

        await UntilAsync(() => Pressure.Check() != MemoryPressureLevel.High);

        Assert.Equal(20, cache.Count);
    }

    private sealed class Clock : ISystemClock
    {
        public DateTimeOffset UtcNow { get; set; } = DateTimeOffset.UnixEpoch;
    }
}
