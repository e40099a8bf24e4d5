using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The real <see cref="MemoryCache"/>, with its entries charged to the trace. Thread-safe.</summary>
/// <remarks>
/// It is a subclass, because applications cast their cache to call <c>Clear</c> or <c>Compact</c>. Only writes are
/// intercepted. Reads run the code of the real cache alone.
/// </remarks>
internal sealed class TracedMemoryCache : MemoryCache, IMemoryCache, IEvictable
{
    // To ask the trace for room costs as much as several writes. So a small eviction goes on for the next writers, up to
    // so many entries and this part of the cache.
    private const int BatchEntries = 64;
    private const int CacheToBatchRatio = 64;

    // A cache without writes must count its late results too.
    private const int WritesPerCheck = 4096;

    private readonly MemoryCacheOptions _options;
    private readonly MemoryPressure _pressure;
    private readonly IEntryAccess _access;
    private readonly EntryCharger _charger;
    private readonly EntryWriter _writer;

    public TracedMemoryCache(
        IOptions<MemoryCacheOptions> options,
        IOptions<TracedMemoryCacheOptions> tracing,
        ILoggerFactory loggers,
        MemoryTrace root,
        MemoryPressure pressure,
        MemoryCacheRegistration registration,
        CachePlatform platform
    )
        : base(options, loggers)
    {
        (_options, _pressure) = (options.Value, pressure);
        var logger = new GuardedLogger(loggers);
        _access = platform.HasKnownInternals
            ? new DirectEntryAccess(this, _options.TrackLinkedCacheEntries)
            : new PublicEntryAccess(this);
        if (!platform.HasKnownInternals)
            logger.MemoryCacheVersionUnknown(typeof(MemoryCache).Assembly.GetName().Version);

        Trace = root.Child(tracing.Value.Name);
        Ledger = new MemoryCacheLedger(Trace, _access);
        var shapes = new TypeShapes(new ServiceTypes(registration.Services), platform.CanCompile);
        var sizer = new EntrySizer(shapes, Trace, _access, logger);
        _charger = new EntryCharger(Ledger, _access, sizer, new RemeasureQueue(shapes));
        _writer = new EntryWriter(this, _access, sizer, _charger, tracing.Value.SizeOf);
        registration.Cache = this;
        pressure.Register(this);
    }

    public MemoryTrace Trace { get; }

    public MemoryCacheLedger Ledger { get; }

    public long EvictableBytes => Ledger.MeasureEvictable(Now);

    /// <summary>The time of the cache's clock, in UTC ticks.</summary>
    public long Now => _options.Clock?.UtcNow.UtcTicks ?? DateTime.UtcNow.Ticks;

    ICacheEntry IMemoryCache.CreateEntry(object key) => new PendingEntry(CreateEntry(key), _writer);

    /// <summary>Counts what tasks, lazy values and growing values have gained since they were set.</summary>
    public void CountChanges() => _charger.CatchUp(WritesPerCheck);

    public long Evict(long bytes)
    {
        long now = Now;
        long batchBytes = Ledger.MeasureEvictable(now) / CacheToBatchRatio;
        long freed = Ledger.TakeSpare();
        Trace.Subtract(freed);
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
                _access.Remove(victims[index].Entry, victims[index].Reason);
            }
            catch
            {
                RemoveAll(victims[(index + 1)..]);
                throw;
            }
        }
    }
}
