using System.Diagnostics.Metrics;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting.Tests;

/// <summary>Each entry is watched and evicted through a token. That must not show.</summary>
public sealed class TokenTests : CacheTest
{
    [Fact]
    public void ListOfTokens_HasOnlyTheUsers()
    {
        (Token first, Token second, Token third) = (new(), new(), new());
        using (ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry("key").SetValue(1))
        {
            IList<IChangeToken> tokens = entry.AddExpirationToken(first).ExpirationTokens;
            tokens.Insert(0, second);
            tokens[1] = third;
            Assert.Equal([second, third], tokens.ToArray());
            Assert.Equal((second, 1, -1), (tokens[0], tokens.IndexOf(third), tokens.IndexOf(first)));
            Assert.Throws<ArgumentOutOfRangeException>(() => tokens.RemoveAt(-1));
            tokens.Clear();
            Assert.Empty(tokens);
        }

        Cache.Remove("key");
        Assert.Equal(0, Root.TotalBytes);
    }

    [Fact]
    public void LinkedParent_InheritsOnlyTheUsersTokens_AndOutlivesItsChildren()
    {
        Services.AddMemoryCache(options => options.TrackLinkedCacheEntries = true);
        (Token read, Token written) = (new(), new());
        Cache.Set("read", 1, read);
        using (ICacheEntry parent = ((IMemoryCache)Cache).CreateEntry("parent").SetValue(0))
        {
            parent.Priority = CacheItemPriority.NeverRemove;
            Cache.Get("read");
            Cache.Set("written", 2, written);
            Cache.Set("plain", 3);
            Assert.Equal([read, written], parent.ExpirationTokens);
        }

        ((IEvictable)Cache).Evict(long.MaxValue);

        Assert.Equal((1, 0), (Cache.Count, Cache.Get<int?>("parent")));
    }

    [Fact]
    public void LinkedParentInAnotherCache_DoesNotReleaseItsChild()
    {
        Services.AddMemoryCache(options => options.TrackLinkedCacheEntries = true);
        using var other = new MemoryCache(new MemoryCacheOptions { TrackLinkedCacheEntries = true });
        other.GetOrCreate("parent", _ => Cache.Set("child", new byte[5000]));

        other.Clear();

        Assert.InRange(Root.TotalBytes, 5000, 6000);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void EntryThatClearMisses_IsReleased(bool tracksStatistics)
    {
        Services.AddMemoryCache(options => options.TrackStatistics = tracksStatistics);

        // The cache polls the token after it has chosen its dictionary, and before it adds the entry.
        Cache.Set("key", new byte[50_000], new Token { OnNextPoll = Cache.Clear });
        Cache.Set("key", new byte[5000]);
        if (tracksStatistics)
            TickUntil(() => Root.TotalBytes < 50_000);

        Assert.InRange(Root.TotalBytes, 5000, 6000);
    }

    [Fact]
    public void TokenThatWaitsForAWriteOfItsKey_CausesNoDeadlock()
    {
        var rival = new Thread(() => Cache.Set("key", "rival")) { IsBackground = true };
        var token = new Token
        {
            OnNextPoll = () =>
            {
                rival.Start();
                Assert.True(rival.Join(TimeSpan.FromMinutes(1)));
            },
        };

        Cache.Set("key", "own", token);
        Cache.Remove("key");

        Assert.Equal(0, Root.TotalBytes);
    }

    [Fact]
    public void Eviction_SparesAValueThatHasReplacedItsVictim()
    {
        Cache.Set("first", 1, new Token { OnDispose = () => Cache.Set("second", "new") });
        Cache.Set("second", "old");

        ((IEvictable)Cache).Evict(Root.TotalBytes);

        Assert.Equal("new", Cache.Get("second"));
    }

    [Theory]
    [InlineData(false, "new")]
    [InlineData(true, null)]
    public void EvictionThatARewriteOvertakes_SparesTheNewValue_UnlessLookupsCount(bool tracksStatistics, string? left)
    {
        Services.AddMemoryCache(options => options.TrackStatistics = tracksStatistics);
        var key = new Key();
        Cache.Set(key, "old");
        key.OnNextHash = () =>
        {
            Cache.Remove(key);
            Cache.Set(key, "new");
        };

        ((IEvictable)Cache).Evict(1);

        Assert.Equal((left, left is null), (Cache.Get<string>(key), Root.TotalBytes == 0));
    }

    [Fact]
    public void EvictionOfAnEntryThatClearHasNotReached_SparesTheNewValue()
    {
        var pinned = new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove };
        var token = new Token
        {
            OnDispose = () =>
            {
                Cache.Set(2, "new", pinned);
                ((IEvictable)Cache).Evict(long.MaxValue);
            },
        };
        Cache.Set(1, "first", token);
        Cache.Set(2, "old");

        Cache.Clear();

        Assert.Equal("new", Cache.Get(2));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void EntryThatARivalSupersedesUnseen_IsReleasedAtOnce(bool tracksStatistics)
    {
        Services.AddMemoryCache(options => options.TrackStatistics = tracksStatistics);
        var token = new Token
        {
            OnNextPoll = () =>
            {
                Cache.Clear();
                Cache.Set("key", new byte[5000]);
            },
        };

        Cache.Set("key", new byte[50_000], token);

        Assert.InRange(Root.TotalBytes, 5000, 6000);
    }

    [Fact]
    public void RivalThatOvertakesAWriter_GetsTheRoomOfTheOldValue()
    {
        Services.AddTracedMemoryCache(WholeCost.IsArrayLength);
        Root.LimitBytes = 100_000;
        byte[] rival = new byte[60_000];
        Cache.Set("key", new byte[60_000]);

        Cache.Set("key", new byte[60_000], new Token { OnNextPoll = () => Cache.Set("key", rival) });

        Assert.Same(rival, Cache.Get("key"));
        Assert.Equal((60_000, 60_000), (Root.TotalBytes, Root.PeakBytes));
    }

    [Fact]
    public void RoomThatASlowWriterKeeps_GoesToARequest()
    {
        Root.LimitBytes = 100_000;
        Cache.Set("key", new byte[60_000]);

        Cache.Set("key", "small", new Token { OnNextPoll = () => Assert.True(Root.TryAdd(70_000)) });

        Assert.InRange(Root.TotalBytes, 70_001, 71_000);
    }

    [Fact]
    public void LinkedParentInAnotherCache_OutlivesTheEvictionOfItsChild()
    {
        Services.AddMemoryCache(options => options.TrackLinkedCacheEntries = true);
        using var other = new MemoryCache(new MemoryCacheOptions { TrackLinkedCacheEntries = true });
        other.GetOrCreate("parent", _ => Cache.Set("child", "value"));

        ((IEvictable)Cache).Evict(long.MaxValue);

        Assert.Equal((0, "value"), (Cache.Count, other.Get<string>("parent")));
    }

    [Fact]
    public void WritesAndEvictions_AreNeitherHitsNorMisses()
    {
        Services.AddMemoryCache(options => options.TrackStatistics = true);
        Root.LimitBytes = 10_000;

        for (int key = 0; key < 100; key++)
            Cache.Set(key, "value");

        Assert.Equivalent(new { TotalHits = 0L, TotalMisses = 0L }, Cache.GetCurrentStatistics());
    }

    [Fact]
    public void MetricsOfTheCache_ArePublishedOnce()
    {
        Services.AddMemoryCache(options => options.TrackStatistics = true);
        (int thread, List<int> counts) = (Environment.CurrentManagedThreadId, []);
        using var listener = new MeterListener();
        listener.SetMeasurementEventCallback<long>((_, count, _, _) => counts.Add((int)count));
        listener.Start();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "dotnet.cache.entries" && Environment.CurrentManagedThreadId == thread)
                listener.EnableMeasurementEvents(instrument);
        };

        Cache.Set("key", 1);
        listener.RecordObservableInstruments();

        bool hasMetrics = typeof(MemoryCache).Assembly.GetName().Version!.Major >= 11;
        Assert.Equal(hasMetrics ? [1] : [], counts);
    }

    private sealed class Key
    {
        public Action? OnNextHash { get; set; }

        public override int GetHashCode()
        {
            (Action? action, OnNextHash) = (OnNextHash, null);
            action?.Invoke();
            return 0;
        }
    }

    private sealed class Token : IChangeToken, IDisposable
    {
        public Action? OnNextPoll { get; set; }

        public Action? OnDispose { get; init; }

        public bool ActiveChangeCallbacks => true;

        public bool HasChanged
        {
            get
            {
                (Action? action, OnNextPoll) = (OnNextPoll, null);
                action?.Invoke();
                return false;
            }
        }

        public IDisposable RegisterChangeCallback(Action<object?> callback, object? state) => this;

        public void Dispose() => OnDispose?.Invoke();
    }
}
