namespace MemTrace;

/// <summary>The bytes that were evicted for one limit since the last full collection. One thread adds, and any reads.</summary>
/// <remarks>
/// Until any collection runs, they are certainly still there. After a young one, nobody knows: subtracting them could admit too
/// much, and ignoring them could evict too much.
/// </remarks>
internal sealed class EvictedGarbage(IHeap heap)
{
    private volatile Evictions _last = new(Bytes: 0, RecentBytes: 0, AfterCollection: 0);

    public long Bytes =>
        _last is { Bytes: > 0 } last && heap.LastFullCollection <= last.AfterCollection ? last.Bytes : 0;

    /// <summary>The part that was evicted since the last collection of any kind.</summary>
    public long UncollectedBytes =>
        _last is var last && heap.Collections == last.AfterCollection ? last.RecentBytes : 0;

    /// <summary>The rest, which a young collection may have freed.</summary>
    public long DoubtfulBytes => Bytes - UncollectedBytes;

    public void Add(long bytes)
    {
        if (bytes > 0)
            _last = new(Saturating.Add(Bytes, bytes), Saturating.Add(UncollectedBytes, bytes), heap.Collections);
    }

    private sealed record Evictions(long Bytes, long RecentBytes, long AfterCollection);
}
