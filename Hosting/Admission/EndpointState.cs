namespace MemTrace.Hosting;

/// <summary>What one endpoint has allocated in a shortage, and its pause. Times are milliseconds. Used under the lock of the <see cref="Pacer"/>.</summary>
internal sealed class EndpointState
{
    public const int MaxPauseMilliseconds = 30_000;

    private const long Never = long.MinValue / 2;

    private const int PauseMillisecondsPerStep = 1000;
    private const int MaxDoublings = 5;
    private const int ForgetMilliseconds = 60_000;

    private const int RequestsAfterPause = 16;

    // A long poll must not keep its endpoint closed.
    private const int MaxTurnMilliseconds = 1000;

    private long _allocatedBytes;
    private long _turnEndsAt = Never;
    private int _doublings;
    private int _singleRequestsLeft;

    /// <summary>Whether it had its first call in this shortage, and has had no pause.</summary>
    public bool IsNew { get; set; }

    public long PausedAt { get; private set; } = Never;

    public long ResumesAt { get; private set; } = Never;

    /// <summary>Whether it is served one request at a time.</summary>
    public bool IsReturning => _singleRequestsLeft > 0;

    /// <summary>Since the growth of the heap was last settled.</summary>
    public long AllocatedBytes => Volatile.Read(ref _allocatedBytes);

    /// <summary>It needs no lock, and allocates nothing.</summary>
    public void AddAllocated(long bytes) => Interlocked.Add(ref _allocatedBytes, bytes);

    public void ResetAllocated() => Volatile.Write(ref _allocatedBytes, 0);

    /// <summary>The pause is longer for more growth, and doubles each time. So a leak slows down to a step in half a minute.</summary>
    public void Pause(long steps, long now)
    {
        // Requests that were admitted before a pause are no second offense.
        if (now >= ResumesAt)
            _doublings = now - ResumesAt > ForgetMilliseconds ? 0 : Math.Min(MaxDoublings, _doublings + 1);
        long length = Math.Min(MaxPauseMilliseconds, (PauseMillisecondsPerStep * steps) << _doublings);
        (PausedAt, ResumesAt) = (now, Math.Max(ResumesAt, now + length));
        (IsNew, _singleRequestsLeft) = (false, RequestsAfterPause);
    }

    public void Resume() => (PausedAt, ResumesAt, _singleRequestsLeft) = (Never, Never, 0);

    public bool TryTakeTurn(long now)
    {
        if (now < _turnEndsAt)
            return false;

        (_turnEndsAt, _singleRequestsLeft) = (now + MaxTurnMilliseconds, Math.Max(0, _singleRequestsLeft - 1));
        return true;
    }

    public void EndTurn() => _turnEndsAt = Never;
}
