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

    /// <summary>Without the spare capacity of collections.</summary>
    private Series UsedBytes => new(runs, _usedBytes);

    private bool PilesUp => Counts.Rises && (LeavesAnObjectEachRun || RisesEvenly(Bytes));

    // That many objects are no accident. Their pace may be uneven, as beside a cache of the same type that fills up.
    private bool LeavesAnObjectEachRun => Counts.Paces.Min() >= 1 && Bytes.LastPace > 0;

    // The values of a full cache vary in size. Their sum can rise evenly by chance, but it then has none of these signs.
    private bool GetsLonger =>
        RisesEvenly(UsedBytes)
        && (HasMoreElements || UsedBytes.HasDoubled || UsedBytes.IsLinear || Bytes.HasDoublingSteps);

    private bool HasMoreElements => UsedBytes.LastPace != Bytes.LastPace;

    private bool Drains => Counts.LastPace < 0 && Counts.IsEven;

    /// <param name="runs">After how many runs each census was taken.</param>
    /// <param name="censuses">One for each.</param>
    public static IReadOnlyCollection<TypeHistory> Collect(int[] runs, IEnumerable<CensusEntry>[] censuses)
    {
        Dictionary<(string, Type), TypeHistory> all = [];
        for (int at = 0; at < censuses.Length; at++)
        {
            foreach (CensusEntry entry in censuses[at])
            {
                if (!all.TryGetValue((entry.Row, entry.Type), out TypeHistory? history))
                    all.Add((entry.Row, entry.Type), history = new(entry.Row, entry.Type, runs));
                history._counts[at] += entry.Count;
                history._bytes[at] += entry.Bytes;
                history._usedBytes[at] += entry.Bytes - entry.SpareBytes;
            }
        }

        return all.Values;
    }

    /// <summary>Null unless it grows steadily.</summary>
    public GrowingType? FindGrowth() =>
        PilesUp ? new(HolderNames.OfType(type), Counts.LastPace, Bytes.LastPace)
        : GetsLonger ? new(HolderNames.OfType(type), countPerRun: 0, UsedBytes.LastPace)
        : null;

    /// <summary>The bytes for each run that it has gained in the last interval, or lost if the direction is -1.</summary>
    public double LastPaceIn(int direction) => Math.Max(direction * Bytes.LastPace, direction * UsedBytes.LastPace);

    /// <summary>The bytes for each run by which these objects explain the last interval of a count. Objects that only vary explain nothing.</summary>
    /// <param name="count">The count at each recount. It changes in the last interval.</param>
    public double Explain(Series count)
    {
        double pace = LastPaceIn(Math.Sign(count.LastPace));
        return pace > 0 && (PilesUp || GetsLonger || Drains || Bytes.Follows(count) || UsedBytes.Follows(count))
            ? pace
            : 0;
    }

    private static bool RisesEvenly(Series bytes) => bytes.LastPace >= 1 && bytes.IsEven;
}
