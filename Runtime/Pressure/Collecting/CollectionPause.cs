namespace MemTrace;

/// <summary>The time without collections, after one was in vain. Times are milliseconds. Thread-safe.</summary>
/// <remarks>
/// Collections that make room need no pause: like the collector's own, they are paced by what the program allocates. The others
/// must go on too, because a program that refuses all work may never cause one, and so never learn that its bytes have died.
/// </remarks>
internal sealed class CollectionPause
{
    // While something depends on them, they take about a fifth of the time, but service must resume soon after a drain.
    private const int PauseToWorkRatio = 4;
    private const long MinUrgentPause = 500;
    private const long MaxUrgentPause = 5000;

    // Otherwise the pause doubles.
    private const long MinIdlePause = 2000;
    private const long MaxIdlePause = 60_000;

    private volatile Pause? _pause;

    /// <summary>Whether the last collection has left less than the margin.</summary>
    public bool LacksMargin => _pause is { SpareBytes: < 0 };

    public bool IsOver(long now, bool isUrgent) =>
        _pause is not { } pause || now - pause.StartedAt >= (isUrgent ? pause.UrgentLength : pause.IdleLength);

    /// <summary>Whether the last collection has left room for these bytes, and so was in vain only for a larger demand.</summary>
    public bool Spares(long bytes) => bytes <= _pause?.SpareBytes;

    /// <param name="startedAt">When the collections began.</param>
    /// <param name="now">The time.</param>
    /// <param name="spareBytes">The room that they have left beyond the margin.</param>
    public void Begin(long startedAt, long now, long spareBytes = -1)
    {
        long urgent = Math.Clamp(PauseToWorkRatio * (now - startedAt), MinUrgentPause, MaxUrgentPause);
        long idle = Math.Max(urgent, Math.Clamp(2 * (_pause?.IdleLength ?? 0), MinIdlePause, MaxIdlePause));
        _pause = new Pause(now, urgent, idle, spareBytes);
    }

    /// <summary>The next collection will leave so many bytes more.</summary>
    public void NoteEvicted(long bytes)
    {
        if (_pause is { } pause)
            _pause = pause with { SpareBytes = Saturating.Add(pause.SpareBytes, bytes) };
    }

    public void End() => _pause = null;

    private sealed record Pause(long StartedAt, long UrgentLength, long IdleLength, long SpareBytes);
}
