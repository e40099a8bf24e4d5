namespace MemTrace.Benchmarks;

/// <summary>An <see cref="EntryCache"/> whose copies are reported to another node.</summary>
internal sealed class TracedLog : ILog
{
    private readonly EntryCache _cache;
    private readonly MemoryTrace _apply;

    public TracedLog(PayloadPolicy policy)
    {
        var root = new MemoryTrace("store");
        _cache = new EntryCache(root.Child("raft"), new EntryCacheOptions { PayloadPolicy = policy });
        _apply = root.Child("apply");
    }

    public void Append(ReadOnlySpan<LogEntry> entries)
    {
        _cache.Append(entries);
        _cache.MarkPersisted(_cache.LastIndex);
    }

    public void Apply(long first, long end)
    {
        using CachedEntries copy = _cache.CopyRange(first, end);
        _apply.Report(copy);
    }

    public void CompactTo(long index) => _cache.CompactTo(index);
}
