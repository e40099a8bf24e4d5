namespace MemTrace;

/// <summary>The waiting requests at or below one limit. Used under the queue's lock.</summary>
internal sealed class WaitingLine(Quota quota)
{
    private static readonly Comparer<ReservationRequest> s_bySize = Comparer<ReservationRequest>.Create(
        static (left, right) => (left.Bytes, left.Number).CompareTo((right.Bytes, right.Number))
    );

    public Quota Quota => quota;

    /// <summary>The requests that wait for this limit, oldest first.</summary>
    public LinkedList<ReservationRequest> Waiters { get; } = [];

    /// <summary>The requests that have a promise here and wait further up, in the order in which they passed.</summary>
    public LinkedList<ReservationRequest> Passed { get; } = [];

    /// <summary>All requests, also those that wait further down. A lower limit finds those that it excludes here.</summary>
    public SortedSet<ReservationRequest> BySize { get; } = new(s_bySize);

    /// <summary>Whether it is in the queue's list of lines to serve, which <see cref="NextDue"/> links.</summary>
    public bool IsDue { get; set; }

    public WaitingLine? NextDue { get; set; }

    /// <summary>
    /// Evictable bytes that this limit may promise before they are evicted. A request thus gets its place in an outer line,
    /// and the caches stay until that line can serve it.
    /// </summary>
    public long Advance { get; set; }

    public void EndUnusedAdvance()
    {
        if (Passed.Count == 0)
            Advance = 0;
    }
}
