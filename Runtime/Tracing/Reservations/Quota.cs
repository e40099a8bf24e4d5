namespace MemTrace;

/// <summary>
/// The limit of one node, with a running total of the node's subtree. Only nodes that have had a limit pay for that total.
/// </summary>
internal sealed class Quota(MemoryTrace node, ReservationQueue queue)
{
    private const long NoLimit = -1;

    private long _limitBytes = NoLimit;

    public MemoryTrace Node { get; } = node;

    public ReservationQueue Queue { get; } = queue;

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

    public static void AddToAll(Quota[] quotas, long bytes)
    {
        foreach (Quota quota in quotas)
            quota.Counter.Add(bytes);
    }

    /// <summary>Counts the bytes in all quotas if each has room and no waiter. The innermost comes first.</summary>
    public static bool TryReserveAll(ReadOnlySpan<Quota> quotas, long bytes) =>
        quotas.IsEmpty || quotas[0].Counter.TryReserve(bytes, quotas[1..]);

    /// <summary>Serves waiters after bytes were freed. The caller must not be inside a gate of a node.</summary>
    public static void WakeAll(params ReadOnlySpan<Quota> quotas)
    {
        foreach (Quota quota in quotas)
        {
            if (quota.Counter.HasWaiters)
                quota.Queue.Wake(quota);
        }
    }
}
