namespace MemTrace;

/// <summary>
/// The limit of one node, with a running total of the node's subtree. Only nodes that have had a limit pay for that total.
/// </summary>
internal sealed class Quota(MemoryTrace node, ReservationQueue queue)
{
    private const long NoLimit = -1;

    private Gate _gate;

    // Used inside the gate. Numbers that callers add can exceed a long together.
    private Int128 _usedBytes;
    private long _peakBytes;
    private long _limitBytes = NoLimit;
    private volatile bool _hasWaiters;

    public MemoryTrace Node { get; } = node;

    public ReservationQueue Queue { get; } = queue;

    /// <summary>Set under the queue's lock.</summary>
    public long? LimitBytes
    {
        get => Volatile.Read(ref _limitBytes) is var bytes and not NoLimit ? bytes : null;
        set => Volatile.Write(ref _limitBytes, value ?? NoLimit);
    }

    public long UsedBytes
    {
        get
        {
            _gate.Enter();
            Int128 used = _usedBytes;
            _gate.Exit();
            return long.CreateSaturating(used);
        }
    }

    public long PeakBytes => Volatile.Read(ref _peakBytes);

    /// <summary>Room that is set aside for requests that now wait for a limit further up. Used under the queue's lock.</summary>
    public long PromisedBytes { get; set; }

    /// <summary>The requests that wait for this limit, oldest first. Used under the queue's lock.</summary>
    public LinkedList<ReservationRequest> Waiters { get; } = [];

    /// <summary>
    /// Set before the queue looks for room. Either the queue then sees freed bytes, or the thread that freed them sees
    /// this flag.
    /// </summary>
    public bool HasWaiters
    {
        get => _hasWaiters;
        set => _hasWaiters = value;
    }

    public static void AddToAll(Quota[] quotas, long bytes)
    {
        foreach (Quota quota in quotas)
            quota.Add(bytes);
    }

    /// <summary>Serves waiters after bytes were freed. The caller must not be inside a gate of a node.</summary>
    public static void WakeAll(params ReadOnlySpan<Quota> quotas)
    {
        foreach (Quota quota in quotas)
        {
            if (quota.HasWaiters)
                quota.Queue.Serve(quota);
        }
    }

    public void Add(long bytes)
    {
        _gate.Enter();
        _usedBytes += bytes;
        if (_usedBytes > _peakBytes)
            Volatile.Write(ref _peakBytes, long.CreateSaturating(_usedBytes));
        _gate.Exit();
    }

    public void ResetPeak()
    {
        _gate.Enter();
        Volatile.Write(ref _peakBytes, long.CreateSaturating(_usedBytes));
        _gate.Exit();
    }

    public bool HasRoomFor(long bytes) => (Int128)UsedBytes + PromisedBytes + bytes <= (LimitBytes ?? long.MaxValue);
}
