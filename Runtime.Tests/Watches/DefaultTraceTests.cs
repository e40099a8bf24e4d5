using System.Runtime.CompilerServices;
using MemTrace.Tests.Growth;
using MemTrace.Tests.Proofs;
using MemTrace.Tests.Subject;
using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Tests.Watches;

/// <summary>The only tests of this process that may use the default trace. Each leaves it empty.</summary>
[Collection(AloneCollection.Name)]
public sealed class DefaultTraceTests(DefaultTraceTests.FirstUse firstUse)
    : WatchTest,
        IClassFixture<DefaultTraceTests.FirstUse>
{
    private const int Size = 1 << 20;

    private static MemoryTrace Default => MemoryTrace.Default;

    [Fact]
    public void Default_PublishesFromItsFirstUse_UntilOtherMetricsReplaceItsOwn()
    {
        Assert.Equal((false, true), firstUse.WasCreated);
        Default.Child("a").Child("b").Add(5);
        Assert.Equal(5, Collect(Default, "memtrace.usage")[("process/a", "added")]);

        using (Root.IncludeDefault())
            Assert.Empty(Collect(Default, "memtrace.usage"));
        using (new MemoryTraceMetrics(Default, depth: 2))
            Assert.Equal(5, Collect(Default, "memtrace.usage")[("process/a/b", "added")]);

        Assert.Empty(Collect(Default, "memtrace.usage"));
        Default.Child("a").Child("b").Subtract(5);
    }

    [Fact]
    public void RootThatIncludedItBeforeItsFirstUse_HasItsBytes() => Assert.Equal(7, firstUse.IncludedBytes);

    [Fact]
    public void RecountOnIt_HasTheCountOfARootThatIncludesIt_OnlyIfItReachesThat()
    {
        var broker = new Broker();
        broker.Poison(new byte[Size]);
        using IDisposable included = Root.IncludeDefault();
        Root.Add(Size);

        Default.Recount(broker, included).ThrowIfUncounted();
        Assert.Throws<MemoryMismatchException>(() => Default.Recount(broker).ThrowIfUncounted());
    }

    [Fact]
    public void TestsOnIt_KnowTheWatchesAndCountsOfARootThatIncludesIt()
    {
        (var broker, long gauged) = (new Broker(), 0);
        broker.Poison(new byte[Size]);
        using IDisposable included = Root.IncludeDefault();
        Assert.Throws<MemoryMismatchException>(() => Default.Recount(broker).ThrowIfUncounted());
        Assert.Equal(5, Default.Repeat(() => Root.Add(5), included).DriftBytesPerRun);

        using IDisposable watch = Root.Watch(broker, self => self.Poisoned);
        using IDisposable gauge = Root.Gauge(broker, _ => gauged);

        Default.Recount(broker, included).ThrowIfUncounted();
        Assert.Throws<MemoryMismatchException>(() => Default.Recount(broker).ThrowIfUncounted());
        Assert.Equal(7, Default.Repeat(() => gauged += 7, included).DriftBytesPerRun);
        Assert.Equal(0, Default.Repeat(() => gauged += 7, broker).DriftBytesPerRun);
    }

    [Fact]
    public async Task EachRoot_HasAllOfIt_UnderItsOwnLimit_UntilThatEnds()
    {
        (MemoryTrace other, var broker) = (Timers.NewRoot("other"), new Broker());
        broker.Poison(new byte[Size]);
        using IDisposable early = Default.Child("gauge").Gauge(broker, _ => 2 * Size);
        IDisposable included = Root.IncludeDefault();
        using IDisposable includedToo = other.IncludeDefault();
        using IDisposable late = Default.Child("watch").Child("deep").Watch(broker, self => self.Poisoned);
        using MemoryReservation reserved = await Default.ReserveAsync(4 * Size, TestContext.Current.CancellationToken);
        Root.LimitBytes = 7 * Size;
        other.Add(8 * Size);

        Root.Measure();
        other.Measure();

        Assert.Equal((7, 15), (Root.TotalBytes / Size, other.TotalBytes / Size));
        Assert.Equal(1, Root.Child("process").Child("watch").Child("deep").TotalBytes / Size);
        Assert.Equal((false, null), (Root.TryAdd(1), Default.LimitBytes));

        included.Dispose();
        included.Dispose();
        Assert.Equal((0, 15), (Measure("process")[0], other.TotalBytes / Size));
        GC.KeepAlive(broker);
    }

    [Fact]
    public void WhatItsCachesCount_AndWhatTheRootWatchesToo_IsChargedOnce()
    {
        (byte[] cached, byte[] watched) = (new byte[Size], new byte[2 * Size]);
        using IDisposable included = Root.IncludeDefault();
        using var cache = new EntryCache(Default.Child("log"));
        cache.Append([new LogEntry(1, 1, 0, cached)]);
        using IDisposable watch = Default.Watch(this, _ => watched);
        Watch("own", new[] { cached, watched });

        Root.Measure();

        Assert.Equal(3, Root.TotalBytes / Size);
    }

    [Fact]
    public void PoolOutsideOfLimits_HoldsUpNothing()
    {
        using IDisposable included = Root.IncludeDefault();
        var pool = new TracedArrayPool<byte>(Default, options: new() { CountsTowardLimits = false });
        byte[] rented = pool.Rent(Size);

        Root.Measure();
        pool.Return(rented);

        Assert.Equal(0, Root.LimitedBytes);
    }

    [Fact]
    public void ItsRoots_AreRootsThere()
    {
        byte[] held = new byte[Size];
        using IDisposable included = Root.IncludeDefault();
        using IDisposable all = Default.WatchAll(held);

        Root.Measure();

        Assert.Equal((1, 1), (Root.TotalBytes / Size, Root.LastRecount!.RootCount));
        GC.KeepAlive(held);
    }

    [Fact]
    public void EndedRegistrationsAndRemovedNodes_LeaveAtTheNextReadings()
    {
        using IDisposable included = Root.IncludeDefault();
        IDisposable gauge = Default.Child("group").Child("queue").Gauge(this, _ => 5);
        Assert.Equal([5], Measure("process"));

        gauge.Dispose();
        Default.Remove("group");

        Assert.Equal([0], Measure("process"));
        Assert.Empty(Root.Child("process").GetChildren());
    }

    [Fact]
    public void Recount_HasOnlyTheCountsWhoseOwnersItsRootsReach()
    {
        (var own, var foreign) = (new Broker(), new List<byte[]>());
        own.Ready.Enqueue(new byte[Size]);
        own.InFlight.Add(new byte[2 * Size]);
        using IDisposable included = Root.IncludeDefault();
        using IDisposable gauge = Default.Child("Broker.Ready").Gauge(own, _ => Size);
        using IDisposable watch = Default.Watch(own, self => self.InFlight);
        using IDisposable foreignGauge = Default.Child("budget").Gauge(foreign, _ => 9 * Size);
        using IDisposable foreignWatch = Default.Watch(foreign, self => self);
        Root.Recount(own).ThrowIfUncounted(0);

        foreign.Add(new byte[30_000]);
        own.Poison(foreign[0]);
        MemoryRecount recount = Root.Recount(own);

        Assert.Equal(3, recount.CountedBytes / Size);
        Assert.StartsWith(
            "30,000 bytes",
            Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message
        );
        GC.KeepAlive(foreign);
    }

    [Fact]
    public void OnlyAnotherRoot_IncludesIt_AndOnlyOnce()
    {
        using IDisposable included = Root.IncludeDefault();

        Assert.All([Root, Root.Child("a"), Default], node =>
            Assert.Throws<InvalidOperationException>(node.IncludeDefault)
        );
    }

    [Fact]
    public void RootThatIsDropped_IsNotKeptAlive()
    {
        using IDisposable gauge = Default.Gauge(this, _ => 1);
        WeakReference root = Include();

        for (int collections = 0; collections < 3; collections++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }

        Assert.False(root.IsAlive);

        [MethodImpl(MethodImplOptions.NoInlining)]
        static WeakReference Include()
        {
            MemoryTrace root = new ManualTimers().NewRoot();
            root.IncludeDefault();
            root.Measure();
            return new(root);
        }
    }

    /// <summary>Creates the default trace, before any of the tests.</summary>
    public sealed class FirstUse
    {
        public FirstUse()
        {
            MemoryTrace root = new ManualTimers().NewRoot();
            using IDisposable included = root.IncludeDefault();
            bool wasCreated = MemoryTrace.IsDefaultCreated;
            using IDisposable gauge = Default.Gauge(this, _ => 7);
            root.Measure();
            (WasCreated, IncludedBytes) = ((wasCreated, MemoryTrace.IsDefaultCreated), root.TotalBytes);
        }

        public (bool Before, bool After) WasCreated { get; }

        public long IncludedBytes { get; }
    }
}
