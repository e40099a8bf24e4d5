using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Logs what is older than <see cref="MemTraceOptions.LeakAge"/>. Not thread-safe.</summary>
internal sealed class LeakMonitor(MemoryTrace root, IOptions<MemTraceOptions> options, GuardedLogger logger)
{
    private HashSet<Finding> _logged = [];

    private enum FindingKind
    {
        Copies,
        Reservations,
        Buffers,
        CollectedBuffers,
    }

    /// <summary>Logs a place again only when its figures have changed.</summary>
    public void LogChanges()
    {
        TimeSpan age = options.Value.LeakAge;
        Finding[] findings = [.. Find(root.FindHolders(age)).Where(finding => finding.Count > 0)];
        foreach ((FindingKind kind, string file, int line, long count, long bytes) in findings.Except(_logged))
        {
            if (kind == FindingKind.Copies)
                logger.LeakSuspected(file, line, age, (int)count);
            else if (kind == FindingKind.Reservations)
                logger.OldReservations(bytes, file, line, age, count);
            else if (kind == FindingKind.Buffers)
                logger.OldBuffers(bytes, file, line, age, count);
            else
                logger.BuffersCollected(bytes, file, line, count);
        }

        _logged = [.. findings];
    }

    private static IEnumerable<Finding> Find(IReadOnlyList<MemoryHolder> holders)
    {
        foreach (CopySite site in CopySite.LargestFirst(holders))
            yield return new(FindingKind.Copies, site.FilePath, site.LineNumber, site.Copies, site.Bytes);
        foreach (HolderSite site in HolderSite.LargestFirst(holders, MemoryHolderKind.Reservation))
            yield return new(FindingKind.Reservations, site.FilePath, site.LineNumber, site.Count, site.Bytes);
        foreach (HolderSite site in HolderSite.LargestFirst(holders, MemoryHolderKind.RentedBuffer))
        {
            (long count, long bytes) = (site.CollectedCount, site.CollectedBytes);
            yield return new(FindingKind.CollectedBuffers, site.FilePath, site.LineNumber, count, bytes);
            yield return new(
                FindingKind.Buffers,
                site.FilePath,
                site.LineNumber,
                site.Count - count,
                site.Bytes - bytes
            );
        }
    }

    private sealed record Finding(FindingKind Kind, string FilePath, int LineNumber, long Count, long Bytes);
}
