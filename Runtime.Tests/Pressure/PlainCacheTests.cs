using MemTrace.Tests.Support;

namespace MemTrace.Tests.Pressure;

/// <summary>A simulated heap of 128 MB, whose ceiling is at 90%.</summary>
public sealed class PlainCacheTests
{
    private const long MB = 1_000_000;

    private SimulatedHost _host = new();

    [Fact]
    public void ExpiredEntries_GoFirst_AndSpareTheOthers()
    {
        Caches caches = Register(expiredBytes: 40 * MB, liveBytes: 40 * MB, otherBytes: 38 * MB);
        var counted = new HeapCache(_host.Root, _host.Heap);
        counted.Add(MB);
        _host.Pressure.Register(counted);

        Assert.False(_host.Pressure.MustReject(0));
        Assert.Equal((0, 40 * MB, MB), (caches.ExpiredBytes, caches.LiveBytes, counted.EvictableBytes));
    }

    [Theory]
    [InlineData(110)]
    [InlineData(10)]
    public void Cache_IsCompacted_UntilThereIsRoom(int megabytes)
    {
        Caches caches = Register(expiredBytes: 0, megabytes * MB, otherBytes: (118 - megabytes) * MB);

        Assert.False(_host.Pressure.MustReject(0));
        Assert.InRange(caches.LiveBytes, megabytes * MB / 4, megabytes * MB * 9 / 10);
    }

    [Fact]
    public void CacheThatFreesLittle_IsSparedForEverLonger()
    {
        Caches caches = Register(expiredBytes: 0, liveBytes: 100_000, otherBytes: 118 * MB);

        for (; _host.Now < 60_000; _host.Now += 100)
            Assert.True(_host.Pressure.MustReject(0));

        Assert.Equal(5, caches.Compactions);
    }

    [Fact]
    public void Garbage_OrALargeRequest_CostsNoEntry()
    {
        Caches caches = Register(expiredBytes: 0, liveBytes: 50 * MB, otherBytes: 68 * MB);
        _host.Heap.Drop(60 * MB);

        Assert.Equal((false, true), (_host.Pressure.MustReject(0), _host.Pressure.MustReject(100 * MB)));
        Assert.Equal(0, caches.Compactions);
    }

    [Fact]
    public void WithoutCollections_OnlyExpiredEntriesGo()
    {
        _host = new(new() { RequestsCollections = false });
        Caches caches = Register(expiredBytes: MB, liveBytes: 117 * MB, otherBytes: 0);

        _host.Pressure.Check();

        Assert.Equal((0, 0), (caches.ExpiredBytes, caches.Compactions));
    }

    [Fact]
    public void LimitOnACount_DoesNotSeeThem()
    {
        Caches caches = Register(expiredBytes: MB, liveBytes: MB, otherBytes: 0);
        _host.Root.LimitBytes = 100;
        _host.Root.Add(101);

        Assert.True(_host.Pressure.MustReject(0));
        Assert.Equal((MB, 0), (caches.ExpiredBytes, caches.Compactions));
    }

    private Caches Register(long expiredBytes, long liveBytes, long otherBytes)
    {
        var caches = new Caches(_host.Heap) { ExpiredBytes = expiredBytes, LiveBytes = liveBytes };
        _host.Heap.Keep(expiredBytes + liveBytes + otherBytes);
        _host.Heap.CollectByItself(isFull: true);
        _host.Pressure.Register(caches);
        return caches;
    }

    private sealed class Caches(SimulatedHeap heap) : IPlainCaches
    {
        public long ExpiredBytes { get; set; }

        public long LiveBytes { get; set; }

        public int Compactions { get; private set; }

        public bool DropExpired()
        {
            (long bytes, ExpiredBytes) = (ExpiredBytes, 0);
            heap.Drop(bytes);
            return bytes > 0;
        }

        public bool Compact(double share)
        {
            long bytes = (long)(share * LiveBytes);
            (LiveBytes, Compactions) = (LiveBytes - bytes, Compactions + 1);
            heap.Drop(bytes);
            return bytes > 0;
        }
    }
}
