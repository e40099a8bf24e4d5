using MemTrace.Tests.Support;

namespace MemTrace.Tests.Pressure;

/// <summary>A simulated heap of 128 MB, whose ceiling is at 90%.</summary>
public sealed class PlainCacheTests
{
    private const long MB = 1_000_000;

    private readonly SimulatedHeap _heap = new(128 * MB);
    private readonly MemoryTrace _root = new("app");
    private long _now;

    [Fact]
    public void ExpiredEntries_GoFirst_AndSpareTheCountedCaches()
    {
        (MemoryPressure pressure, Caches caches) = Register(expiredBytes: 40 * MB, otherBytes: 78 * MB);
        var counted = new HeapCache(_root, _heap);
        counted.Add(MB);
        pressure.Register(counted);

        Assert.False(pressure.MustReject(0));
        Assert.Equal((0, MB), (caches.ExpiredBytes, counted.EvictableBytes));
    }

    [Fact]
    public void SearchThatFreesTooLittle_IsRepeatedTwiceASecondAtMost()
    {
        (MemoryPressure pressure, Caches caches) = Register(expiredBytes: 0, otherBytes: 118 * MB);

        for (; _now < 10_000; _now += 100)
            Assert.True(pressure.MustReject(0));

        Assert.Equal(20, caches.Searches);
    }

    [Fact]
    public void Garbage_OrALargeRequest_CausesNoSearch()
    {
        (MemoryPressure pressure, Caches caches) = Register(expiredBytes: 0, otherBytes: 118 * MB);
        _heap.Drop(60 * MB);

        Assert.Equal((false, true), (pressure.MustReject(0), pressure.MustReject(100 * MB)));
        Assert.Equal(0, caches.Searches);
    }

    [Fact]
    public void WithoutCollections_ExpiredEntriesStillGo()
    {
        (MemoryPressure pressure, Caches caches) = Register(MB, 117 * MB, new() { RequestsCollections = false });

        pressure.Check();

        Assert.Equal(0, caches.ExpiredBytes);
    }

    [Fact]
    public void LimitOnACount_DoesNotSeeThem()
    {
        (MemoryPressure pressure, Caches caches) = Register(expiredBytes: MB, otherBytes: 0);
        _root.LimitBytes = 100;
        _root.Add(101);

        Assert.True(pressure.MustReject(0));
        Assert.Equal(MB, caches.ExpiredBytes);
    }

    private (MemoryPressure, Caches) Register(long expiredBytes, long otherBytes, MemoryPressureOptions? options = null)
    {
        var pressure = new MemoryPressure(new TraceMemoryUsage(_root), options, _heap, () => _now);
        var caches = new Caches(_heap) { ExpiredBytes = expiredBytes };
        _heap.Keep(expiredBytes + otherBytes);
        _heap.CollectByItself(isFull: true);
        pressure.Register(caches);
        return (pressure, caches);
    }

    private sealed class Caches(SimulatedHeap heap) : IPlainCaches
    {
        public long ExpiredBytes { get; set; }

        public int Searches { get; private set; }

        public bool DropExpired()
        {
            (long bytes, ExpiredBytes, Searches) = (ExpiredBytes, 0, Searches + 1);
            heap.Drop(bytes);
            return bytes > 0;
        }
    }
}
