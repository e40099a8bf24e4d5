using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Gives another tree all that <see cref="MemoryTrace.Default"/> counts. Thread-safe.</summary>
/// <remarks>
/// That tree reads the gauges and watches itself, so an object that its own caches or watches have too is charged once. All other
/// bytes are one more gauge, which also keeps a timer running that looks for new registrations.
/// </remarks>
internal sealed class DefaultMirror : IDisposable
{
    // A set that keeps no dropped tree alive.
    private static readonly ConditionalWeakTable<DefaultMirror, object?> s_all = [];

    private readonly Lock _lock = new();
    private readonly MemoryTrace _root;

    // For each node that stands for one of the source, the newest one of that name.
    private readonly Dictionary<MemoryTrace, MemoryTrace> _originals = [];
    private volatile MemoryTrace? _source;
    private long _newestGauge;
    private long _newestWatch;
    private bool _isDisposed;

    private DefaultMirror(MemoryTrace root) => _root = root;

    /// <summary>Whether some tree includes the default trace.</summary>
    public static bool IsInUse => s_all.Any();

    /// <summary>One for each of those trees. A host's services hold theirs, so a walk can tell which host it is in.</summary>
    public static DefaultMirror[] All => [.. s_all.Select(one => one.Key)];

    public MemoryTrace Root => _root;

    /// <summary>Null until the default trace exists.</summary>
    public MemoryTrace? Source => _source;

    private TreeSamplers Samplers => _root.EnsureTree().EnsureSamplers(_root);

    /// <summary>Null if the tree has a mirror already.</summary>
    public static DefaultMirror? TryAttach(MemoryTrace root)
    {
        var mirror = new DefaultMirror(root);
        if (!root.EnsureTree().TryReplaceMirror(expected: null, mirror))
            return null;

        // Either this thread sees the default trace, or the one that creates it sees the mirror.
        s_all.Add(mirror, null);
        Interlocked.MemoryBarrier();
        if (MemoryTrace.IsDefaultCreated)
            mirror.Start(MemoryTrace.Default);
        return mirror;
    }

    public static void NoteCreated(MemoryTrace source)
    {
        foreach ((DefaultMirror mirror, _) in s_all)
            mirror.Start(source);
    }

    /// <summary>Follows the registrations that were added and the nodes that were removed. Called before each reading.</summary>
    public void CatchUp()
    {
        lock (_lock)
        {
            if (_source?.EnsureTree().Samplers is not { } originals)
                return;

            foreach (SampledRegistration<long> gauge in originals.Gauges.Registrations.NewerThan(_newestGauge))
            {
                if (gauge.ReadOwner() is not null)
                    Samplers.Gauges.Add(gauge.MirrorAt(NodeFor(gauge.Node)));
                _newestGauge = gauge.Number;
            }

            foreach (SampledRegistration<object?> watch in originals.Watches.Registrations.NewerThan(_newestWatch))
            {
                if (watch.ReadOwner() is not null)
                    AddWatch(watch.MirrorAt(watch.IsRoot ? _root : NodeFor(watch.Node)));
                _newestWatch = watch.Number;
            }

            RemoveEndedNodes();
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            if (_isDisposed)
                return;

            (_isDisposed, _source) = (true, null);
        }

        // A registration that ends serves waiters, so no lock may be held.
        s_all.Remove(this);
        if (_root.EnsureTree().Samplers is { } samplers)
        {
            EndMirrored(samplers.Gauges);
            EndMirrored(samplers.Watches);
        }

        _root.EnsureTree().TryReplaceMirror(expected: this, null);
    }

    private static void EndMirrored<TValue>(Sampler<TValue> sampler)
    {
        foreach (SampledRegistration<TValue> mirrored in sampler.Registrations.ToArray().Where(one => one.IsMirrored))
            mirrored.Dispose();
    }

    // A gauge counts toward limits, so it must not have the buffers of a pool that is outside of them.
    private static long ReadUnmeasuredBytes(MemoryTrace source)
    {
        TraceReading reading = source.Read(isWithBelow: true);
        long unmeasured = TraceCount.UnmeasuredBytesOf(new MemoryTraceStatistics(reading));
        return Saturating.Add(unmeasured - reading.Claims.ExemptRented, reading.Parts.Total);
    }

    private void Start(MemoryTrace source)
    {
        lock (_lock)
        {
            if (_isDisposed || _source is not null)
                return;

            _source = source;
            MemoryTrace node = NodeFor(source);
            Samplers.Gauges.Add(
                SampledRegistration<long>.Create(node, source, ReadUnmeasuredBytes, kind: null, isMirrored: true)
            );
        }
    }

    private void AddWatch(SampledRegistration<object?> watch)
    {
        Samplers.Watches.PrepareFor(watch.Node);
        Samplers.Watches.Add(watch);
    }

    private MemoryTrace NodeFor(MemoryTrace original)
    {
        MemoryTrace above = original.Parent is { } parent ? NodeFor(parent) : _root;
        if (above.Depth == MemoryTrace.MaxDepth)
            return above;

        MemoryTrace node = above.Child(original.Name);
        _originals[node] = original;
        return node;
    }

    // A node keeps its bytes until the reading after its original was removed.
    private void RemoveEndedNodes()
    {
        foreach ((MemoryTrace node, MemoryTrace original) in _originals)
        {
            if (node.IsRemoved || (original.IsRemoved && node.Parent!.TryRemove(node)))
                _originals.Remove(node);
        }
    }
}
