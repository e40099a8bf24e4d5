namespace MemTrace;

/// <summary>The objects of one type in one row, at each recount of a measurement. Not thread-safe.</summary>
/// <remarks>Types are judged one by one, so a pool that varies hides no leak beside it, and lends it no growth.</remarks>
internal sealed class TypeHistory(string row, Type type, int[] runs)
{
    private readonly long[] _counts = new long[runs.Length];
    private readonly long[] _bytes = new long[runs.Length];
    private readonly long[] _usedBytes = new long[runs.Length];

    public string Row => row;

    /// <summary>Whether it has risen in every interval so far.</summary>
    public bool Rises => Bytes.Rises || UsedBytes.Rises;

    private Series Counts => new(runs, _counts);

    private Series Bytes => new(runs, _bytes);

    private Series UsedBytes => new(runs, _usedBytes);

    private bool PilesUp => Counts.Rises && (LeavesAnObjectEachRun || IsSteady(Bytes));

    // That many objects are no accident. Their pace may be uneven, as beside a cache of the same type that fills up.
    private bool LeavesAnObjectEachRun => Counts.Paces.Min() >= 1 && Bytes.LastPace > 0;

    /// <param name="runs">After how many runs each census was taken.</param>
    /// <param name="censuses">One for each.</param>
    /// <param name="rowOf">The row in which an entry is judged, or null to leave it out.</param>
    public static IReadOnlyCollection<TypeHistory> Collect(
        int[] runs,
        IReadOnlyList<CensusEntry>[] censuses,
        Func<CensusEntry, string?> rowOf
    )
    {
        Dictionary<(string, Type), TypeHistory> all = new(censuses[^1].Count);
        for (int at = 0; at < censuses.Length; at++)
        {
            foreach (CensusEntry entry in censuses[at])
            {
                if (rowOf(entry) is not { } row)
                    continue;

                if (!all.TryGetValue((row, entry.Type), out TypeHistory? history))
                    all.Add((row, entry.Type), history = new(row, entry.Type, runs));
                history._counts[at] += entry.Count;
                history._bytes[at] += entry.Bytes;
                history._usedBytes[at] += entry.Bytes - entry.SpareBytes;
            }
        }

        return all.Values;
    }

    /// <summary>Null unless it grows steadily.</summary>
    public GrowingType? FindGrowth()
    {
        if (PilesUp)
            return new(HolderNames.OfType(type), Counts.LastPace, Bytes.LastPace);

        return IsSteady(UsedBytes) ? new(HolderNames.OfType(type), countPerRun: 0, UsedBytes.LastPace) : null;
    }

    /// <summary>The bytes for each run by which these objects explain the last interval of a count. Objects that only vary explain nothing.</summary>
    /// <param name="count">The count at each recount. It changes in the last interval.</param>
    public double Explain(Series count)
    {
        int direction = Math.Sign(count.LastPace);
        return Math.Max(PaceOf(Bytes), PaceOf(UsedBytes));

        double PaceOf(Series bytes) =>
            direction * bytes.LastPace is > 0 and double pace && (PilesUp || bytes.IsEven || bytes.Follows(count))
                ? pace
                : 0;
    }

    private static bool IsSteady(Series bytes) => bytes.LastPace >= 1 && bytes.IsEven;
}
