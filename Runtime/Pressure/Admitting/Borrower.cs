namespace MemTrace;

/// <summary>The standing of one endpoint in one <see cref="Reserve"/>. Times are milliseconds. Used under that one's lock.</summary>
internal sealed class Borrower
{
    private const int RequestsToTrust = 32;

    // Any growth can hit an innocent endpoint once, so the first suspicion costs only its trust.
    private static readonly int[] s_suspensions = [0, 2000, 8000, 32_000];
    private const int SuspicionMilliseconds = 60_000;

    private long _requestsAtSuspicion;

    /// <summary>How often in a row it was suspected, up to the number of suspensions.</summary>
    public int Suspicions { get; private set; }

    public long ResumesAt { get; private set; } = long.MinValue / 2;

    public bool IsTrusted { get; private set; }

    /// <summary>Whether it is trusted after the next collection that finds no growth.</summary>
    public bool AwaitsTrust => !IsTrusted && Requests - _requestsAtSuspicion >= RequestsToTrust << Suspicions;

    /// <summary>Its requests that have ended.</summary>
    public long Requests { get; private set; }

    public int RunningRequests { get; set; }

    /// <summary>The account of its last request that has ended.</summary>
    public ReserveAccount? Payer { get; private set; }

    /// <summary>What it has allocated since the last collection that was judged.</summary>
    public long UnsettledBytes { get; private set; }

    /// <summary>What it has allocated before that, since the last growth was paid for. A slow leak may be among it.</summary>
    public long ClearedBytes { get; private set; }

    public void NoteRequest(ReserveAccount payer, long allocatedBytes) =>
        (Payer, UnsettledBytes, Requests) = (payer, UnsettledBytes + allocatedBytes, Requests + 1);

    /// <summary>A collection has found no growth.</summary>
    public void Clear() =>
        (IsTrusted, ClearedBytes, UnsettledBytes) = (IsTrusted || AwaitsTrust, ClearedBytes + UnsettledBytes, 0);

    /// <summary>The growth is paid for.</summary>
    public void Settle() => (ClearedBytes, UnsettledBytes) = (0, 0);

    public void Suspect(long now, long delay)
    {
        Suspicions = now - ResumesAt > SuspicionMilliseconds ? 1 : Math.Min(Suspicions + 1, s_suspensions.Length);
        (IsTrusted, _requestsAtSuspicion, ResumesAt) = (false, Requests, now + s_suspensions[Suspicions - 1] + delay);
    }
}
