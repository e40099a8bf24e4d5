using System.Runtime.CompilerServices;
using MemTrace.Tests.Eviction;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Heaps.Tests;

/// <summary>Sources that show freed bytes only after a garbage collection.</summary>
[OwnProcess]
public sealed class GarbageCollectionTests
{
    private const int JobBytes = 64 << 20;

    private readonly Source _source = new();

    [Fact]
    public void EvictedBytes_AreNotSubtractedAgain_AfterAYoungCollection()
    {
        using var cache = new EntryCache(new MemoryTrace("raft"));
        cache.Append(Entries(1, 100));
        cache.MarkPersisted(100);
        var pressure = new MemoryPressure(_source, new MemoryPressureOptions { RequestsCollections = false });
        pressure.Register(cache);
        GC.Collect();
        Assert.Equal(MemoryPressureLevel.Normal, pressure.Check());

        // The evicted bytes are freed, and as many new ones take their place.
        GC.Collect(0);

        Assert.Equal(MemoryPressureLevel.High, pressure.Check());
        Assert.True(pressure.MustReject(1));
    }

    [Fact]
    public void AfterAYoungCollection_EvictionWaitsForAFullOne()
    {
        using EntryCache first = new(new MemoryTrace("first"));
        using EntryCache second = new(new MemoryTrace("second"));
        var pressure = new MemoryPressure(_source, new MemoryPressureOptions { RequestsCollections = false });
        foreach (EntryCache cache in (EntryCache[])[first, second, second])
        {
            cache.Append(Entries(1, 100));
            cache.MarkPersisted(100);
            pressure.Register(cache);
        }

        GC.Collect();
        pressure.Check();
        GC.Collect(0);
        pressure.Check();
        Assert.Equal(1, pressure.Evictions);

        GC.Collect();
        pressure.Check();
        Assert.Equal((0, 0), (first.Count, second.Count));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void UsageThatStaysHigh_StartsAFullCollection_UnlessThatIsTurnedOff(bool requests, int collections)
    {
        var pressure = new MemoryPressure(_source, new MemoryPressureOptions { RequestsCollections = requests });
        GC.Collect();
        int before = OwnHeap.FullCollections;

        pressure.Check();

        Assert.Equal(collections, OwnHeap.FullCollections - before);
    }

    [Fact]
    public void ChecksThatFollowEachOther_DoNotEachStartACollection()
    {
        const int Checks = 100;
        var pressure = new MemoryPressure(_source, options: null, ManagedHeap.Instance, clock: () => 0);
        GC.Collect();
        int before = OwnHeap.FullCollections;

        for (int check = 0; check < Checks; check++)
            pressure.Check();

        Assert.InRange(OwnHeap.FullCollections - before, 1, 10);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void FullHeap_IsEvictedOnlyIfItIsAlive(bool isAlive)
    {
        var cache = new UserCache(new MemoryTrace("store"), 1000);
        long heap = OwnHeap.GetTotalMemory(forceFullCollection: true);
        var options = new MemoryPressureOptions
        {
            LimitBytes = heap + JobBytes / 2,
            HighMark = 0.99,
            NearHighMark = 0.99,
        };
        var pressure = new MemoryPressure(new GarbageCollectorMemoryUsage(), options);
        pressure.Register(cache);
        List<byte[]> job = [];
        RunJob(job, keepsResult: isAlive);

        pressure.Check();

        Assert.Equal(isAlive ? 0 : 1000, cache.EvictableBytes);
        GC.KeepAlive(job);
    }

    [Fact]
    public void Decommitting_ReturnsFreedMemory()
    {
        RunJob([], keepsResult: false);
        long before = ManagedHeap.Instance.Read().CommittedBytes;

        ManagedHeap.Instance.Collect(CollectionKind.Decommitting);

        Assert.InRange(ManagedHeap.Instance.Read().CommittedBytes, 1, before - JobBytes / 2);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void RunJob(List<byte[]> results, bool keepsResult)
    {
        results.Add(new byte[JobBytes]);
        GC.Collect();
        if (!keepsResult)
            results.Clear();
    }

    private sealed class Source : IMemoryUsageSource
    {
        public bool ShowsFreedBytesAtOnce => false;

        public MemoryUsage Read() => new(UsedBytes: 100_000, LimitBytes: 100_000);
    }
}
