namespace MemTrace.Tests.Tracing;

/// <summary>What a monitor reads from the trace of a busy store.</summary>
public sealed class LiveReadingTests : IDisposable
{
    private readonly MemoryTrace _root = new("store") { LimitBytes = 1 << 20 };
    private readonly EntryCache _cache;

    public LiveReadingTests()
    {
        _cache = new EntryCache(_root.Child("log"));
        _cache.Append([new LogEntry(1, 1, 0, new byte[100_000])]);
        _cache.MarkPersisted(1);
    }

    public void Dispose() => _cache.Dispose();

    [Fact]
    public void GetStatistics_ReadsOneNodeOrItsSubtree()
    {
        _root.Add(5);
        Assert.True(_root.Child("requests").TryReserve(7, out _));
        foreach (long index in (long[])[1, 1, 2])
            _cache.TryGetTerm(index, out _);

        MemoryTraceStatistics all = _root.GetStatistics();

        Assert.Equal((5, 7, 2, 1), (all.AddedBytes, all.ReservedBytes, all.Hits, all.Misses));
        Assert.Equal((_cache.Trace.Snapshot().Parts, _root.TotalBytes), (all.Parts, all.TotalBytes));
        Assert.Equal(5, _root.GetStatistics(includeDescendants: false).TotalBytes);
    }

    [Fact]
    public void GetChildren_LeavesOutPartsAndRemovedNodes()
    {
        _root.Remove(_root.Child("removed").Name);

        Assert.Equal([_cache.Trace], _root.GetChildren());
        Assert.Empty(_cache.Trace.GetChildren());
    }

    [Fact]
    public void FindLeaks_ListsACopyOnceItIsOldEnough()
    {
        using CachedEntries copy = _cache.CopyRange(1, 2);

        Assert.Empty(_root.FindLeaks(TimeSpan.FromMinutes(1)).Copies);
        Assert.True(SpinWait.SpinUntil(() => _root.FindLeaks(TimeSpan.FromMilliseconds(20)).Copies.Count == 1, 60_000));
        Assert.Throws<ArgumentOutOfRangeException>(() => _root.FindLeaks(TimeSpan.FromSeconds(-1)));
    }

    [Fact]
    public void PeakUnderALimit_IncludesATotalThatNobodyRead()
    {
        long cached = _root.TotalBytes;
        _root.Child("requests").Add(500);
        _root.Child("requests").Subtract(500);
        Assert.Equal(cached + 500, _root.PeakBytes);

        _root.ResetPeak();
        Assert.Equal(cached, _root.PeakBytes);
    }

    [Fact]
    public void BytesThatMoveBetweenNodes_CountOnceUnderALimit()
    {
        using CachedEntries first = _cache.CopyRange(1, 2);
        using CachedEntries second = _cache.CopyRange(1, 2);
        _root.Child("apply").Report(first);
        _root.Child("replication").Report(second);
        long before = _root.TotalBytes;

        _cache.Evict(EvictionScope.All);
        first.Dispose();

        Assert.True(_root.Child("replication").TotalBytes > 100_000);
        Assert.Equal(before, _root.PeakBytes);
    }
}
