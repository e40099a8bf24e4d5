using System.Collections.Concurrent;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Internal;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting.Tests;

/// <summary>Runs the same random calls on the traced and the plain cache.</summary>
[LongTest]
public sealed class DifferentialTests : CacheTest
{
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(3, true)]
    [InlineData(4, true)]
    public void BelowTheLimit_TracingChangesNothing(int seed, bool linksEntries)
    {
        Client expected = new(seed, linksEntries),
            actual = new(seed, linksEntries);
        var options = new MemoryCacheOptions();
        expected.Configure(options);
        using var plain = new MemoryCache(options);
        Services.AddMemoryCache(actual.Configure);
        Root.LimitBytes = 10_000_000;

        for (int step = 0; step < 5000; step++)
        {
            Assert.Equal(expected.Step(plain), actual.Step(Cache));
            Assert.Equal(plain.Keys.ToHashSet(), Cache.Keys.ToHashSet());
            Assert.Equal(plain.Count, ((TracedMemoryCache)Cache).Ledger.ReadCounts().Entries);
            Assert.InRange(((IEvictable)Cache).EvictableBytes, 0, Root.TotalBytes);
        }

        Assert.Equivalent(plain.GetCurrentStatistics(), Cache.GetCurrentStatistics());
        Assert.Equal(expected.ClearAndListCallbacks(plain), actual.ClearAndListCallbacks(Cache));
        Assert.Equal(0, Root.TotalBytes);
    }

    [Fact]
    public void TokenThatIsAddedLate_ExpiresOnlyItsEntry()
    {
        Cache.Set("other", 1);
        ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry("key").SetValue(2);
        entry.Dispose();

        entry.AddExpirationToken(new PolledToken { HasChanged = true });

        Assert.Equal((1, null), (Cache.Get<int?>("other"), Cache.Get<int?>("key")));
    }

    private sealed class Client(int seed, bool linksEntries) : ISystemClock
    {
        private readonly Random _random = new(seed);
        private readonly ConcurrentBag<string> _callbacks = [];
        private PolledToken _token = new();
        private int _registeredCallbacks;

        public DateTimeOffset UtcNow { get; private set; } = DateTimeOffset.UnixEpoch;

        // A background scan would remove entries at different moments.
        public void Configure(MemoryCacheOptions options) =>
            (options.Clock, options.TrackLinkedCacheEntries, options.TrackStatistics, options.ExpirationScanFrequency) =
                (this, linksEntries, true, TimeSpan.MaxValue);

        public object? Step(MemoryCache cache)
        {
            Tick();
            switch (_random.Next(200))
            {
                case < 70:
                    return cache.Get(NextKey());
                case < 90:
                    return cache.Set(_random.Next(4), NextValue(), TimeSpan.FromSeconds(60));
                case < 110:
                    return cache.Set($"{_random.Next(4)}", NextValue(), UtcNow.AddSeconds(_random.Next(-10, 100)));
                case < 140:
                    return cache.Set(NextKey(), NextValue(), NextOptions());
                case < 170:
                    return cache.GetOrCreate<object>(NextKey(), entry =>
                    {
                        entry.SetOptions(NextOptions());
                        object? inner = Step(cache);
                        Tick();
                        return Tuple.Create(inner);
                    });
                case < 185:
                    cache.Remove(NextKey());
                    break;
                case < 190:
                    ((IMemoryCache)cache).CreateEntry(NextKey()).Dispose();
                    break;
                case < 196:
                    _token.HasChanged = true;
                    _token = new PolledToken();
                    break;
                case < 199:
                    cache.Compact(_random.NextDouble());
                    break;
                default:
                    cache.Clear();
                    break;
            }

            return null;
        }

        public string[] ClearAndListCallbacks(MemoryCache cache)
        {
            cache.Clear();
            Assert.True(SpinWait.SpinUntil(() => _callbacks.Count == _registeredCallbacks, TimeSpan.FromMinutes(1)));
            return [.. _callbacks.Order()];
        }

        private void Tick() => UtcNow += TimeSpan.FromSeconds(1);

        private object NextKey() => _random.Next(2) == 0 ? _random.Next(15) : $"{_random.Next(15)}";

        private object? NextValue() =>
            _random.GetItems<object?>([null, _random.Next(), Tuple.Create($"{_random.Next()}")], 1)[0];

        private TimeSpan? NextLifetime() => _random.Next(3) == 0 ? TimeSpan.FromSeconds(_random.Next(1, 80)) : null;

        private MemoryCacheEntryOptions NextOptions()
        {
            var options = new MemoryCacheEntryOptions
            {
                Priority = (CacheItemPriority)_random.Next(4),
                AbsoluteExpiration = UtcNow.AddSeconds(-10) + NextLifetime(),
                AbsoluteExpirationRelativeToNow = NextLifetime(),
                SlidingExpiration = NextLifetime(),
            };
            if (_random.Next(4) == 0)
                options.AddExpirationToken(_token);
            if (_random.Next(2) == 0)
                options.RegisterPostEvictionCallback(
                    (key, value, reason, number) => _callbacks.Add($"{number} {key} {value} {reason}"),
                    _registeredCallbacks++
                );
            return options;
        }
    }

    private sealed class PolledToken : IChangeToken
    {
        public bool HasChanged { get; set; }

        public bool ActiveChangeCallbacks => false;

        public IDisposable RegisterChangeCallback(Action<object?> callback, object? state) =>
            throw new NotSupportedException();
    }
}
