using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Eviction;

/// <summary>Usage is far below the marks here, so only requests cause evictions.</summary>
public sealed class RequestEvictionTests
{
    private readonly MemoryTrace _root = new("store");
    private readonly MemoryPressure _pressure;

    public RequestEvictionTests() => _pressure = new MemoryPressure(new TraceMemoryUsage(_root, 1 << 30));

    [Fact]
    public void Request_EvictsUntilItFits_AndNoFurther()
    {
        _root.LimitBytes = 640_000;
        EntryCache cache = Filled(_root.Child("log"), entries: 55);
        Task[] requests = [Reserve(_root.Child("requests"), 100_000), Reserve(_root.Child("requests"), 100)];

        Assert.All(requests, request => Assert.True(request.IsCompletedSuccessfully));
        Assert.Equal((28, 1), (cache.Count, _pressure.Evictions));
    }

    [Fact]
    public void Request_EvictsOnlyBelowTheLimitThatHoldsItUp()
    {
        MemoryTrace tenant = _root.Child("tenant");
        tenant.LimitBytes = 120_000;
        EntryCache outside = Filled(_root.Child("other"), entries: 50);
        EntryCache inside = Filled(tenant.Child("group"), entries: 10);
        Task request = Reserve(tenant.Child("requests"), 110_000);

        Assert.Equal((true, 0, 50), (request.IsCompletedSuccessfully, inside.Count, outside.Count));
    }

    [Fact]
    public void Request_EvictsUnderEachOfItsLimits()
    {
        MemoryTrace group = _root.Child("group");
        (_root.LimitBytes, group.LimitBytes) = (300_000, 120_000);
        Filled(_root.Child("other"), entries: 25);
        Filled(group, entries: 4);
        Task request = Reserve(group, 110_000);

        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Cache_IsKeptWhileNoEvictionCouldMakeRoom_AndEvictedWithoutACheckOnceOneCan()
    {
        _root.LimitBytes = 200_000;
        EntryCache cache = Filled(_root, entries: 10);
        Assert.True(_root.TryReserve(60_000, out MemoryReservation? held));
        Task request = Reserve(_root, 150_000);

        _pressure.Check();
        Assert.Equal(10, cache.Count);

        held.Dispose();
        await request.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        Assert.InRange(cache.Count, 0, 5);
    }

    [Fact]
    public void Request_EvictsPayloadThatACopyTakesOutOfTheLimit()
    {
        MemoryTrace group = _root.Child("group");
        group.LimitBytes = 120_000;
        using CachedEntries copy = Filled(group, entries: 10).CopyRange(1, 11);
        _root.Child("apply").Report(copy);
        Task request = Reserve(group, 100_000);

        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public void Check_EvictsForWaiters_AlsoIfItsSourceCannotBeRead()
    {
        _root.LimitBytes = 120_000;
        var blind = new MemoryPressure(new CgroupMemoryUsage(Path.Combine(AppContext.BaseDirectory, "no-group")));
        EntryCache cache = Filled(_root, entries: 10);
        _pressure.Unregister(cache);
        Task request = Reserve(_root, 100_000);
        blind.Register(cache);
        Assert.False(request.IsCompleted);

        Assert.Throws<FileNotFoundException>(() => blind.Check());

        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public void RefusedResize_EvictsSoThatARetryFits()
    {
        _root.LimitBytes = 120_000;
        Filled(_root, entries: 10);
        Assert.True(_root.TryReserve(100, out MemoryReservation? room));

        Assert.Equal((false, true), (room.TryResize(60_000), room.TryResize(60_000)));
    }

    [Fact]
    public async Task RequestBehindAFullOuterLimit_KeepsItsCache_AndIsNotOvertaken()
    {
        MemoryTrace group = _root.Child("group");
        (_root.LimitBytes, group.LimitBytes) = (300_000, 120_000);
        EntryCache cache = Filled(group, entries: 5);
        MemoryReservation held = await Reserve(_root, 220_000);

        Task request = Reserve(group, 100_000);
        Assert.Equal((5, false), (cache.Count, _root.TryReserve(1, out _)));

        held.Dispose();
        await request.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        Assert.InRange(group.PeakBytes, 100_000, 120_000);
    }

    [Fact]
    public void CacheThatIsRegisteredTwice_CountsOnce_AndUntilBothEnd()
    {
        _root.LimitBytes = 200_000;
        _root.Add(80_000);
        EntryCache cache = Filled(_root, entries: 10);
        new MemoryPressure(new TraceMemoryUsage(_root)).Register(cache);

        Assert.Equal((false, 10), (_root.TryAdd(150_000), cache.Count));
        _pressure.Unregister(cache);
        Assert.True(_root.TryAdd(100_000));
    }

    [Fact]
    public async Task WritersOnManyThreads_AllFinish_WithoutAnyCheck()
    {
        _root.LimitBytes = 200_000;
        IEnumerable<Task> writers = Enumerable
            .Range(0, 6)
            .Select(number =>
                Task.Run(async () =>
                {
                    MemoryTrace group = _root.Child($"{number}");
                    group.LimitBytes = 90_000;
                    using EntryCache cache = Filled(group, entries: 1);
                    var random = new Random(number);
                    for (int index = 2; index < LongTests.Scale(10_000); index++)
                    {
                        using (await Reserve(group, random.Next(80_000)))
                            cache.Append([Entry(index, payload: 10_000)]);
                        cache.MarkPersisted(index);
                    }
                })
            );

        await Task.WhenAll(writers).WaitAsync(TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken);

        Assert.Equal(0, _root.TotalBytes);
    }

    [Fact]
    public void FindCaches_TellsWhyEachCacheWasOrWasNotEvicted()
    {
        _root.LimitBytes = 500_000;
        using var unregistered = new EntryCache(_root.Child("unregistered"));
        unregistered.Append(Entries(1, 20, payload: 10_000));
        using CachedEntries copy = unregistered.CopyRange(1, 4);
        _root.Report(copy);
        Filled(_root.Child("evicted"), entries: 1);
        Assert.True(_root.TryAdd(505_000 - _root.TotalBytes));
        _pressure.Register(new UserCache(_root.Child("own"), 5000));

        IReadOnlyList<CacheStatus> caches = _root.FindCaches(count: 2);

        Assert.Equal(["unregistered", "own", "evicted"], caches.Select(cache => cache.Node.Name));
        Assert.Equal(
            (false, 20 * Cost(10_000), 3 * Cost(10_000)),
            (caches[0].IsRegistered, caches[0].UnpersistedBytes, caches[0].SharedBytes)
        );
        Assert.Equal((5000, 5000, null), (caches[1].Bytes, caches[1].EvictableBytes, caches[1].LastEvictionAge));
        Assert.Equal(
            (1, 0, _pressure.EvictedBytes),
            (caches[2].EvictionsForRequests, caches[2].EvictionsForPressure, caches[2].EvictedBytes)
        );
    }

    private static Task<MemoryReservation> Reserve(MemoryTrace node, long bytes) =>
        node.ReserveAsync(bytes, TestContext.Current.CancellationToken).AsTask();

    private EntryCache Filled(MemoryTrace node, int entries)
    {
        var cache = new EntryCache(node);
        _pressure.Register(cache);
        cache.Append(Entries(1, entries, payload: 10_000));
        cache.MarkPersisted(entries);
        return cache;
    }
}
