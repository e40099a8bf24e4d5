using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Pressure;

/// <summary>Usage is far below the marks here, so only waiting requests cause evictions.</summary>
public sealed class WaiterEvictionTests
{
    private readonly MemoryTrace _root = new("store");
    private readonly MemoryPressure _pressure;

    public WaiterEvictionTests() => _pressure = new MemoryPressure(new TraceMemoryUsage(_root, 1 << 30));

    [Fact]
    public void Check_EvictsUntilAllWaitersFit_AndNoFurther()
    {
        _root.LimitBytes = 640_000;
        EntryCache cache = Filled(_root.Child("log"), entries: 55);
        Task[] requests = [Reserve(_root.Child("requests"), 100_000), Reserve(_root.Child("requests"), 100)];

        _pressure.Check();

        Assert.All(requests, request => Assert.True(request.IsCompletedSuccessfully));
        Assert.Equal((28, 1), (cache.Count, _pressure.Evictions));
    }

    [Fact]
    public void Check_EvictsOnlyBelowTheLimitThatHoldsARequestUp()
    {
        MemoryTrace tenant = _root.Child("tenant");
        tenant.LimitBytes = 120_000;
        EntryCache outside = Filled(_root.Child("other"), entries: 50);
        EntryCache inside = Filled(tenant.Child("group"), entries: 10);
        Task request = Reserve(tenant.Child("requests"), 110_000);

        _pressure.Check();

        Assert.Equal((true, 0, 50), (request.IsCompletedSuccessfully, inside.Count, outside.Count));
    }

    [Fact]
    public void OneCheck_FollowsARequestFromLimitToLimit()
    {
        MemoryTrace group = _root.Child("group");
        (_root.LimitBytes, group.LimitBytes) = (300_000, 120_000);
        Filled(_root.Child("other"), entries: 25);
        Filled(group, entries: 4);
        Task request = Reserve(group, 110_000);

        _pressure.Check();

        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public void Check_KeepsTheCache_WhileNoEvictionCouldMakeRoom()
    {
        _root.LimitBytes = 200_000;
        EntryCache cache = Filled(_root, entries: 10);
        Assert.True(_root.TryReserve(60_000, out MemoryReservation? held));
        Task request = Reserve(_root, 150_000);

        _pressure.Check();
        Assert.Equal(10, cache.Count);

        held.Dispose();
        _pressure.Check();
        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public void Check_EvictsPayloadThatACopyTakesOutOfTheLimit()
    {
        MemoryTrace group = _root.Child("group");
        group.LimitBytes = 120_000;
        using CachedEntries copy = Filled(group, entries: 10).CopyRange(1, 11);
        _root.Child("apply").Report(copy);
        Task request = Reserve(group, 100_000);

        _pressure.Check();

        Assert.True(request.IsCompletedSuccessfully);
    }

    [Fact]
    public void Check_EvictsForWaiters_AlsoIfItsSourceCannotBeRead()
    {
        _root.LimitBytes = 120_000;
        var blind = new MemoryPressure(new CgroupMemoryUsage(Path.Combine(AppContext.BaseDirectory, "no-group")));
        blind.Register(Filled(_root, entries: 10));
        Task request = Reserve(_root, 100_000);

        Assert.Throws<FileNotFoundException>(() => blind.Check());

        Assert.True(request.IsCompletedSuccessfully);
    }

    private static Task<MemoryReservation> Reserve(MemoryTrace node, long bytes)
    {
        Task<MemoryReservation> request = node.ReserveAsync(bytes, TestContext.Current.CancellationToken).AsTask();
        Assert.False(request.IsCompleted);
        return request;
    }

    private EntryCache Filled(MemoryTrace node, int entries)
    {
        var cache = new EntryCache(node);
        _pressure.Register(cache);
        cache.Append(Entries(1, entries, payload: 10_000));
        cache.MarkPersisted(entries);
        return cache;
    }
}
