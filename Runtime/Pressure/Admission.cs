namespace MemTrace;

/// <summary>Admits a request if there is room, and counts the refusals. Thread-safe.</summary>
internal sealed class Admission(Room room, Collector collector)
{
    private long _refusals;
    private long _refusedAt;
    private volatile Limit? _refusingLimit;

    // The largest size that was refused since the last check. An unknown size counts as one byte.
    private HighWaterMark _refused;

    public long Refusals => Volatile.Read(ref _refusals);

    /// <summary>The limit that has refused last, and how long ago.</summary>
    public (Limit Limit, TimeSpan Age)? LastRefusal =>
        _refusingLimit is { } limit
            ? (limit, TimeSpan.FromMilliseconds(collector.Clock() - Volatile.Read(ref _refusedAt)))
            : null;

    /// <inheritdoc cref="Room.Shortage"/>
    public Shortage? Shortage => room.Shortage;

    public bool HasKnownRoom => room.HasKnownRoom(room.Spent);

    /// <inheritdoc cref="Room.LacksOnlyPacedRoom"/>
    public bool LacksOnlyPacedRoom() => room.LacksOnlyPacedRoom();

    /// <summary>Called at the start of every check.</summary>
    /// <returns>The largest size that was refused since the last one.</returns>
    public long BeginCheck()
    {
        long refused = _refused.Bytes;
        _refused.Reset();
        return refused;
    }

    /// <summary>Whether there is room, or can be made. It counts no refusal.</summary>
    public bool HasRoom() => room.Admit(bytes: 0) is null;

    public bool TryAdmit(long bytes)
    {
        if (room.Admit(bytes) is not { } limit)
            return true;

        NoteRefusal(limit, bytes);
        return false;
    }

    private void NoteRefusal(Limit limit, long bytes)
    {
        Interlocked.Increment(ref _refusals);
        _refused.Raise(Math.Max(1, bytes));
        Volatile.Write(ref _refusedAt, collector.Clock());
        _refusingLimit = limit;
    }
}
