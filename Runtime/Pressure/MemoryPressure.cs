using System.Runtime.ExceptionServices;

namespace MemTrace;

/// <summary>
/// Keeps memory under a limit: reads the usage, evicts entries of many caches when it is high, and answers whether to take in more.
/// Idle caches go first, the longest idle and then the largest; entries that are not persisted never go.
/// </summary>
/// <remarks>
/// All members are safe from any thread. Call <see cref="Check"/> from a timer or a loop of the store; only one check runs at a time.
/// </remarks>
public sealed class MemoryPressure
{
    private readonly IMemoryUsageSource _source;
    private readonly MemoryPressureOptions _options;
    private readonly Lock _checking = new();
    private readonly RegisteredCaches _caches = new();

    // Invariant: only the running check uses these two.
    private readonly UncollectedBytes _uncollected;
    private Exception? _callbackFailure;

    private volatile bool _hasReadUsage;
    private long _knownUsed;
    private long _room;
    private long _admitted;
    private long _limit;
    private long _peakUsed;
    private long _evictedBytes;
    private long _evictions;
    private long _rejections;
    private volatile MemoryPressureLevel _level;

    /// <summary>Makes a guard over the source. It knows no cache yet, and has not read the usage.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="source"/> is null.</exception>
    /// <exception cref="ArgumentException">The limit is negative, or the marks are not 0 ≤ low ≤ near-high ≤ high ≤ 1.</exception>
    public MemoryPressure(IMemoryUsageSource source, MemoryPressureOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(source);
        options ??= new MemoryPressureOptions();
        if (options.LimitBytes < 0) throw new ArgumentException($"A limit of {options.LimitBytes} bytes is below zero.", nameof(options));
        if (!(options.LowMark >= 0 && options.LowMark <= options.NearHighMark && options.NearHighMark <= options.HighMark && options.HighMark <= 1))
            throw new ArgumentException($"The marks {options.LowMark} (low), {options.NearHighMark} (near high) and {options.HighMark} (high) are not in order between 0 and 1.", nameof(options));
        _source = source;
        _options = options;
        _limit = options.LimitBytes ?? long.MaxValue;
        _uncollected = new UncollectedBytes(source, options.RequestsCollections);
    }

    /// <summary>The level that the last check found.</summary>
    public MemoryPressureLevel Level => _level;

    /// <summary>The usage that the last check measured after its evictions, in bytes. Evicted bytes that are not yet collected are left out.</summary>
    public long UsedBytes => Volatile.Read(ref _knownUsed);

    /// <summary>The highest usage that a check read, in bytes.</summary>
    public long PeakUsedBytes => Volatile.Read(ref _peakUsed);

    /// <summary>The limit in bytes: that of the options, or the one that the source last gave; <see cref="long.MaxValue"/> if there is none.</summary>
    public long LimitBytes => Volatile.Read(ref _limit);

    /// <summary>How many bytes evictions freed.</summary>
    public long EvictedBytes => Volatile.Read(ref _evictedBytes);

    /// <summary>How many times a cache was evicted.</summary>
    public long Evictions => Volatile.Read(ref _evictions);

    /// <summary>How many times <see cref="MustReject"/> said yes.</summary>
    public long Rejections => Volatile.Read(ref _rejections);

    /// <summary>Lets the guard evict from the cache. A disposed cache is forgotten by itself.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="cache"/> is null.</exception>
    public void Register(EntryCache cache)
    {
        ArgumentNullException.ThrowIfNull(cache);
        _caches.Add(cache);
    }

    /// <summary>Keeps the guard from evicting from the cache. One that it does not know changes nothing.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="cache"/> is null.</exception>
    public void Unregister(EntryCache cache)
    {
        ArgumentNullException.ThrowIfNull(cache);
        _caches.Remove(cache);
    }

    /// <summary>
    /// Evicts so that waiting reservations fit, under a limit at any level. Then reads the usage, evicts if it is high, and tells the level
    /// that is left. What the source throws comes through. If a callback throws,
    /// the check is completed first, and then the first exception comes through.
    /// </summary>
    public MemoryPressureLevel Check()
    {
        lock (_checking)
        {
            _callbackFailure = null;
            _uncollected.NoteCached(_caches.NoteUses());
            foreach (var (cache, scope) in WaiterRelief.Evictions(_caches)) Evict(cache, scope);
            var admitted = Volatile.Read(ref _admitted);
            MemoryUsage usage, traced;
            try
            {
                RelieveTrace();
                usage = RelieveSource();
                traced = ReadTrace();
                Publish(usage, traced);
            }
            finally
            {
                // What was admitted during this check may be missing from its reading, so it still counts. The rest is forgotten even
                // without a reading, or a source that keeps failing would end in rejecting everything.
                Interlocked.Add(ref _admitted, -Math.Min(admitted, Volatile.Read(ref _admitted)));
            }

            var before = _level;
            var deciding = LevelOf(traced) > LevelOf(usage) ? traced : usage;
            var after = LevelOf(deciding);
            _level = after;
            if (before != after) CallBack(_options.LevelChanged, after, deciding);
            if (_callbackFailure is { } failure) ExceptionDispatchInfo.Throw(failure);
            return after;
        }
    }

    /// <summary>
    /// Whether so many more bytes must be turned away, because they might not fit under the limit. What is not turned away is taken to
    /// be in use until the next check has read the usage. Cheap: it reads the source only if no check has done so yet. While the source
    /// cannot be read, the last reading stands, or a usage of zero if there is none.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="bytes"/> is negative.</exception>
    public bool MustReject(long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        if (!_hasReadUsage)
            lock (_checking)
                if (!_hasReadUsage) Publish(ReadOrAssumeNothing(), ReadTrace());
        var admitted = Volatile.Read(ref _admitted);
        while (true)
        {
            var room = Volatile.Read(ref _room) - admitted;
            if (bytes > room)
            {
                Interlocked.Increment(ref _rejections);
                return true;
            }

            var seen = Interlocked.CompareExchange(ref _admitted, admitted + bytes, admitted);
            if (seen == admitted) return false;
            admitted = seen;
        }
    }

    private static long Mark(double fraction, long limit) => limit == long.MaxValue ? long.MaxValue : (long)(fraction * limit);

    private MemoryUsage Read()
    {
        var usage = _source.Read();
        return new MemoryUsage(Math.Max(0, usage.UsedBytes - _uncollected.Certain), _options.LimitBytes ?? usage.LimitBytes);
    }

    // Check reports the failure. A writer could do nothing about it.
    private MemoryUsage ReadOrAssumeNothing()
    {
        try
        {
            return Read();
        }
        catch (Exception)
        {
            return new MemoryUsage(0, LimitBytes);
        }
    }

    private MemoryUsage ReadTrace() => _options.Trace is { LimitBytes: { } limit } trace ? new MemoryUsage(trace.TotalBytes, limit) : new MemoryUsage(0);

    private MemoryPressureLevel LevelOf(MemoryUsage usage) =>
        usage.UsedBytes >= Mark(_options.HighMark, usage.LimitBytes) ? MemoryPressureLevel.High
        : usage.UsedBytes >= Mark(_options.NearHighMark, usage.LimitBytes) ? MemoryPressureLevel.NearHigh
        : MemoryPressureLevel.Normal;

    private void RelieveTrace()
    {
        var usage = ReadTrace();
        if (LevelOf(usage) == MemoryPressureLevel.High)
            Evict(usage.UsedBytes - Mark(_options.LowMark, usage.LimitBytes), cache => _options.Trace!.Contains(cache.Trace));
    }

    // Returns the usage that is left.
    private MemoryUsage RelieveSource()
    {
        var usage = Read();
        if (usage.UsedBytes > _peakUsed) Volatile.Write(ref _peakUsed, usage.UsedBytes);
        var high = Mark(_options.HighMark, usage.LimitBytes);
        if (usage.UsedBytes < high)
        {
            _uncollected.NoteRelief();
            return usage;
        }

        var doubtful = _uncollected.AwaitCollection(usage.UsedBytes - high);
        if (usage.UsedBytes - doubtful >= high) Evict(usage.UsedBytes - doubtful - Mark(_options.LowMark, usage.LimitBytes), static _ => true);
        usage = Read();
        if (usage.UsedBytes >= high) _uncollected.RequestCollection(usage.UsedBytes - high);
        return usage;
    }

    private void Publish(MemoryUsage usage, MemoryUsage traced)
    {
        Volatile.Write(ref _limit, usage.LimitBytes);
        Volatile.Write(ref _knownUsed, usage.UsedBytes);
        Volatile.Write(ref _room, Math.Min(usage.LimitBytes - usage.UsedBytes, traced.LimitBytes - traced.UsedBytes));
        _hasReadUsage = true;
    }

    private void CallBack<T1, T2>(Action<T1, T2>? callback, T1 first, T2 second)
    {
        try
        {
            callback?.Invoke(first, second);
        }
        catch (Exception failure)
        {
            _callbackFailure ??= failure;
        }
    }

    private void Evict(long wanted, Func<EntryCache, bool> isIncluded)
    {
        foreach (var (cache, scope) in _caches.EvictionOrder(isIncluded))
        {
            if (wanted <= 0) return;
            wanted -= Evict(cache, scope);
        }
    }

    private long Evict(EntryCache cache, EvictionScope scope)
    {
        long freed;
        try
        {
            freed = cache.Evict(scope);
        }
        catch (ObjectDisposedException)
        {
            // Its owner was faster.
            return 0;
        }

        if (freed <= 0) return 0;
        _uncollected.Add(freed);
        Interlocked.Add(ref _evictedBytes, freed);
        Interlocked.Increment(ref _evictions);
        CallBack(_options.Evicted, cache, freed);
        return freed;
    }
}
