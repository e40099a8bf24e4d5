using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The real <see cref="MemoryCache"/>, with its entries charged to the trace. Thread-safe.</summary>
/// <remarks>It is a subclass, because applications cast their cache to call <c>Clear</c> or <c>Compact</c>.</remarks>
internal sealed class TracedMemoryCache : MemoryCache, IMemoryCache, IEvictable
{
    // To ask the trace for room costs as much as several writes. So a small eviction goes on for the next writers, up to
    // so many entries and this part of the cache.
    private const int BatchEntries = 64;
    private const int CacheToBatchRatio = 64;

    private readonly MemoryCacheOptions _options;
    private readonly MemoryPressure _pressure;
    private readonly EntryStore _store;
    private readonly EntryCharger _charger;
    private readonly LinkFilter? _links;
    private readonly LostEntrySearch? _lostEntries;

    public TracedMemoryCache(
        IOptions<MemoryCacheOptions> options,
        IOptions<TracedMemoryCacheOptions> tracing,
        ILoggerFactory loggers,
        IServiceProvider services,
        MemoryTrace root,
        MemoryPressure pressure,
        MemoryCacheRegistration registration,
        CachePlatform platform,
        IMeterFactory meters
    )
        : base(options, loggers, meters)
    {
        (_options, _pressure) = (options.Value, pressure);
        var logger = new GuardedLogger(loggers);
        Trace = root.Child(tracing.Value.Name);
        Ledger = new MemoryCacheLedger(Trace);
        _links = _options.TrackLinkedCacheEntries ? new LinkFilter() : null;
        _lostEntries = _options.TrackStatistics ? new LostEntrySearch(this, Ledger) : null;
        _store = new EntryStore(this, _links, countsLookups: _options.TrackStatistics);
        var shapes = new TypeShapeCache(new ServiceTypes(registration.Services), platform.CanCompile);
        var singletons = new Singletons(services, registration, shapes);
        var sizer = new EntrySizer(shapes, singletons, tracing.Value.SizeOf, Trace, logger);
        _charger = new EntryCharger(Ledger, _store, sizer, shapes);
        Writer = new EntryWriter(this, _store, sizer, _charger, pressure);
        registration.Cache = this;
        pressure.Register(this);
    }

    public MemoryTrace Trace { get; }

    public MemoryCacheLedger Ledger { get; }

    public EntryWriter Writer { get; }

    public ReadValues ReadValues => _charger.ReadValues;

    public IEnumerable<object> CountedValues =>
        Ledger
            .ListEntries()
            .SelectMany(traced => traced.Entry is { } entry ? [entry.Key, entry.Value] : Array.Empty<object?>())
            .OfType<object>();

    public bool IsDisposed { get; private set; }

    public TimeSpan ScanInterval => _options.ExpirationScanFrequency;

    public long EvictableBytes => Ledger.MeasureEvictable(Now);

    /// <summary>The time of the cache's clock, in UTC ticks.</summary>
    public long Now => _options.Clock?.UtcNow.UtcTicks ?? DateTime.UtcNow.Ticks;

    ICacheEntry IMemoryCache.CreateEntry(object key)
    {
        ICacheEntry? linkScope = _links?.Open();
        try
        {
            _links?.NoteParent();
            return new PendingEntry(this, CreateEntry(key), linkScope);
        }
        catch
        {
            linkScope?.Dispose();
            throw;
        }
    }

    bool IMemoryCache.TryGetValue(object key, out object? value)
    {
        ICacheEntry? linkScope = _links?.Open();
        try
        {
            return EntryToken.Read(this, key, out value);
        }
        finally
        {
            LinkFilter.Close(linkScope);
        }
    }

    /// <summary>Counts what writes have left to the timer: late results, growing values, and lost entries.</summary>
    public void CountChanges()
    {
        _charger.CatchUpOnTimer();
        _lostEntries?.RunIfNeeded();
    }

    public long Evict(long bytes)
    {
        long now = Now;
        long batchBytes = Ledger.MeasureEvictable(now) / CacheToBatchRatio;
        long freed = 0;
        InlineArray16<Victim> buffer = default;
        Span<Victim> victims = buffer;
        for (int entries = 0; freed < bytes || entries < BatchEntries; entries += victims.Length)
        {
            long maxBytes = entries < BatchEntries ? batchBytes - freed : 0;
            (int count, long taken) = Ledger.TakeVictims(victims, now, bytes - freed, maxBytes);

            // The room is released in small steps, so that other writers can use it during a long eviction.
            freed += taken;
            Trace.Subtract(taken);
            RemoveAll(victims[..count]);
            if (count < victims.Length)
                break;
        }

        return freed;
    }

    protected override void Dispose(bool disposing)
    {
        IsDisposed = true;
        if (disposing)
        {
            _pressure.Unregister(this);
            Ledger.Close();
        }

        base.Dispose(disposing);
    }

    // A user's token may throw when it is unsubscribed, and the other victims are no longer counted either.
    private void RemoveAll(ReadOnlySpan<Victim> victims)
    {
        for (int index = 0; index < victims.Length; index++)
        {
            try
            {
                _store.Remove(victims[index]);
            }
            catch
            {
                RemoveAll(victims[(index + 1)..]);
                throw;
            }
        }
    }
}
