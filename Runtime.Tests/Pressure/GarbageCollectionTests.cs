using System.Runtime.CompilerServices;
using MemTrace.Tests.Eviction;
using MemTrace.Tests.Proofs;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Pressure;

/// <summary>Sources that show freed bytes only after a garbage collection. Other tests' collections would disturb these.</summary>
[Collection(AloneCollection.Name)]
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
        int before = GC.CollectionCount(GC.MaxGeneration);

        pressure.Check();

        Assert.Equal(collections, GC.CollectionCount(GC.MaxGeneration) - before);
    }

    [Fact]
    public void ChecksThatFollowEachOther_DoNotEachStartACollection()
    {
        const int Checks = 100;
        var pressure = new MemoryPressure(_source);
        GC.Collect();
        int before = GC.CollectionCount(GC.MaxGeneration);

        for (int check = 0; check < Checks; check++)
            pressure.Check();

        Assert.InRange(GC.CollectionCount(GC.MaxGeneration) - before, 1, 10);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void FullHeap_IsEvictedOnlyIfItIsAlive(bool isAlive)
    {
        var cache = new UserCache(new MemoryTrace("store"), 1000);
        long heap = GC.GetTotalMemory(forceFullCollection: true);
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

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Garbage_IsReturnedToTheOperatingSystem_OnlyIfItIsMostOfTheHeap(bool isMost)
    {
        byte[] state = new byte[isMost ? 0 : 2 * JobBytes];
        long live = GC.GetTotalMemory(forceFullCollection: true);
        RunJob([], keepsResult: false, JobBytes + (isMost ? live : 0));
        var usage = new MemoryMeasure(MemoryMeasureKind.Process, JobBytes, JobBytes);
        var check = new GarbageCheck(() => usage, new(), new(areAllowed: true, clock: () => 0));
        int before = GC.CollectionCount(GC.MaxGeneration);

        Assert.False(check.IsOnlyGarbage(ref usage, cachedBytes: 1));

        // The first collection finds the garbage, and a second one returns its memory.
        Assert.Equal(isMost ? 2 : 1, GC.CollectionCount(GC.MaxGeneration) - before);
        GC.KeepAlive(state);
    }

    [Fact]
    public void AfterACollectionHasEndedThePressure_GrowthIsGarbage_UnlessTheCachesHaveItOrTheLimitIsNear()
    {
        MemoryMeasure high = new(MemoryMeasureKind.Heap, 940 << 10, 1 << 20);
        var check = new GarbageCheck(
            () => new(MemoryMeasureKind.Heap, 0, 1 << 20),
            new(),
            new(areAllowed: true, clock: () => 0)
        );
        GC.Collect();
        Assert.True(IsOnlyGarbage(high, cachedBytes: 1));
        GC.Collect();
        byte[] growth = new byte[1 << 20];

        Assert.True(IsOnlyGarbage(high, cachedBytes: 1));
        Assert.False(IsOnlyGarbage(high, cachedBytes: GC.GetTotalMemory(false) - growth.Length / 2));
        Assert.False(IsOnlyGarbage(new(MemoryMeasureKind.Heap, 990 << 10, 1 << 20), cachedBytes: 1));
        GC.KeepAlive(growth);

        bool IsOnlyGarbage(MemoryMeasure usage, long cachedBytes) => check.IsOnlyGarbage(ref usage, cachedBytes);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void RunJob(List<byte[]> results, bool keepsResult, long bytes = JobBytes)
    {
        results.Add(new byte[bytes]);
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
