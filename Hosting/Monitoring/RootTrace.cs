using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>
/// Owns the host's trace and logs its leaks. The container creates it before any service that takes the trace, and so
/// disposes it after them: what they release in their own Dispose is not a leak.
/// </summary>
internal sealed class RootTrace(IOptions<MemTraceOptions> options, HostLimits limits, GuardedLogger logger)
    : IDisposable
{
    public MemoryTrace Trace { get; } = new(options.Value.Name) { LimitBytes = limits.TraceBytes };

    public void Dispose()
    {
        IReadOnlyList<MemoryHolder> holders = Trace.FindHolders();
        foreach (CopySite site in CopySite.LargestFirst(holders))
            logger.CopiesLeaked(site.FilePath, site.LineNumber, site.Copies);
        if (Trace.GetStatistics().ReservedBytes is > 0 and long bytes)
            logger.ReservationsLeaked(bytes);
        foreach (HolderSite rented in HolderSite.LargestFirst(holders, MemoryHolderKind.RentedBuffer))
            logger.BuffersLeaked(rented.Bytes, rented.FilePath, rented.LineNumber, rented.Count);
    }
}
