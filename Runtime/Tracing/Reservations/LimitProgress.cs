namespace MemTrace;

/// <summary>Remembers the requests that were refused or canceled at one limit since its last grant. Thread-safe.</summary>
internal sealed class LimitProgress(Quota quota)
{
    /// <summary>After so long without a request, the clients have given up, and a new failure starts a new stall.</summary>
    public const long LongestGapMilliseconds = 60_000;

    private Gate _gate;
    private Failures _failures;

    // Every grant reads this, and few write it, so threads that reserve do not contend for it.
    private volatile bool _hasFailures;

    public void NoteGrant()
    {
        if (_hasFailures)
            _hasFailures = false;
    }

    public void NoteFailure(long startedAt, long bytes, in CopyOrigin origin)
    {
        long now = quota.Tree.Clock();
        quota.Tree.FailuresExpireAt = now + LongestGapMilliseconds;
        _gate.Enter();
        Failures? earlier = FailuresThatReach(startedAt);
        long since = Math.Min(startedAt, earlier?.Since ?? startedAt);
        long largest = Math.Max(bytes, earlier?.LargestBytes ?? 0);
        _failures = new Failures(since, now, (earlier?.Count ?? 0) + 1, largest, origin);
        _hasFailures = true;
        _gate.Exit();
    }

    /// <summary>The present stall, however short. It allocates nothing.</summary>
    public MemoryStall? Read()
    {
        ReservationRequest? waiting = quota.OldestRequest;
        if (waiting is null && !_hasFailures)
            return null;

        long now = quota.Tree.Clock();
        _gate.Enter();
        Failures? failures = FailuresThatReach(waiting?.StartedAt ?? now);
        _gate.Exit();
        if (waiting is not null)
        {
            long since = Math.Min(waiting.StartedAt, failures?.Since ?? now);
            return new MemoryStall(quota, now - since, failures?.Count ?? 0, waiting.Origin);
        }

        // The time after the last failure does not count, or a single refusal would grow into a stall.
        return failures is { } past && quota.MissingBytes(past.LargestBytes) > 0
            ? new MemoryStall(quota, past.LastAt - past.Since, past.Count, past.LastOrigin)
            : null;
    }

    private Failures? FailuresThatReach(long time) =>
        _hasFailures && time - _failures.LastAt <= LongestGapMilliseconds ? _failures : null;

    private readonly record struct Failures(
        long Since,
        long LastAt,
        long Count,
        long LargestBytes,
        CopyOrigin LastOrigin
    );
}
