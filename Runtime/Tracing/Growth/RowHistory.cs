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
            let holder = new GrowingHolder(row.Key, row) { Fields = FieldsOf(row.Key) }
            orderby holder.BytesPerRun descending
            select holder,
        ];

    /// <summary>The bytes for each run by which the rows explain the last interval of a count.</summary>
    /// <inheritdoc cref="TypeHistory.Explain" path="/param"/>
    public double Explain(Series count)
    {
        // One row can grow while another shrinks. And an object that two rows share can go from one to the other.
        return Math.Max(Sum(entry => entry), Sum(entry => entry with { Row = "all rows" }));

        double Sum(Func<CensusEntry, CensusEntry> place) => CollectCountable(place).Sum(type => type.Explain(count));
    }

    /// <summary>The largest <see cref="TypeHistory.LastPaceIn"/> of any objects, steady or not.</summary>
    public double FindFastest(int direction) =>
        CollectCountable(entry => entry).Select(type => type.LastPaceIn(direction)).DefaultIfEmpty().Max();

    private string[] FieldsOf(string row) =>
        [.. Last.Census.Where(entry => entry.Row == row).Select(entry => entry.Field).OfType<string>().Distinct()];

    // The counts leave out watches and entry caches, so their bytes explain nothing.
    private IReadOnlyCollection<TypeHistory> CollectCountable(Func<CensusEntry, CensusEntry> place) =>
        Collect(census =>
            census
                .Where(entry => !HolderNames.IsExact(entry.Row))
                .Select(entry => place(entry with { Bytes = entry.Bytes - entry.WatchedBytes }))
        );

    private IReadOnlyCollection<TypeHistory> CollectByRow() => Collect(census => census);

    private IReadOnlyCollection<TypeHistory> Collect(Func<IEnumerable<CensusEntry>, IEnumerable<CensusEntry>> adapt) =>
        TypeHistory.Collect(runs[.._recounts.Count], [.. _recounts.Select(one => adapt(one.Census))]);
}
