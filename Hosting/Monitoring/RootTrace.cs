using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>
/// Owns the host's trace and logs its leaks. The container creates it before any service that takes the trace, and so
/// disposes it after them: what they release in their own Dispose is not a leak.
/// </summary>
internal sealed class RootTrace(IOptions<MemTraceOptions> options, ILoggerFactory loggers) : IDisposable
{
    private readonly ILogger _logger = loggers.CreateLogger(Log.Category);
    private IReadOnlyList<LeakSite> _logged = [];

    public MemoryTrace Trace { get; } = new(options.Value.Name) { LimitBytes = options.Value.LimitBytes };

    /// <summary>Logs a place again only when its old copies have changed.</summary>
    public void LogOldCopies()
    {
        IReadOnlyList<LeakSite> sites = Trace.FindLeaks(options.Value.LeakAge).Sites;
        foreach (LeakSite site in sites.Except(_logged))
            _logger.LeakSuspected(site.FilePath, site.LineNumber, options.Value.LeakAge, site.Copies);
        _logged = sites;
    }

    public void Dispose()
    {
        foreach (LeakSite site in Trace.FindLeaks().Sites)
            _logger.CopiesLeaked(site.FilePath, site.LineNumber, site.Copies);
        if (Trace.GetStatistics().ReservedBytes is > 0 and long bytes)
            _logger.ReservationsLeaked(bytes);
    }
}
