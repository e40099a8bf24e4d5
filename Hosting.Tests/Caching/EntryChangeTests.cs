using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;

namespace MemTrace.Hosting.Tests;

/// <summary>Entries that are replaced, or changed after they are set.</summary>
public sealed class EntryChangeTests : CacheTest
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly Clock _clock = new();

    public EntryChangeTests() => Services.AddMemoryCache(options => options.Clock = _clock);

    [Theory]
    [InlineData(CacheItemPriority.Normal, CacheItemPriority.NeverRemove, 1)]
    [InlineData(CacheItemPriority.NeverRemove, CacheItemPriority.Normal, 0)]
    public void LatePriority_DecidesTheEviction(CacheItemPriority first, CacheItemPriority late, int kept)
    {
        ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry("key").SetValue(1).SetPriority(first);
        entry.Dispose();

        entry.Priority = late;

        Assert.Equal((1 - kept) * Root.TotalBytes, ((IEvictable)Cache).EvictableBytes);
        ((IEvictable)Cache).Evict(long.MaxValue);
        Assert.Equal(kept, Cache.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void LateExpiry_MakesAPinnedEntryEvictable(bool slides)
    {
        ICacheEntry entry = Write(1).SetPriority(CacheItemPriority.NeverRemove);

        _ = slides ? entry.SetSlidingExpiration(s_minute) : entry.SetAbsoluteExpiration(_clock.Now + s_minute);

        Assert.Equal(0, ((IEvictable)Cache).EvictableBytes);
        _clock.Now += s_minute;
        Assert.Equal(Root.TotalBytes, ((IEvictable)Cache).EvictableBytes);
    }

    [Fact]
    public void LateValue_IsServedAndCharged_UnlessItsEntryWasReplaced()
    {
        (ICacheEntry replaced, ICacheEntry current) = (Write(1), Write(2));

        current.Value = new byte[10_000];
        replaced.Value = new byte[50_000];

        Assert.Same(current.Value, Cache.Get("key"));
        Assert.InRange(Root.TotalBytes, 10_000, 11_000);
    }

    [Theory]
    [InlineData(0.5, false)]
    [InlineData(0.5, true)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public void NewValue_GetsAWholeLifetime(double minutesBetween, bool slides)
    {
        MemoryCacheEntryOptions options = slides
            ? new() { SlidingExpiration = s_minute }
            : new() { AbsoluteExpirationRelativeToNow = s_minute };
        Cache.Set("key", "old", options);
        _clock.Now += minutesBetween * s_minute;
        Cache.Set("key", "new", options);

        _clock.Now += 0.9 * s_minute;
        Assert.Equal("new", Cache.Get("key"));
        _clock.Now += s_minute;
        Assert.Null(Cache.Get("key"));
    }

    [Fact]
    public void LateChange_AffectsOnlyTheValueOfItsOwnWrite()
    {
        ICacheEntry[] entries = [Write(0), Write(1)];

        entries[0].AbsoluteExpiration = _clock.Now;
        Assert.Equal(1, Cache.Get("key"));
        entries[^1].AbsoluteExpiration = _clock.Now;
        Assert.Null(Cache.Get("key"));
    }

    [Fact]
    public async Task LateCallback_SeesItsValueReplaced()
    {
        var seen = new TaskCompletionSource<(object?, EvictionReason)>();
        Write(1);
        Write(2).RegisterPostEvictionCallback((_, value, reason, _) => seen.SetResult((value, reason)));

        Write(3);

        Assert.Equal(
            (2, EvictionReason.Replaced),
            await seen.Task.WaitAsync(s_minute, TestContext.Current.CancellationToken)
        );
    }

    [Fact]
    public void InvalidLifetime_Throws_AndKeepsTheOldValue()
    {
        TimeSpan longest = DateTimeOffset.MaxValue - _clock.Now;
        Cache.Set("key", "old", longest);
        _clock.Now += s_minute;

        Assert.Throws<ArgumentOutOfRangeException>(() => Cache.Set("key", "new", longest));
        Assert.Equal("old", Cache.Get("key"));
    }

    [Theory, LongTest]
    [InlineData(false)]
    [InlineData(true)]
    public void RacingWrites_LeaveEachKeyChargedForItsLastValue(bool tracksStatistics)
    {
        Services.AddMemoryCache(options => options.TrackStatistics = tracksStatistics);
        Services.AddTracedMemoryCache(WholeCost.IsArrayLength);
        Root.LimitBytes = 5000;
        MemoryCache cache = Cache;

        Parallel.For(0, 100_000, new() { MaxDegreeOfParallelism = 4 }, number =>
        {
            cache.Set(number % 5, new byte[500 + number % 997]);
            if (number % 31 == 0)
                cache.Remove(number % 3);
        });

        TickUntil(() => ((TracedMemoryCache)cache).Ledger.ReadCounts().Entries == cache.Count);
        Assert.Equal(cache.Keys.Sum(key => cache.Get<byte[]>(key)!.Length), Root.TotalBytes);
    }

    private ICacheEntry Write(int value)
    {
        using ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry("key");
        return entry.SetValue(value);
    }

    private sealed class Clock : ISystemClock
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch;

        DateTimeOffset ISystemClock.UtcNow => Now;
    }
}
