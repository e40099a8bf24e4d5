namespace MemTrace;

/// <summary>Finds lost releases that have filled a limit. The count then stands still, so it shows no drift. Not thread-safe.</summary>
internal sealed class FilledLimit
{
    private readonly MemoryTrace[] _tops;
    private readonly CountHistory _counts;
    private readonly Census _first;
    private readonly int _runsAtFirst;
    private readonly long _refusedAtFirst;

    private FilledLimit(MemoryTrace node, CensusTaker censuses, int runs)
    {
        censuses.WarmUp();
        (_first, _runsAtFirst) = (censuses.Take(), runs);
        _tops = [node, .. censuses.Last.Hosts];
        _counts = new CountHistory(_tops, censuses.Last.OwnGauges);
        _counts.Read(runs);
        _refusedAtFirst = Refused;
    }

    private long Refused => _tops.Sum(top => top.GetStatistics().RefusedRequests);

    /// <summary>Notes the state after so many runs. Null if no limit can refuse a request.</summary>
    public static FilledLimit? Begin(MemoryTrace node, CensusTaker censuses, int runs) =>
        LimitsAround([node, .. HostTraces.MirrorsOf(node).Select(host => host.Root)]).Any()
            ? new(node, censuses, runs)
            : null;

    /// <summary>Null unless a request was refused, and the count has filled a limit by rising over twice as far as the memory.</summary>
    public Drift? Find(int runs, Census census)
    {
        if (Refused == _refusedAtFirst)
            return null;

        _counts.Read(runs);
        MovingCount[] counts = [.. _counts.Between([_runsAtFirst, runs])];
        double pace = counts.Sum(count => count.Bytes.MeanPace);
        double rise = pace * (runs - _runsAtFirst);
        bool hasTakenMostOfTheRoom = LimitsAround(_tops).Any(limit => limit.MissingBytes((long)rise) > 0);
        return hasTakenMostOfTheRoom && rise > 2 * GainThatExplains(rise, census)
            ? new(pace, [counts.MaxBy(count => count.Bytes.MeanPace).Node.Path], GaugeOwners: []) { FilledBytes = rise }
            : null;
    }

    private static IEnumerable<Quota> LimitsAround(MemoryTrace[] nodes) =>
        from node in nodes
        from one in node.Root.Subtree()
        where one.LimitBytes is not null
        from quota in one.Own.Quotas
        select quota;

    // Beyond the test's own roots, many small caches fill while a process warms up.
    private long GainThatExplains(double rise, Census census) =>
        census
            .Figures.Keys.Where(key => key != CensusKey.Rest)
            .Select(key => (key.IsShared, Bytes: census[key].Bytes - _first[key].Bytes))
            .Where(gain => gain.Bytes > (gain.IsShared ? rise / 4 : 0))
            .Sum(gain => gain.Bytes);
}
