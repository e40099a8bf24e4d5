namespace MemTrace;

/// <summary>A limit under which requests make no progress, from <see cref="MemoryTrace.FindStalls"/>. Immutable.</summary>
public readonly struct MemoryStall
{
    internal MemoryStall(Quota quota, long milliseconds, long failedRequests, in CopyOrigin origin)
    {
        (Node, Age, FailedRequests) = (quota.Node, TimeSpan.FromMilliseconds(milliseconds), failedRequests);
        (FilePath, LineNumber) = (origin.FilePath, origin.LineNumber);
    }

    /// <summary>The node that has the limit.</summary>
    public MemoryTrace Node { get; }

    /// <summary>How long requests have waited or failed.</summary>
    public TimeSpan Age { get; }

    /// <summary>How many requests were refused or canceled during the stall.</summary>
    public long FailedRequests { get; }

    /// <summary>The source file of the first request in line, or else of the last one that failed.</summary>
    public string FilePath { get; }

    /// <summary>The line of that request.</summary>
    public int LineNumber { get; }
}
