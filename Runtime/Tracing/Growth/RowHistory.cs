namespace MemTrace;

/// <summary>The recounts of one measurement, and how their rows have changed. Not thread-safe.</summary>
/// <param name="runs">After how many runs each recount is taken.</param>
internal sealed class RowHistory(int[] runs)
{
    private readonly List<ExactRecount> _recounts = [];

    public int[] Runs => runs;

    public ExactRecount Last => _recounts[^1];

    /// <summary>The first walk that has missed a part, or else the last one.</summary>
    public HeldMemory WorstWalk => (_recounts.Find(one => one.Held.Failure is not null) ?? Last).Held;

    public void Add(ExactRecount recount) => _recounts.Add(recount);

    /// <summary>Whether some objects have risen in every interval so far.</summary>
    public bool MayGrow() => CollectByRow().Any(type => type.Rises);

    /// <summary>The rows that grow steadily, fastest first.</summary>
    public GrowingHolder[] FindGrowth() =>
        [
            .. from history in CollectByRow()
            let type = history.FindGrowth()
            where type is not null
            group type by history.Row into row
            let holder = new GrowingHolder(row.Key, row)
            orderby holder.BytesPerRun descending
            select holder,
        ];

    /// <summary>The bytes for each run by which the rows explain the last interval of a count.</summary>
    /// <remarks>The count has no watches and no entry caches, so their bytes explain nothing.</remarks>
    /// <inheritdoc cref="TypeHistory.Explain" path="/param"/>
    public double Explain(Series count)
    {
        var watched = new Series(runs, [.. _recounts.Select(one => one.Held.Holders.Sum(row => row.Buffers.Watched))]);

        // One row can grow while another shrinks. And an object that two rows share can go from one to the other.
        double bytes = Math.Max(Sum(entry => entry.Row), Sum(_ => "all rows"));
        return Math.Max(0, bytes - Math.Max(0, Math.Sign(count.LastPace) * watched.LastPace));

        double Sum(Func<CensusEntry, string> rowOf) =>
            Collect(entry => HolderNames.IsExact(entry.Row) ? null : rowOf(entry)).Sum(type => type.Explain(count));
    }

    // A service gets a row of its own when it has grown enough. The last recount names it in all of them.
    private IReadOnlyCollection<TypeHistory> CollectByRow()
    {
        HashSet<string> rows = [.. Last.Held.Holders.Select(row => row.Name)];
        return Collect(entry => entry.IsService && !rows.Contains(entry.Row) ? HolderNames.Libraries : entry.Row);
    }

    private IReadOnlyCollection<TypeHistory> Collect(Func<CensusEntry, string?> rowOf) =>
        TypeHistory.Collect(runs[.._recounts.Count], [.. _recounts.Select(one => one.Census)], rowOf);
}
