using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Notices requests that have waited for <see cref="MemTraceOptions.StallAge"/>.</summary>
internal sealed class StallMonitor(MemoryTrace root, IOptions<MemTraceOptions> options, ILoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger(Log.Category);
    private bool _isLogged;

    public TimeSpan StallAge => options.Value.StallAge;

    /// <summary>What stalls now, or null. Thread-safe.</summary>
    public Stall? Find()
    {
        IReadOnlyList<MemoryHolder> waiters = root.FindWaiters(StallAge);
        if (waiters is not [MemoryHolder oldest, ..])
            return null;

        MemoryTrace limited = oldest.LimitedBy ?? oldest.Node;
        string path = string.Join('/', [root.Name, .. limited.PathFromRoot()]);
        return new Stall(waiters.Sum(waiter => waiter.Count), oldest, path, limited.TotalBytes, limited.LimitBytes);
    }

    /// <summary>Logs the start and the end of a stall. Called after each pressure check.</summary>
    public void LogChange()
    {
        Stall? stall = Find();
        if (stall is { Oldest: var oldest } && !_isLogged)
        {
            _logger.RequestsStalled(
                stall.Requests,
                StallAge,
                oldest.FilePath,
                oldest.LineNumber,
                stall.LimitedNode,
                stall.UsedBytes,
                stall.LimitBytes
            );
        }
        else if (stall is null && _isLogged)
        {
            _logger.StallEnded(StallAge);
        }

        _isLogged = stall is not null;
    }
}

/// <summary>How many requests stall, and the limit that holds up the oldest.</summary>
internal sealed record Stall(int Requests, MemoryHolder Oldest, string LimitedNode, long UsedBytes, long? LimitBytes);
