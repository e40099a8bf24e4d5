using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Caching;

/// <summary>A cache that was large for a while.</summary>
public sealed class BacklogTests
{
    private const int Backlog = 60_000;

    private readonly MemoryTrace _trace = new("raft");
    private readonly EntryCache _cache;

    public BacklogTests()
    {
        _cache = new EntryCache(_trace);
        _cache.Append([
            .. Enumerable.Range(1, Backlog).Select(index => new LogEntry(index, 1, 0, new byte[8], new byte[8])),
        ]);
        _cache.MarkPersisted(Backlog);
    }

    [Fact]
    public void Compaction_ShrinksTheTables_AndKeepsWhoPaysForDanglingPayload()
    {
        (CachedEntries Copy, MemoryTrace Node)[] copies =
        [
            (_cache.CopyRange(5, 9), _trace.Child("first")),
            (_cache.CopyRange(3, 7), _trace.Child("second")),
            (_cache.CopyRange(Backlog - 3, Backlog), _trace),
        ];
        foreach ((CachedEntries copy, MemoryTrace node) in copies)
            node.Report(copy);
        long storage = _trace.Snapshot().Parts.Storage;

        _cache.CompactTo(Backlog - 10);
        _cache.CompactTo(Backlog - 1);

        Assert.InRange(_trace.Snapshot().Parts.Storage, 1, storage / 20);
        Recount.AssertExact(_cache, copies);
        copies[0].Copy.Dispose();
        Recount.AssertExact(_cache, copies[1..]);
    }

    [Theory]
    [InlineData(EvictionScope.Half)]
    [InlineData(EvictionScope.All)]
    public void Eviction_AllocatesNothing(EvictionScope scope)
    {
        GC.Collect(0);

        long before = GC.GetAllocatedBytesForCurrentThread();
        _cache.Evict(scope);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1000);
    }

    [Fact]
    public void Append_AfterACollection_AllocatesNothing()
    {
        LogEntry[] next = Entries(Backlog + 1, 1);
        GC.Collect(1, GCCollectionMode.Forced, blocking: true, compacting: true);

        long before = GC.GetAllocatedBytesForCurrentThread();
        _cache.Append(next);

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
    }
}
