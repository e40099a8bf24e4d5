using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;

namespace MemTrace.Hosting.Tests;

/// <summary>A write may reuse the entry that its key has. That must not show.</summary>
public sealed class OverwriteTests : CacheTest
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly Clock _clock = new();

    public OverwriteTests() => Services.AddMemoryCache(options => options.Clock = _clock);

    [Fact]
    public void RepeatedWrites_AllocateNoRecords()
    {
        Cache.Set("key", "first");
        Cache.Set("key", "second");
        long before = GC.GetAllocatedBytesForCurrentThread();

        for (int write = 0; write < 1000; write++)
            Cache.Set("key", "value");

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 200_000);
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
    public void OldValueThatExpiresDuringTheWrite_DoesNotTakeTheNewOneAlong()
    {
        var key = new ObservedKey();
        Cache.Set<object>(key, "old", _clock.Now + s_minute);

        // The first hash is for the lookup, and the second for the measurement.
        key.OnNextHash = () =>
            key.OnNextHash = () =>
            {
                _clock.Now += s_minute;
                Assert.Null(Cache.Get(key));
            };
        Cache.Set(key, "new");

        Assert.Null(key.OnNextHash);
        Assert.Equal("new", Cache.Get(key));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(127)]
    [InlineData(256)]
    public void LateChange_AffectsOnlyTheValueOfItsOwnWrite(int laterWrites)
    {
        ICacheEntry[] entries = [.. Enumerable.Range(0, laterWrites + 1).Select(Write)];

        entries[0].AbsoluteExpiration = _clock.Now;
        Assert.Equal(laterWrites, Cache.Get("key"));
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

    [Fact]
    public void RacingWrites_LeaveEachKeyChargedForItsLastValue()
    {
        Services.AddTracedMemoryCache(WholeCost.IsArrayLength);
        Root.LimitBytes = 5000;
        MemoryCache cache = Cache;

        Parallel.For(0, 100_000, new() { MaxDegreeOfParallelism = 4 }, number =>
        {
            cache.Set(number % 5, new byte[500 + number % 997]);
            if (number % 31 == 0)
                cache.Remove(number % 3);
        });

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

    private sealed class ObservedKey
    {
        public Action? OnNextHash { get; set; }

        public override int GetHashCode()
        {
            (Action? action, OnNextHash) = (OnNextHash, null);
            action?.Invoke();
            return 1;
        }
    }
}
