using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>
/// Owns the host's trace and logs its leaks. The container creates it before any service that takes the trace, and so
/// disposes it after them: what they release in their own Dispose is not a leak.
/// </summary>
internal sealed class RootTrace(IOptions<MemTraceOptions> options, HostLimits limits, ILoggerFactory loggers)
    : IDisposable
{
    private readonly ILogger _logger = loggers.CreateLogger(Log.Category);
    private HashSet<CopySite> _logged = [];

    public MemoryTrace Trace { get; } = new(options.Value.Name) { LimitBytes = limits.TraceBytes };

    /// <summary>Logs a place again only when its old copies have changed.</summary>
    public void LogOldCopies()
    {
        IEnumerable<CopySite> sites = CopySite
            .LargestFirst(Trace.FindHolders(options.Value.LeakAge))
            .Select(site => site with { AgeSeconds = 0 });
        foreach (CopySite site in sites.Except(_logged))
            _logger.LeakSuspected(site.FilePath, site.LineNumber, options.Value.LeakAge, site.Copies);
        _logged = [.. sites];
    }

    public void Dispose()
    {
        IReadOnlyList<MemoryHolder> holders = Trace.FindHolders();
        foreach (CopySite site in CopySite.LargestFirst(holders))
            _logger.CopiesLeaked(site.FilePath, site.LineNumber, site.Copies);
        if (Trace.GetStatistics().ReservedBytes is > 0 and long bytes)
            _logger.ReservationsLeaked(bytes);
        foreach (MemoryHolder rented in holders.Where(holder => holder.Kind == MemoryHolderKind.RentedBuffer))
            _logger.BuffersLeaked(rented.Bytes, rented.FilePath, rented.LineNumber, rented.Count);
    }
}
