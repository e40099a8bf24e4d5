namespace MemTrace;

/// <summary>Decides when a pressure check may start a full garbage collection. Times are milliseconds. Not thread-safe.</summary>
/// <remarks>
/// A collection can stop the process, and frees nothing while the heap is alive. So the pause between two requests doubles
/// for as long as they do not help. It is short again once usage has fallen, or the caches have dropped enough to matter.
/// </remarks>
internal sealed class CollectionSchedule
{
    // The shortest pause is a second, or a second for each 256 MiB of heap, so collecting takes a bounded share of time.
    private const long ShortestPause = 1000;
    private const long HeapBytesPerMillisecond = 256 * 1024;

    // Other code can free memory without the guard's knowledge, so the requests never stop.
    private const long LongestPause = 60_000;

    // Dropping this part of the heap is worth a collection even if it cannot end the pressure.
    private const int WorthwhileFraction = 16;

    private long? _lastRequest;
    private long _pause;
    private bool _hasHelped;
    private long _droppedBytes;

    /// <summary>Usage is below the high mark.</summary>
    public void NoteRelief() => _hasHelped = true;

    /// <summary>Caches have dropped these bytes, so a collection can free them.</summary>
    public void NoteDropped(long bytes) => _droppedBytes = Saturating.Add(_droppedBytes, bytes);

    /// <summary>Whether a collection is due. If so, it counts as requested.</summary>
    /// <param name="now">The time.</param>
    /// <param name="heapBytes">The size of the heap.</param>
    /// <param name="excessBytes">How far usage is above the high mark.</param>
    public bool TryRequest(long now, long heapBytes, long excessBytes)
    {
        long shortest = Math.Max(ShortestPause, heapBytes / HeapBytesPerMillisecond);
        bool hasGarbage = _droppedBytes > Math.Min(excessBytes, heapBytes / WorthwhileFraction);
        long pause = _hasHelped || hasGarbage ? shortest : Math.Max(shortest, Math.Min(2 * _pause, LongestPause));
        if (now - _lastRequest < pause)
            return false;

        (_lastRequest, _pause, _hasHelped, _droppedBytes) = (now, pause, false, 0);
        return true;
    }
}
