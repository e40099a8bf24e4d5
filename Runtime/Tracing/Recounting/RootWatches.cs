namespace MemTrace;

/// <summary>Reads the roots of one tree's <see cref="MemoryTrace.WatchAll"/> calls. Thread-safe.</summary>
/// <remarks>
/// Each root is a registration among the watched fields, so it has their weak handle, pace and marks. All share one walk,
/// whose bytes the oldest living root charges.
/// </remarks>
internal sealed class RootWatches
{
    private readonly Lock _lock = new();
    private volatile Result? _last;

    // As in WatchSampler, new tables for each reading would cause collections just while it holds all roots.
    private WeakReference? _idleSet;

    /// <inheritdoc cref="MemoryTrace.LastRecount"/>
    public MemoryRecount? Last =>
        _last switch
        {
            null => null,
            var last when Array.Exists(last.Roots, static root => root.ReadOwner() is not null) => last.Recount,

            // The timer has stopped with the last registration, so no reading would replace the old rows.
            var last => new MemoryRecount(new HeldMemory(Roots: 0, Holders: []), last.Counted),
        };

    public static IDisposable Register(MemoryTrace node, WatchSampler sampler, object[] roots) =>
        new Registrations(
            Array.ConvertAll(roots, root =>
                sampler.Add(
                    Registration<object?>.Create(node, root, StaticRoot.Resolve, WatchKind.Holder, isRoot: true)
                )
            )
        );

    /// <summary>Walks the roots, and sets the sample of one to the bytes that the tree lacks.</summary>
    /// <param name="node">The root of the tree.</param>
    /// <param name="reading">Has the roots and the watched fields.</param>
    /// <param name="samples">The new samples of those fields.</param>
    public void AddSample(MemoryTrace node, Reading<object?> reading, Sample[] samples)
    {
        Registration<object?>[] watches = reading.Registrations;
        long fieldBytes = samples.Sum(static sample => sample.Bytes);
        var before = TraceCount.Read(node, fieldBytes);
        List<Registration<object?>> living = [];
        List<object> roots = [];
        foreach (Registration<object?> watch in watches.Where(static watch => watch.IsRoot))
        {
            if (reading.TryCall(watch, out _, out object? root) && root is not null)
            {
                living.Add(watch);
                roots.Add(root);
            }
        }

        VisitedSet visited = Interlocked.Exchange(ref _idleSet, null)?.Target as VisitedSet ?? new VisitedSet();
        HeldMemory held = RootWalk.Run(roots, visited);
        Volatile.Write(ref _idleSet, new WeakReference(visited));
        roots.Clear();

        // The walk may have seen bytes that a cache has evicted meanwhile. To charge them here would cause another eviction.
        var after = TraceCount.Read(node, fieldBytes);
        TraceCount counted = before.TotalBytes > after.TotalBytes ? before : after;
        var recount = new MemoryRecount(held, counted);
        if (living is [var oldest, ..])
            samples[Array.IndexOf(watches, oldest)] = new Sample(
                Math.Max(0, recount.HeldBytes - recount.CountedBytes),
                recount.IsIncomplete
            );

        lock (_lock)
        {
            if (_last is null || reading.Number > _last.Reading)
                _last = new Result(reading.Number, [.. living], recount, counted);
        }
    }

    private sealed record Result(
        long Reading,
        Registration<object?>[] Roots,
        MemoryRecount Recount,
        TraceCount Counted
    );

    private sealed class Registrations(IDisposable[] roots) : IDisposable
    {
        public void Dispose() => Array.ForEach(roots, static root => root.Dispose());
    }
}
