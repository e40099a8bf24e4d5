namespace MemTrace;

/// <summary>One gauge or watched field, with the bytes that it charges. Thread-safe, by the gate of its node's counter.</summary>
/// <typeparam name="TValue">What the user's function returns.</typeparam>
internal sealed class SampledRegistration<TValue> : IRegistration, IDisposable
{
    private readonly MeasuredCounter _counter;

    // It has one of these two until it ends. The original's gate is entered inside this one's, and never around it.
    private WeakCall<TValue> _call;
    private SampledRegistration<TValue>? _original;
    private Sample _charged;
    private long _newestReading;

    private SampledRegistration(MemoryTrace node, WatchKind? kind) =>
        (Node, Kind, _counter) = (node, kind, node.EnsureHoldings().EnsureMeasured());

    public MemoryTrace Node { get; }

    /// <summary>The node at which the program has registered it. That differs from <see cref="Node"/> if it is mirrored.</summary>
    public MemoryTrace OriginalNode => _original?.Node ?? Node;

    /// <summary>Null for a gauge.</summary>
    public WatchKind? Kind { get; }

    /// <summary>Whether it is a root of <see cref="MemoryTrace.WatchAll"/>, and no watched field.</summary>
    public bool IsRoot { get; private init; }

    public bool IsMirrored { get; private init; }

    /// <summary>A later registration in the same list has a higher one.</summary>
    public long Number { get; set; }

    public long Bytes => _charged.Bytes;

    /// <inheritdoc cref="Sample.Failure"/>
    public string? Failure => _charged.Failure;

    private bool IsActive => (_call.IsAllocated || _original is not null) && !Node.IsRemoved;

    public static SampledRegistration<TValue> Create<TOwner>(
        MemoryTrace node,
        TOwner owner,
        Func<TOwner, TValue> function,
        WatchKind? kind,
        bool isRoot = false,
        bool isMirrored = false
    )
        where TOwner : class =>
        new(node, kind)
        {
            _call = WeakCall<TValue>.Create(owner, function),
            IsRoot = isRoot,
            IsMirrored = isMirrored,
        };

    /// <summary>A registration in another tree, which has this one's owner and function for as long as this one lasts.</summary>
    public SampledRegistration<TValue> MirrorAt(MemoryTrace node) =>
        new(node, Kind)
        {
            _original = this,
            IsRoot = IsRoot,
            IsMirrored = true,
        };

    /// <summary>The sample for a reading that fails. The last figure is a better guess than zero.</summary>
    public Sample Failed(string reason) => new(Bytes, reason);

    public object? ReadOwner() => Resolve().Owner;

    /// <summary>Calls the user's function, under no lock. Without an owner, the value is the default.</summary>
    /// <returns>Why it has failed, as a sentence, or null.</returns>
    public string? Read(out object? owner, out TValue? value)
    {
        (owner, OwnerFunction<TValue>? function) = Resolve();
        value = default;
        return owner is null ? null : function!.TryInvoke(owner, out value);
    }

    /// <summary>Charges a sample, unless a reading that began later has already done so.</summary>
    public void Publish(Sample sample, long reading)
    {
        Node.Own.Gate.Enter();
        if (IsActive && reading > _newestReading)
        {
            _newestReading = reading;
            Charge(sample);
        }

        Node.Own.Gate.Exit();
    }

    /// <summary>Marks the last figure as incomplete, until this reading or a later one publishes.</summary>
    public void MarkOverdue(long reading)
    {
        Node.Own.Gate.Enter();
        if (IsActive && reading > _newestReading)
            Charge(Failed("A function of this tree holds up the reading."));
        Node.Own.Gate.Exit();
    }

    public void WakeWaiters() => Quota.WakeAll(Node.Own.Quotas);

    /// <summary>Ends the registration if it charges nothing and never will. Returns whether it has ended.</summary>
    public bool TryRetire()
    {
        Node.Own.Gate.Enter();
        bool isOver = !IsActive || (_charged == default && ResolveInGate().Owner is null);
        if (isOver)
            End();
        Node.Own.Gate.Exit();
        return isOver;
    }

    public void Dispose()
    {
        Node.Own.Gate.Enter();
        End();
        Charge(default);
        Node.Own.Gate.Exit();
        WakeWaiters();
    }

    private (object? Owner, OwnerFunction<TValue>? Function) Resolve()
    {
        Node.Own.Gate.Enter();
        (object?, OwnerFunction<TValue>?) pair = IsActive ? ResolveInGate() : default;
        Node.Own.Gate.Exit();
        return pair;
    }

    private (object? Owner, OwnerFunction<TValue>? Function) ResolveInGate() => _original?.Resolve() ?? _call.Resolve();

    private void End()
    {
        _call.Free();
        _original = null;
    }

    private void Charge(Sample sample)
    {
        if (sample != _charged)
            _counter.Replace(_charged, sample, isWatched: Kind is not null);
        _charged = sample;
    }
}
