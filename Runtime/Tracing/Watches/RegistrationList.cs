namespace MemTrace;

/// <summary>The gauges or the watched fields of one tree, oldest first. Thread-safe.</summary>
internal sealed class RegistrationList<TValue>
{
    private const int MinCountToSweep = 1024;

    private readonly Lock _lock = new();
    private readonly List<SampledRegistration<TValue>> _all = [];
    private readonly HashSet<MemoryTrace> _nodes = [];
    private readonly OwnerIndex<TValue> _addedOnce = new();

    // Null after a change.
    private MemoryTrace[]? _copyOfNodes;
    private int _countToSweep = MinCountToSweep;
    private long _readings;
    private long _added;

    // Frees the handles of a tree that was dropped.
    ~RegistrationList()
    {
        foreach (SampledRegistration<TValue> registration in _all)
            registration.Dispose();
    }

    public bool IsEmpty
    {
        get
        {
            lock (_lock)
                return _all.Count == 0;
        }
    }

    /// <summary>The nodes that have registrations, or had some after the last reading. The array must not be changed.</summary>
    public MemoryTrace[] Nodes
    {
        get
        {
            lock (_lock)
                return _copyOfNodes ??= [.. _nodes];
        }
    }

    /// <summary>Whether one of the <see cref="Nodes"/> matches. It allocates nothing.</summary>
    public bool HasNode(Predicate<MemoryTrace> match)
    {
        lock (_lock)
        {
            foreach (MemoryTrace node in _nodes)
            {
                if (match(node))
                    return true;
            }

            return false;
        }
    }

    public SampledRegistration<TValue>[] ToArray()
    {
        lock (_lock)
            return [.. _all];
    }

    /// <summary>Those whose number is higher than this one, oldest first.</summary>
    public List<SampledRegistration<TValue>> NewerThan(long number)
    {
        lock (_lock)
            return _all[(_all.FindLastIndex(one => one.Number <= number) + 1)..];
    }

    public void Add(SampledRegistration<TValue> registration)
    {
        lock (_lock)
            AddLocked(registration);
    }

    /// <summary>Adds a registration that cannot be disposed, unless this method has added one of that node, owner and kind.</summary>
    public void AddOnce(MemoryTrace node, object owner, Func<object, TValue> function, WatchKind kind)
    {
        lock (_lock)
        {
            if (_addedOnce.Contains(node, owner, kind))
                return;

            var registration = SampledRegistration<TValue>.Create(node, owner, function, kind);
            AddLocked(registration);
            _addedOnce.Add(registration, owner);
        }
    }

    public Reading<TValue> BeginReading()
    {
        lock (_lock)
            return new Reading<TValue>([.. _all], ++_readings);
    }

    /// <summary>Stands for a reading that an exception has ended. It allocates nothing.</summary>
    public void FailAll(string reason)
    {
        lock (_lock)
        {
            _readings++;
            foreach (SampledRegistration<TValue> registration in _all)
                registration.Publish(registration.Failed(reason), _readings);
        }
    }

    /// <summary>Removes the registrations that have ended.</summary>
    public void Sweep()
    {
        lock (_lock)
            SweepLocked();
    }

    private void AddLocked(SampledRegistration<TValue> registration)
    {
        // Owners can come and go much faster than the timer ticks.
        if (_all.Count >= _countToSweep)
            SweepLocked();
        if (_nodes.Add(registration.Node))
            _copyOfNodes = null;
        registration.Number = ++_added;
        _all.Add(registration);
    }

    private void SweepLocked()
    {
        int removed = _all.RemoveAll(static registration => registration.TryRetire());
        _countToSweep = Math.Max(MinCountToSweep, 2 * _all.Count);
        if (removed == 0)
            return;

        _addedOnce.RemoveEnded();
        _copyOfNodes = null;
        _nodes.Clear();
        foreach (SampledRegistration<TValue> registration in _all)
            _nodes.Add(registration.Node);

        if (_all.Capacity > 2 * _countToSweep)
        {
            _all.Capacity = _countToSweep;
            _addedOnce.TrimExcess();
            _nodes.TrimExcess();
        }
    }
}
