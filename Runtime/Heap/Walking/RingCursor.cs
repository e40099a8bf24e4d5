namespace MemTrace;

/// <summary>Reads as many items of a queue as it had when the walk reached it. A mutable struct.</summary>
/// <remarks>
/// A pass over the array would meet the moving gap of a busy queue many times, or never. So this goes from the newest item
/// toward the head. For each item that has left before its turn, it reads one that has arrived. It copies nothing, and keeps
/// no item alive.
/// </remarks>
/// <param name="start">The queue, or one of its segments.</param>
/// <param name="count">Its items.</param>
internal struct RingCursor(object start, int count)
{
    private const int None = -1;

    private object _ring = start;
    private int _remaining = count;

    // The index of the oldest item that was read.
    private int _readFrom = None;

    public object Start { get; } = start;

    public readonly bool IsDone => _remaining == 0;

    /// <summary>Chooses the next items, at most so many. There are none if the queue has drained.</summary>
    public RingWindow Advance(RingLayout layout, int maxItems)
    {
        RingWindow window = layout.WindowOf(_ring);
        int unread = _readFrom == None ? window.Count : window.OffsetOf(_readFrom);
        bool hasMetHead = unread <= 0 || unread > window.Count;
        if (hasMetHead)
        {
            window = layout.WindowOf(_ring = layout.NewestAfter(_ring));
            unread = window.Count;
        }

        int items = Math.Min(unread, Math.Min(_remaining, maxItems));
        (_remaining, _readFrom) = items == 0 ? (0, 0) : (_remaining - items, window.IndexAt(unread - items));
        return window with { Head = _readFrom, Count = items };
    }
}
