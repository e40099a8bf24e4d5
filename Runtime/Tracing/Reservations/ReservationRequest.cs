namespace MemTrace;

/// <summary>A call of <see cref="MemoryTrace.ReserveAsync"/> that waits. Used under the lock of its queue.</summary>
internal sealed class ReservationRequest : TaskCompletionSource<MemoryReservation>
{
    public ReservationRequest(MemoryTrace node, long bytes)
        : base(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        (Node, Bytes) = (node, bytes);
        (InTree, AtQuota) = (new(this), new(this));
    }

    public MemoryTrace Node { get; }

    public long Bytes { get; }

    /// <summary>The limits that it must pass, innermost first.</summary>
    public Quota[] Quotas { get; set; } = [];

    /// <summary>How many of <see cref="Quotas"/> have promised it room. It waits for the next one.</summary>
    public int Passed { get; set; }

    /// <summary>Its place among all requests of the tree.</summary>
    public LinkedListNode<ReservationRequest> InTree { get; }

    /// <summary>Its place among the waiters of the next quota.</summary>
    public LinkedListNode<ReservationRequest> AtQuota { get; }

    public CancellationTokenRegistration Cancellation { get; set; }
}
