namespace MemTrace;

/// <summary>
/// The limit of one node, with a running total of the node's subtree. Only nodes that have had a limit pay for that total.
/// </summary>
internal sealed class Quota
{
    private const long NoLimit = -1;

    private long _limitBytes = NoLimit;
    private long _exemptBytes;

    public Quota(MemoryTrace node)
    {
        (Node, Tree) = (node, node.EnsureTree());
        (Progress, DuePlace) = (new LimitProgress(this), new(this));
    }

    public MemoryTrace Node { get; }

    public TreeState Tree { get; }

    public ReservationQueue Queue => Tree.Reservations;

    public LimitProgress Progress { get; }

    /// <summary>Null until a cache at this node or below is registered.</summary>
    public CacheSet? Caches { get; set; }

    /// <summary>The limit's place in the list of the <see cref="Reclaimer"/>.</summary>
    public LinkedListNode<Quota> DuePlace { get; }

    /// <summary>The request that holds up the others at this limit. Set under the queue's lock, and read without it.</summary>
    public ReservationRequest? OldestRequest
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>The bytes of the subtree that are not in <see cref="Counter"/>, because they count toward no limit.</summary>
    public long ExemptBytes => Volatile.Read(ref _exemptBytes);

    public QuotaCounter Counter { get; } = new();

    /// <summary>Null until a request waits at this node or below. Used under the queue's lock.</summary>
    public WaitingLine? Line { get; set; }

    /// <summary>Set under the queue's lock.</summary>
    public long? LimitBytes
    {
        get => Volatile.Read(ref _limitBytes) is var bytes and not NoLimit ? bytes : null;
        set
        {
            Counter.SetLimit(value ?? long.MaxValue);
            Volatile.Write(ref _limitBytes, value ?? NoLimit);
        }
    }

    public void AddExempt(long bytes) => Interlocked.Add(ref _exemptBytes, bytes);

    /// <summary>How many bytes must be freed before so many more fit. Zero or less if they fit now.</summary>
    public long MissingBytes(long bytes) =>
        LimitBytes is { } limit ? Saturating.Add(Counter.ReadUsedBytes() - limit, bytes) : 0;

    /// <summary>False if the bytes do not fit beside what the heap has kept since the last reading. It may be called under any lock but a quota's gate.</summary>
    public bool HeapHasRoomFor(long bytes)
    {
        if (
            Node.LimitedGrowth is not { } growth
            || LimitBytes is not { } limit
            || bytes <= limit - growth.ReadUpperBound()
        )
            return true;

        long counted = Counter.ReadUsedBytes();
        long estimate = growth.EstimateTotal(counted);
        return estimate == counted || bytes <= limit - estimate;
    }

    public static void NoteGrant(Quota[] quotas, long bytes, bool isReservation)
    {
        foreach (Quota quota in quotas)
            quota.Progress.NoteGrant(bytes, isReservation);
    }

    public static void AddToAll(Quota[] quotas, long bytes)
    {
        foreach (Quota quota in quotas)
            quota.Counter.Add(bytes);
    }

    /// <summary>Counts the bytes in all quotas if each has room and no waiter. The innermost comes first.</summary>
    public static bool TryReserveAll(ReadOnlySpan<Quota> quotas, long bytes) =>
        quotas.IsEmpty || quotas[0].Counter.TryReserve(bytes, quotas[1..]);

    /// <summary>Serves waiters after bytes were freed. The caller must hold no lock.</summary>
    public static void WakeAll(params ReadOnlySpan<Quota> quotas)
    {
        FinishedRequests finished = default;
        WakeAll(ref finished, quotas);
        finished.Complete();
    }

    /// <summary>Serves waiters from inside a cache's gate. The caller completes them after it has left.</summary>
    public static void WakeAll(ref FinishedRequests finished, params ReadOnlySpan<Quota> quotas)
    {
        foreach (Quota quota in quotas)
        {
            if (quota.Counter.HasWaiters)
                quota.Queue.Wake(quota, ref finished);
        }
    }
}
