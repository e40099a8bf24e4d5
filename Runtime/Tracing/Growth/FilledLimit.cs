namespace MemTrace;

/// <summary>Finds lost releases that have filled a limit. The count then stands still, so it shows no drift. Not thread-safe.</summary>
internal sealed class FilledLimit
{
    private readonly MemoryTrace[] _tops;
    private readonly CountHistory _counts;
    private readonly Census _first;
    private readonly long _refusedAtFirst;

    private FilledLimit(MemoryTrace node, CensusTaker censuses)
    {
        // The first walk of a process fills static caches, which must explain no count.
        censuses.Take();
        _first = censuses.Take();
        _tops = [node, .. censuses.Last.Hosts];
        _counts = new CountHistory(_tops, censuses.Last.OwnGauges);
        _counts.Read(runs: 1);
        _refusedAtFirst = Refused;
    }

    private long Refused => _tops.Sum(top => top.GetStatistics().RefusedRequests);

    /// <summary>Notes the state after the first run. Null if no limit can refuse a request.</summary>
    public static FilledLimit? Begin(MemoryTrace node, CensusTaker censuses) =>
        HostTraces
            .MirrorsOf(node)
            .Select(host => host.Root)
            .Append(node.Root)
            .SelectMany(root => root.Subtree())
            .Any(one => one.LimitBytes is not null)
            ? new(node, censuses)
            : null;

    /// <summary>Null unless a request was refused, and the count has risen by more than twice as much as the memory.</summary>
    public Drift? Find(int runs, Census census)
    {
        if (Refused == _refusedAtFirst)
            return null;

        _counts.Read(runs);
        MovingCount[] counts = [.. _counts.Between([1, runs]).OrderByDescending(count => count.Bytes.MeanPace)];
        double rise = counts.Sum(count => count.Bytes.MeanPace) * (runs - 1);

        // Beyond the test's own roots, many small caches fill while a process warms up.
        long gained = census
            .Figures.Keys.Where(key => key != CensusKey.Rest)
            .Select(key => (key.IsShared, Bytes: census[key].Bytes - _first[key].Bytes))
            .Where(gain => gain.Bytes > (gain.IsShared ? rise / 4 : 0))
            .Sum(gain => gain.Bytes);
        return rise > 2 * gained
            ? new(rise / (runs - 1), [counts[0].Node.Path], GaugeOwners: []) { FilledBytes = rise }
            : null;
    }
}
