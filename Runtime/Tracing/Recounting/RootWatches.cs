using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Reads the roots of one tree's <see cref="MemoryTrace.WatchAll"/> calls. Thread-safe.</summary>
/// <remarks>
/// Each root is a registration among the watched fields, so it has their weak handle, pace and marks. All share one walk,
/// whose bytes the oldest living root charges.
/// </remarks>
/// <param name="node">The root of the tree.</param>
/// <param name="gauges">Its gauges.</param>
internal sealed class RootWatches(MemoryTrace node, GaugeSampler gauges)
{
    private readonly Lock _lock = new();

    // Null until a reading has met a root.
    private Result? _last;

    // Why the readings since that one have failed. It joins the result when that is asked for, since a full heap has no room for it.
    private string? _failure;

    /// <inheritdoc cref="MemoryTrace.LastRecount"/>
    public MemoryRecount? Last
    {
        get
        {
            Result? last = ReadLast();

            // The timer has stopped with the last registration, so no reading would replace the old rows.
            return last is null || last.HasRoots
                ? last?.Recount
                : new MemoryRecount(new HeldMemory(Roots: 0, Holders: []) { ReadAt = last.Held.ReadAt }, last.Counted);
        }
    }

    public static IDisposable Register(MemoryTrace node, WatchSampler sampler, object[] roots) =>
        new Registrations(
            Array.ConvertAll(roots, root =>
                sampler.Add(
                    SampledRegistration<object?>.Create(node, root, StaticRoot.Resolve, WatchKind.Holder, isRoot: true)
                )
            )
        );

    /// <summary>Walks the roots, if there are any, and sets the sample of one to the bytes that the tree lacks.</summary>
    /// <param name="reading">Has the roots and the watched fields.</param>
    /// <param name="walk">The search of this reading.</param>
    /// <param name="samples">The new samples of those fields.</param>
    /// <returns>The bytes that the roots hold. Zero if the walk has given up.</returns>
    public long AddSample(Reading<object?> reading, HeapWalker walk, Sample[] samples)
    {
        SampledRegistration<object?>[] watches = Array.FindAll(reading.Registrations, static watch => watch.IsRoot);
        if (watches.Length == 0)
            return 0;

        long fieldBytes = samples.Sum(static sample => sample.Bytes);
        var before = TraceCount.Read(node, fieldBytes);
        GCMemoryInfo collection = FullCollections.Last;
        (SampledRegistration<object?>[] living, List<object> roots) = Resolve(reading, watches);
        NoteFirstReading(living, before);
        ImpliedRoots? implied = FindImplied(reading, walk, roots);
        HeldMemory? held = new RootWalk(walk, roots) { Implied = implied }.Run();
        roots.Clear();
        implied?.Clear();
        if (held is null)
            return 0;

        // The walk may have seen bytes that a cache has evicted meanwhile. To charge them here would cause another eviction.
        var after = TraceCount.Read(node, fieldBytes);
        TraceCount counted = before.TotalBytes > after.TotalBytes ? before : after;
        if (living is [var oldest, ..])
            samples[Array.IndexOf(reading.Registrations, oldest)] = new Sample(
                Math.Max(0, held.Bytes - counted.TotalBytes),
                held.Failure
            );

        lock (_lock)
        {
            if (reading.Number > _last!.Reading)
            {
                HeldMemory paired = held with { LiveHeap = LiveHeap.Pair(collection, _last.Held, held) };
                (_last, _failure) = (new Result(reading.Number, living, paired, counted), null);
            }
        }

        return held.Bytes;
    }

    /// <summary>Makes the last result incomplete, until a reading succeeds. It allocates nothing.</summary>
    public void NoteFailure(string reason)
    {
        lock (_lock)
            _failure = reason;
    }

    private static (SampledRegistration<object?>[] Living, List<object> Roots) Resolve(
        Reading<object?> reading,
        SampledRegistration<object?>[] watches
    )
    {
        List<SampledRegistration<object?>> living = [];
        List<object> roots = [];
        foreach (SampledRegistration<object?> watch in watches)
        {
            if (reading.Call(watch, out _, out object? root) is null && root is not null)
            {
                living.Add(watch);
                roots.Add(root);
            }
        }

        return ([.. living], roots);
    }

    // The total is the larger of what is held and what is counted. So the walk must have all that is counted, or that hides as much.
    private ImpliedRoots? FindImplied(Reading<object?> reading, HeapWalker walk, List<object> roots)
    {
        if (roots.Count == 0 || !RuntimeFeature.IsDynamicCodeSupported)
            return null;

        var implied = new ImpliedRoots(new ProgramStatics(walk), roots.Exists(static root => root is IServiceProvider));
        long allocated = GC.GetAllocatedBytesForCurrentThread();
        foreach (SampledRegistration<long> gauge in gauges.Registrations.ToArray())
            implied.AddOwner(gauge.ReadOwner());
        foreach (SampledRegistration<object?> watch in reading.Registrations.Where(static watch => !watch.IsRoot))
        {
            reading.Call(watch, out object? owner, out object? value);
            implied.AddOwner(owner);
            if (value is not null)
                implied.WatchedValues.Add(value);
        }

        walk.Options.Budget?.Excuse(GC.GetAllocatedBytesForCurrentThread() - allocated);
        implied.AddProgramClasses();
        return implied;
    }

    // If the first walk of some roots fails, this result without rows carries the reason.
    private void NoteFirstReading(SampledRegistration<object?>[] roots, TraceCount counted)
    {
        lock (_lock)
        {
            if (_last is not { HasRoots: true })
            {
                var nothing = new HeldMemory(roots.Length, []) { ReadAt = DateTimeOffset.UtcNow };
                _last = new Result(Reading: 0, roots, nothing, counted);
            }
        }
    }

    private Result? ReadLast()
    {
        lock (_lock)
        {
            if (_last is not null && _failure is not null && _failure != _last.Held.Failure)
                _last = new Result(_last.Reading, _last.Roots, _last.Held with { Failure = _failure }, _last.Counted);
            bool isFirstWalkRunning = _last is { Reading: 0, Held.Failure: null };
            return isFirstWalkRunning ? null : _last;
        }
    }

    private sealed record Result(
        long Reading,
        SampledRegistration<object?>[] Roots,
        HeldMemory Held,
        TraceCount Counted
    )
    {
        public MemoryRecount Recount { get; } = new(Held, Counted);

        public bool HasRoots => Array.Exists(Roots, static root => root.ReadOwner() is not null);
    }

    private sealed class Registrations(IDisposable[] roots) : IDisposable
    {
        public void Dispose() => Array.ForEach(roots, static root => root.Dispose());
    }
}
