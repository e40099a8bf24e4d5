using System.Runtime.CompilerServices;
using MemTrace.Tests.Eviction;
using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

/// <summary>Measured bytes under a limit of 100 blocks. The tests count the process's full collections.</summary>
[OwnProcess]
public sealed class DeadOwnerTests : WatchTest
{
    private readonly List<byte[][]> _owners = [];

    // A check waits for its collection until this clock has moved on.
    private long _now;

    public DeadOwnerTests() => Root.LimitBytes = 100 * BlockBytes;

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void DeadOwners_CauseNoEviction(bool areWatched, bool isTraceTheSource)
    {
        MemoryPressure pressure = isTraceTheSource ? NewPressure() : NewPressure(source: new NoUsage(), trace: Root);
        UserCache cache = NewCache(pressure, blocks: 30);
        AddOwners(65, areWatched);
        _owners.Clear();

        Assert.Equal(MemoryPressureLevel.Normal, pressure.Check());

        Assert.Equal((30 * BlockBytes, 30 * BlockBytes), (cache.EvictableBytes, Root.TotalBytes));
    }

    [Fact]
    public void LiveOwners_CauseAnEviction_AfterOneCollection()
    {
        MemoryPressure pressure = NewPressure();
        UserCache cache = NewCache(pressure, blocks: 30);
        AddOwners(65);

        Assert.Equal(1, CollectionsOf(pressure));

        Assert.Equal(5 * BlockBytes, cache.EvictableBytes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void OwnersThatDieRightAfterACollection_CauseNoEviction(bool isTraceTheSource)
    {
        MemoryPressure pressure = isTraceTheSource ? NewPressure() : NewPressure(source: new NoUsage(), trace: Root);
        UserCache cache = NewCache(pressure, blocks: 30);
        AddDeadOwners(65);
        pressure.Check();
        AddDeadOwners(65);

        Assert.Equal((1, MemoryPressureLevel.Normal), (CollectionsOf(pressure), pressure.Level));

        Assert.Equal(30 * BlockBytes, cache.EvictableBytes);
    }

    [Fact]
    public async Task DeadOwners_HoldUpNoWaiter_AtAnInnerLimitThatIsNotNear()
    {
        MemoryTrace node = Root.Child("sessions");
        node.LimitBytes = 20 * BlockBytes;
        AddDeadOwners(10);
        ValueTask<MemoryReservation> request = node.ReserveAsync(
            15 * BlockBytes,
            TestContext.Current.CancellationToken
        );
        Assert.Single(Root.FindWaiters());

        NewPressure().Check();

        Assert.Empty(Root.FindWaiters());
        (await request).Dispose();
    }

    [Fact]
    public void RefusedReservation_FitsAfterACheck_ThatKnowsTheTreeOnlyByACache()
    {
        MemoryPressure pressure = NewPressure(source: new NoUsage());
        NewCache(pressure, blocks: 0);
        AddDeadOwners(50);
        Assert.False(Root.TryReserve(60 * BlockBytes, out _));

        pressure.Check();

        Assert.True(Root.TryReserve(60 * BlockBytes, out _));
    }

    [Theory]
    [InlineData(60, 1)]
    [InlineData(101, 0)]
    public void RejectedWrite_CausesACollection_IfItCouldFitTheBudget(int blocks, int collections)
    {
        Root.LimitBytes = null;
        MemoryPressure pressure = NewPressure(new TraceMemoryUsage(Root, 100 * BlockBytes));
        AddDeadOwners(50);
        Assert.Equal(0, CollectionsOf(pressure));
        Assert.True(pressure.MustReject(blocks * BlockBytes));

        Assert.Equal(collections, CollectionsOf(pressure));

        Assert.Equal(collections == 0, pressure.MustReject(blocks * BlockBytes));
    }

    [Fact]
    public void WithoutRequestsCollections_ACheckEvictsAtOnce()
    {
        var pressure = new MemoryPressure(new TraceMemoryUsage(Root), new() { RequestsCollections = false });
        UserCache cache = NewCache(pressure, blocks: 30);
        AddDeadOwners(65);

        Assert.Equal((0, 5 * BlockBytes), (CollectionsOf(pressure), cache.EvictableBytes));
    }

    [Fact]
    public void NoGCRegion_IsNotEnded()
    {
        MemoryPressure pressure = NewPressure();
        AddOwners(95);
        Assert.True(OwnHeap.TryStartNoGCRegion(16_000_000));

        int collections = CollectionsOf(pressure);
        GC.EndNoGCRegion();

        Assert.Equal(0, collections);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(65, false)]
    public void FullCache_CausesNoCollection_BesideFewOrUnlimitedBytes(int blocks, bool areLimited)
    {
        Root.LimitsWatchedBytes = areLimited;
        MemoryPressure pressure = NewPressure();
        NewCache(pressure, blocks: 95);
        AddOwners(blocks, areWatched: true);

        Assert.Equal((0, 1), (CollectionsOf(pressure), pressure.Evictions));
    }

    [Fact]
    public void TreeWithoutARegistration_GetsNoSamplersAndNoCollection()
    {
        MemoryPressure pressure = NewPressure();
        NewCache(pressure, blocks: 95);
        Root.Measure();

        Assert.Equal(0, CollectionsOf(pressure));

        Assert.Null(Root.EnsureTree().Samplers);
    }

    [Fact]
    public void WhileOwnersStayAlive_ThePausesGrow()
    {
        MemoryPressure pressure = NewPressure();
        AddOwners(85);

        int collections = 0;
        for (; _now < 60_000; _now += 500)
            collections += CollectionsOf(pressure);

        Assert.InRange(collections, 2, 6);
    }

    [Fact]
    public void FunctionThatBlocks_DelaysAnEviction_ButNotForEver()
    {
        using var release = new ManualResetEventSlim();
        using var returned = new ManualResetEventSlim();
        MemoryPressure pressure = NewPressure();
        UserCache cache = NewCache(pressure, blocks: 30);
        AddOwners(65);
        using IDisposable gauge = Root.Gauge(this, Wait);
        Watch("watched", Block());
        try
        {
            pressure.Check();
            Assert.Equal(30 * BlockBytes, cache.EvictableBytes);

            // The timer of the watched fields reads again meanwhile.
            Timers.Running[^1].Fire();
            Assert.Equal(BlockBytes, Root.Child("watched").TotalBytes);

            _now += 10_000;
            pressure.Check();
            Assert.Equal(4 * BlockBytes, cache.EvictableBytes);
        }
        finally
        {
            release.Set();
            returned.Wait(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        }

        long Wait(DeadOwnerTests _)
        {
            Interlocked.Add(ref _now, 2000);
            release.Wait();
            returned.Set();
            return 0;
        }
    }

    private static int CollectionsOf(MemoryPressure pressure)
    {
        int before = OwnHeap.FullCollections;
        pressure.Check();
        return OwnHeap.FullCollections - before;
    }

    private MemoryPressure NewPressure(IMemoryUsageSource? source = null, MemoryTrace? trace = null) =>
        new(source ?? new TraceMemoryUsage(Root), new() { Trace = trace }, ManagedHeap.Instance, () =>
            Volatile.Read(ref _now)
        );

    private UserCache NewCache(MemoryPressure pressure, int blocks)
    {
        var cache = new UserCache(Root.Child("cache"), blocks * BlockBytes);
        pressure.Register(cache);
        return cache;
    }

    private void AddDeadOwners(int blocks)
    {
        AddOwners(blocks);
        _owners.Clear();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void AddOwners(int blocks, bool areWatched = false)
    {
        for (int count = 0; count < blocks; count++)
        {
            _owners.Add([Block()]);
            if (areWatched)
                Root.Child("sessions").Watch(_owners[^1], static self => self[0]);
            else
                Root.Child("sessions").Gauge(_owners[^1], static _ => BlockBytes);
        }

        // Only a full collection finds old owners dead.
        GC.Collect(1);
        GC.Collect(1);
        Root.Measure();
    }

    private sealed class NoUsage : IMemoryUsageSource
    {
        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => new(0, long.MaxValue);
    }
}
