namespace MemTrace;

/// <summary>Remembers the requests that were refused or canceled at one limit since its last progress. Thread-safe.</summary>
internal sealed class LimitProgress(Quota quota)
{
    /// <summary>After so long without a request, the clients have given up, and a new failure starts a new stall.</summary>
    public const long LongestGapMilliseconds = 60_000;

    private Gate _gate;
    private Failures? _failures;

    // The failures of requests that gave up at the front of the line. Smaller requests pass each time that one does, so
    // their grants are no progress for these.
    private Failures? _timeouts;

    // Every grant reads this, and few write it, so threads that reserve do not contend for it.
    private volatile bool _hasFailures;

    /// <summary>Called after the limit has counted the bytes of a reservation or of a cache entry.</summary>
    public void NoteGrant(long bytes, bool isReservation)
    {
        if (_hasFailures)
            ForgetResolvedFailures(bytes, isReservation);
    }

    public void NoteFailure(long startedAt, long bytes, in CopyOrigin origin) =>
        Note(new Failures(startedAt, quota.Tree.Clock(), 1, bytes, origin), isTimeout: false);

    /// <summary>Called while the request is still in line.</summary>
    public void NoteCancellation(ReservationRequest request) =>
        Note(
            new Failures(request.StartedAt, quota.Tree.Clock(), 1, request.Bytes, request.Origin),
            isTimeout: request == quota.OldestRequest
        );

    /// <summary>The present stall, however short. It allocates nothing.</summary>
    public MemoryStall? Read()
    {
        ReservationRequest? waiting = quota.OldestRequest;
        if (waiting is null && !_hasFailures)
            return null;

        long now = quota.Tree.Clock();
        _gate.Enter();
        Failures? failures = _failures?.IfRecentAt(waiting?.StartedAt ?? now);
        _gate.Exit();
        if (waiting is not null)
        {
            long since = Math.Min(waiting.StartedAt, failures?.Since ?? now);
            return new MemoryStall(quota, now - since, failures?.Count ?? 0, waiting.Origin);
        }

        // The time after the last failure does not count, or a single refusal would grow into a stall.
        return failures is { } past && quota.MissingBytes(past.NeededBytes) > 0
            ? new MemoryStall(quota, past.LastAt - past.Since, past.Count, past.LastOrigin)
            : null;
    }

    /// <summary>The size of the oldest waiting request, or else of the largest that has lately failed. Zero without either.</summary>
    public long ReadNeededBytes()
    {
        if (quota.OldestRequest is { } waiting)
            return waiting.Bytes;

        long now = quota.Tree.Clock();
        _gate.Enter();
        long bytes = _failures?.IfRecentAt(now)?.NeededBytes ?? 0;
        _gate.Exit();
        return bytes;
    }

    private void Note(in Failures failure, bool isTimeout)
    {
        quota.Tree.FailuresExpireAt = failure.LastAt + LongestGapMilliseconds;
        _gate.Enter();
        _failures = failure.After(_failures);

        // The latest size counts, or one huge request would join all later timeouts into one stall.
        if (isTimeout)
            _timeouts = failure.After(_timeouts) with { NeededBytes = failure.NeededBytes };
        _hasFailures = true;
        _gate.Exit();
    }

    private void ForgetResolvedFailures(long grantedBytes, bool isReservation)
    {
        long now = quota.Tree.Clock();
        long roomBefore = quota.LimitBytes is null ? long.MaxValue : grantedBytes - quota.MissingBytes(0);
        _gate.Enter();
        _timeouts = _timeouts?.IfRecentAt(now)?.IfLargerThan(roomBefore);
        _failures = isReservation ? null : _failures?.IfRecentAt(now)?.IfLargerThan(roomBefore);

        // One client that gave up is no stall while others are served.
        if (_timeouts is { Count: > 1 })
            _failures ??= _timeouts;
        _hasFailures = _failures is not null || _timeouts is not null;
        _gate.Exit();
    }

    private readonly record struct Failures(
        long Since,
        long LastAt,
        long Count,
        long NeededBytes,
        CopyOrigin LastOrigin
    )
    {
        public Failures? IfRecentAt(long time) => time - LastAt <= LongestGapMilliseconds ? this : null;

        public Failures? IfLargerThan(long room) => NeededBytes > room ? this : null;

        public Failures After(Failures? earlier)
        {
            if (earlier?.IfRecentAt(Since) is not { } past)
                return this;

            long largest = Math.Max(NeededBytes, past.NeededBytes);
            return new Failures(Math.Min(Since, past.Since), LastAt, Count + past.Count, largest, LastOrigin);
        }
    }
}
