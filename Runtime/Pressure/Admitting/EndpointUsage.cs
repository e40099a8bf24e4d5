namespace MemTrace;

/// <summary>What the requests of one endpoint allocate. Any thread may use it, and a lost update does no harm.</summary>
internal sealed class EndpointUsage
{
    // A failed allocation is in no measurement, and must not make its endpoint look harmless.
    private const long FailedBytes = long.MaxValue / 4;
    private const int PeakDecayRatio = 16;

    private long _lastBytes = FailedBytes;
    private long _expectedBytes;
    private long _peakBytes;

    public bool IsKnown => ExpectedBytes > 0;

    /// <summary>The smaller of its last two requests. An endpoint that one outlier got refused would never be measured again.</summary>
    public long ExpectedBytes => Volatile.Read(ref _expectedBytes);

    /// <summary>The most that a recent request has allocated.</summary>
    public long PeakBytes => Volatile.Read(ref _peakBytes);

    public void Note(RequestCost cost)
    {
        long bytes = cost.HasFailed ? FailedBytes : Math.Max(1, cost.AllocatedBytes);
        long before = Interlocked.Exchange(ref _lastBytes, bytes);
        Volatile.Write(ref _expectedBytes, cost.HasFailed ? bytes : Math.Min(before, bytes));
        Volatile.Write(ref _peakBytes, Math.Max(cost.AllocatedBytes, PeakBytes - PeakBytes / PeakDecayRatio));
    }
}

/// <param name="AllocatedBytes">What a request has allocated, on all threads that worked for it.</param>
/// <param name="HasFailed">Whether it has run out of memory.</param>
internal readonly record struct RequestCost(long AllocatedBytes, bool HasFailed = false);
