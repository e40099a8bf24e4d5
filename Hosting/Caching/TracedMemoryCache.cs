using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The real <see cref="MemoryCache"/>, with its entries charged to the trace. Thread-safe.</summary>
/// <remarks>It is a subclass, because applications cast their cache to call <c>Clear</c> or <c>Compact</c>.</remarks>
internal sealed class TracedMemoryCache : MemoryCache, IMemoryCache, IEvictable
{
    // A compaction sorts all entries, so each one must make room for many requests.
    private const double SmallestCompaction = 0.1;

    private readonly MemoryCacheLedger _ledger;
    private readonly MemoryPressure _pressure;

    public TracedMemoryCache(
        IOptions<MemoryCacheOptions> options,
        ILoggerFactory loggers,
        MemoryCacheLedger ledger,
        MemoryPressure pressure
    )
        : base(options, loggers)
    {
        (_ledger, _pressure) = (ledger, pressure);
        pressure.Register(this);
    }

    public MemoryTrace Trace => _ledger.Trace;

    public long EvictableBytes => _ledger.EvictableBytes;

    ICacheEntry IMemoryCache.CreateEntry(object key) => new PendingEntry(CreateEntry(key), this);

    void IMemoryCache.Remove(object key)
    {
        EntryCharge? charge = _ledger.Find(key);
        Remove(key);
        charge?.Release();
    }

    // Compact takes a share of the entries, not of the bytes. So the least share doubles until enough bytes are gone.
    public long Evict(long bytes)
    {
        long freed = 0;
        double leastShare = SmallestCompaction;
        while (true)
        {
            double share = Math.Max(leastShare, (double)bytes / Math.Max(1, EvictableBytes));
            (long gone, long released) = CompactAndRelease(Math.Min(1, share));
            (bytes, freed) = (bytes - gone, freed + released);
            if (bytes <= 0 || share >= 1)
                return freed;
            leastShare *= 2;
        }
    }

    /// <summary>Sets an entry. One without room is removed at once, so the old value is gone and its callbacks run.</summary>
    public void Commit(ICacheEntry entry, object? value)
    {
        EntryCharge? replaced = _ledger.Find(entry.Key);
        EntryCharge? charge = _ledger.TryCharge(entry.Key, value, entry.Priority);
        try
        {
            // It comes first, so that a slow callback of the user's does not delay it.
            if (charge is not null)
                entry.PostEvictionCallbacks.Insert(0, new() { EvictionCallback = (_, _, _, _) => charge.NoteGone() });
            entry.Value = value;
            entry.Dispose();
        }
        catch
        {
            charge?.Release();
            throw;
        }

        if (charge is null)
            Remove(entry.Key);
        else
            _ledger.NoteCommitted(charge);
        replaced?.Release();
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _pressure.Unregister(this);
            _ledger.Committed().ForEach(charge => charge.Release());
        }

        base.Dispose(disposing);
    }

    // The cache tells only later which entries it has removed, so the keys are compared. Gone includes what other threads
    // have released meanwhile.
    private (long Gone, long Released) CompactAndRelease(double share)
    {
        List<EntryCharge> charges = _ledger.Committed();
        charges.ForEach(charge => charge.BeginWatch());
        HashSet<object>? kept = null;
        (long gone, long released) = (0, 0);
        try
        {
            Compact(share);
            kept = [.. Keys];
        }
        finally
        {
            foreach (EntryCharge charge in charges)
            {
                released += charge.EndWatch(isMissing: kept is not null && !kept.Contains(charge.Key));
                gone += charge.IsReleased ? charge.Bytes ?? 0 : 0;
            }
        }

        return (gone, released);
    }
}
