using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Notices requests that have waited, or kept failing, for <see cref="MemTraceOptions.StallAge"/>.</summary>
internal sealed class StallMonitor(MemoryTrace root, IOptions<MemTraceOptions> options, GuardedLogger logger)
{
    private const int MaxLoggedAtOnce = 10;
    private const int MaxShown = 10;

    private readonly HashSet<MemoryTrace> _logged = [];

    private TimeSpan StallAge => options.Value.StallAge;

    /// <summary>The limits that stall now, the longest first. Thread-safe.</summary>
    public Stall[] Find()
    {
        // In this order, a wait that is old enough for the first list is in the second too.
        IReadOnlyList<MemoryStall> limits = root.FindStalls(StallAge);
        IEnumerable<Stall> waits = root.FindWaiters(StallAge)
            .GroupBy(waiter => waiter.LimitedBy ?? waiter.Node)
            .Select(waiters => Stall.OfWaiters(waiters.Key, [.. waiters]));
        IEnumerable<Stall> failures = limits.Where(limit => limit.FailedRequests > 0).Select(Stall.OfFailures);
        return [.. waits.UnionBy(failures, stall => stall.Node).OrderByDescending(stall => stall.Age)];
    }

    /// <summary>Those that the page shows. Thread-safe.</summary>
    public Stall[] FindLongest() => [.. Find().Take(MaxShown)];

    /// <summary>Logs each limit that starts to stall, and the end of all stalls. Not thread-safe.</summary>
    public void LogChanges()
    {
        Stall[] stalls = Find();
        if (stalls.Length == 0 && _logged.Count != 0)
            logger.StallEnded(StallAge);
        foreach (Stall stall in stalls.Where(stall => !_logged.Contains(stall.Node)).Take(MaxLoggedAtOnce))
            LogStart(stall);

        _logged.Clear();
        _logged.UnionWith(stalls.Select(stall => stall.Node));
    }

    private void LogStart(Stall stall)
    {
        (string name, long used, long? limit) = (stall.Node.FullName(), stall.Node.LimitedBytes, stall.Node.LimitBytes);
        if (stall.WaitingRequests > 0)
            logger.RequestsStalled(
                stall.WaitingRequests,
                StallAge,
                stall.FilePath,
                stall.LineNumber,
                name,
                used,
                limit
            );
        else
            logger.RequestsFailing(name, StallAge, used, limit, stall.FailedRequests, stall.FilePath, stall.LineNumber);
    }
}
