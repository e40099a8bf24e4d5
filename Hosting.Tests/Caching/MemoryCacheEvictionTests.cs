using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;

namespace MemTrace.Hosting.Tests;

public sealed class MemoryCacheEvictionTests : HostTest
{
    private const string Settings = "TraceLimit=100kB CheckInterval=01:00:00";

    private readonly Clock _clock = new();

    public MemoryCacheEvictionTests() =>
        Builder
            .Services.AddMemoryCache(options => options.Clock = _clock)
            .AddTracedMemoryCache(WholeCost.IsArrayLength);

    private MemoryCache Cache => (MemoryCache)App.Services.GetRequiredService<IMemoryCache>();

    [Theory]
    [InlineData(10_000, 21, 30_000)]
    [InlineData(60_000, 21, 80_000)]
    [InlineData(85_000, 16, 100_000)]
    [InlineData(110_000, 20, 20_000)]
    public async Task Replacement_NeedsOnlyTheDifference(int newBytes, int entries, long total)
    {
        await StartAsync(Settings);
        Task<EvictionReason> reason = SetWatched("key", 60_000);
        Fill("neighbor", 20, 1000);

        Cache.Set("key", new byte[newBytes]);

        Assert.Equal((entries, total), (Cache.Count, Root.TotalBytes));
        Assert.Equal(EvictionReason.Replaced, await reason);
    }

    [Fact]
    public async Task KeyThatThreadsRefresh_IsNeverMissing()
    {
        await StartAsync(Settings);
        byte[] value = Cache.Set("key", new byte[60_000]);

        Parallel.For(0, 20_000, _ => Assert.Same(Cache.Set("key", value), Cache.Get("key")));

        Assert.Equal((60_000, 60_000), (Root.TotalBytes, Root.PeakBytes));
    }

    [Theory]
    [InlineData(0, 20, 27)]
    [InlineData(20, 0, 8)]
    public async Task MixedSizes_AreEvictedByBytes(int olderSmall, int newerSmall, int kept)
    {
        await StartAsync(Settings);
        Fill("older", olderSmall, 500);
        Fill("large", 10, 9000);
        Fill("newer", newerSmall, 500);

        using MemoryReservation room = await Root.ReserveAsync(25_000, Token);

        Assert.Equal(kept, Cache.Count);
    }

    [Fact]
    public async Task EntryThatWasRead_IsEvictedLast()
    {
        await StartAsync(Settings);
        Fill("key", 3, 30_000);
        Cache.Get("key0");

        using MemoryReservation room = await Root.ReserveAsync(70_000, Token);

        Assert.Equal(["key0"], Cache.Keys);
    }

    [Fact]
    public async Task RepeatedReadsThroughACast_CountAsUse_ButScansDoNot()
    {
        Builder.Services.AddMemoryCache(options => options.ExpirationScanFrequency = TimeSpan.FromHours(1));
        await StartAsync(Settings);
        Fill("key", 3, 30_000);
        Cache.TryGetValue("key0".AsSpan(), out _);
        Cache.TryGetValue("key0".AsSpan(), out _);
        Cache.Compact(0);

        using MemoryReservation room = await Root.ReserveAsync(70_000, Token);

        Assert.Equal(["key0"], Cache.Keys);
    }

    [Fact]
    public async Task Clear_ReleasesAtOnce_SoARefillLosesNothing()
    {
        await StartAsync(Settings);
        Fill("old", 80, 1000);

        Cache.Clear();
        Assert.Equal(0, Root.TotalBytes);
        Fill("new", 80, 1000);

        Assert.Equal((80, 80_000), (Cache.Count, Root.TotalBytes));
    }

    [Fact]
    public async Task RefusedEntry_GetsCapacity_AndIsNoStall()
    {
        await StartAsync(Settings);

        Assert.Equal(EvictionReason.Capacity, await SetWatched("key", 200_000));
        Assert.Empty(Root.FindStalls());
    }

    [Fact]
    public async Task WhileARequestWaits_OnlyEntriesThatNeedNoRoomAreKept()
    {
        await StartAsync(Settings);
        Cache.Set("refreshed", "a");
        Root.Add(60_000);
        _ = Root.ReserveAsync(60_000, Token).AsTask();

        Cache.Set("refreshed", "b");
        Cache.Set("pinned", "p", new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove });
        Cache.Set("new", "c");

        Assert.Equal(["pinned", "refreshed"], Cache.Keys.Order());
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task PinnedEntry_MakesRoomOnceItHasExpired(bool isSliding, bool isLinked)
    {
        Builder.Services.AddMemoryCache(options => options.TrackLinkedCacheEntries = isLinked);
        await StartAsync(Settings);
        var pinned = new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove };
        if (isSliding)
            pinned.SlidingExpiration = TimeSpan.FromSeconds(10);
        else
            pinned.AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(15);
        Cache.Set("key", new byte[80_000], pinned);

        _clock.Advance(5);
        Cache.Get("key");
        _clock.Advance(9);
        Assert.Equal(0, Assert.Single(Root.FindCaches()).EvictableBytes);
        _clock.Advance(1);

        using MemoryReservation room = await Root.ReserveAsync(50_000, Token);
        Assert.Equal((0, 50_000), (Cache.Count, Root.TotalBytes));
    }

    [Fact]
    public async Task PinnedEntry_ThatIsReadThroughACast_IsKept()
    {
        await StartAsync(Settings);
        var pinned = new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove };
        Cache.Set("key", new byte[80_000], pinned.SetSlidingExpiration(TimeSpan.FromSeconds(10)));
        _clock.Advance(9);
        Cache.TryGetValue((object)"key", out _);
        _clock.Advance(9);

        Assert.False(Root.TryAdd(50_000));
        Assert.Equal((1, 0), (Cache.Count, ((IEvictable)Cache).EvictableBytes));
    }

    [Fact]
    public async Task IfAllEntriesWereRead_TheLeastRecentIsEvicted()
    {
        await StartAsync(Settings);
        Fill("key", 3, 30_000);
        foreach (string key in (string[])["key1", "key0", "key2"])
        {
            Cache.Get(key);
            _clock.Advance(1);
        }

        Cache.Set("new", new byte[30_000]);

        Assert.Equal(["key0", "key2", "new"], Cache.Keys.Order());
    }

    [Fact]
    public async Task ExpiredEntries_AreEvictedBeforeOlderOnes()
    {
        await StartAsync("TraceLimit=1MB CheckInterval=01:00:00");
        int[] lifetimes = [.. Enumerable.Range(1, 1000)];
        new Random(1).Shuffle(lifetimes);
        foreach (int lifetime in lifetimes)
            Cache.Set(lifetime, new byte[1000], TimeSpan.FromMilliseconds(lifetime));
        _clock.Advance(0.9);

        using MemoryReservation room = await Root.ReserveAsync(900_000, Token);

        Assert.Equal(Enumerable.Range(901, 100), Cache.Keys.Cast<int>().Order());
    }

    private void Fill(string prefix, int count, int bytes)
    {
        for (int number = 0; number < count; number++)
        {
            Cache.Set($"{prefix}{number}", new byte[bytes]);
            _clock.Advance(0.01);
        }
    }

    private Task<EvictionReason> SetWatched(string key, int bytes)
    {
        var reason = new TaskCompletionSource<EvictionReason>(TaskCreationOptions.RunContinuationsAsynchronously);
        var options = new MemoryCacheEntryOptions();
        Cache.Set(key, new byte[bytes], options.RegisterPostEvictionCallback((_, _, why, _) => reason.SetResult(why)));
        _clock.Advance(0.01);
        return reason.Task;
    }

    private sealed class Clock : ISystemClock
    {
        public DateTimeOffset UtcNow { get; private set; } = DateTimeOffset.UnixEpoch;

        public void Advance(double seconds) => UtcNow += TimeSpan.FromSeconds(seconds);
    }
}
