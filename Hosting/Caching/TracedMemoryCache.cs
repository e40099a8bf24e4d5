using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The real <see cref="MemoryCache"/>, with its entries charged to the trace. Thread-safe.</summary>
/// <remarks>It is a subclass, because applications cast their cache to call <c>Clear</c> or <c>Compact</c>.</remarks>
internal sealed class TracedMemoryCache : MemoryCache, IMemoryCache, IEvictable
{
    private readonly MemoryCacheOptions _options;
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
        (_options, _ledger, _pressure) = (options.Value, ledger, pressure);
        ledger.HasCache = true;
        pressure.Register(this);
    }

    public MemoryTrace Trace => _ledger.Trace;

    public long EvictableBytes => _ledger.EvictableBytes + _ledger.PinnedExpiries.MeasureExpired(Now);

    private long Now => _options.Clock?.UtcNow.UtcTicks ?? DateTime.UtcNow.Ticks;

    ICacheEntry IMemoryCache.CreateEntry(object key) => new PendingEntry(CreateEntry(key), this);

    // The real cache does not tell when an entry was last used.
    bool IMemoryCache.TryGetValue(object key, out object? value)
    {
        if (!TryGetValue(key, out value))
            return false;

        _ledger.Find(key)?.LastUsedAt = Now;
        return true;
    }

    void IMemoryCache.Remove(object key)
    {
        List<TracedEntry>? removed = _ledger.Find(key)?.Committed();
        Remove(key);
        removed?.ForEach(entry => entry.Release());
    }

    public long Evict(long bytes)
    {
        (long before, long sweptAt) = (Trace.TotalBytes, Now);
        RemoveExpired();
        ReleaseMissing();
        _ledger.PinnedExpiries.RenewSurvivors(sweptAt);

        // The difference includes what other threads have evicted and report themselves, so no more is claimed than needed.
        long swept = Math.Clamp(before - Trace.TotalBytes, 0, bytes);
        if (swept == bytes)
            return swept;

        long evicted = KeyEviction.Evict(_ledger, bytes - swept);
        RemoveExpired();
        return swept + evicted;
    }

    /// <summary>Sets an entry. One without room is removed at once, so the old value is gone and its callbacks run.</summary>
    public void Commit(ICacheEntry entry, object? value)
    {
        TracedEntry traced = _ledger.BeginWrite(entry, value);
        KeyCharge charge = traced.Charge;
        try
        {
            List<TracedEntry> replaced = charge.Committed();
            bool hasRoom = charge.TryGrowFor(traced);
            traced.AttachCallbacks();

            // A linked entry inherits the tokens of all entries that it reads, and would keep their values alive.
            if (!_options.TrackLinkedCacheEntries)
                entry.ExpirationTokens.Add(new RemovalToken(traced));
            entry.Value = value;
            entry.Dispose();

            charge.LastUsedAt = Now;
            replaced.ForEach(old => old.Release());
            if (hasRoom)
                charge.NoteCommitted(traced);
            else
                Refuse(traced);
        }
        catch
        {
            traced.Release();
            throw;
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _pressure.Unregister(this);
            _ledger.Committed().ForEach(entry => entry.Release());
        }

        base.Dispose(disposing);
    }

    private void Refuse(TracedEntry entry)
    {
        entry.NoteRefused();
        Remove(entry.Charge.Key);
        entry.Release();
    }

    private void RemoveExpired() => Compact(0);

    // An entry without a RemovalToken reports its removal late. One that is set during Clear may never report it.
    private void ReleaseMissing()
    {
        if (Count >= _ledger.Entries)
            return;

        List<TracedEntry> committed = _ledger.Committed();
        HashSet<object> kept = [.. Keys];
        foreach (TracedEntry entry in committed.Where(entry => !kept.Contains(entry.Charge.Key)))
            entry.Release();
    }
}
