namespace MemTrace;

/// <summary>The objects of one type in one row, at some censuses of a measurement. Immutable.</summary>
/// <remarks>Types are judged one by one, so a pool that varies hides no leak beside it, and lends it no growth.</remarks>
/// <param name="key">Which objects those are.</param>
/// <param name="runs">After how many runs each census was taken.</param>
/// <param name="figures">One for each.</param>
internal sealed class TypeHistory(CensusKey key, int[] runs, CensusFigures[] figures)
{
    public CensusKey Key => key;

    /// <summary>The rest of the heap also has what warms up, so only a <see cref="Trial"/> can judge its pace.</summary>
    public bool Grows => key == CensusKey.Rest || PilesUp || GetsLonger;

    /// <summary>Whether the test's own roots have more in every interval. Only a <see cref="Trial"/> can tell if that is growth.</summary>
    public bool MayFollowTheClock => !key.IsShared && UsedBytes.Rises;

    public bool PilesUp => Counts.Rises && (LeavesAnObjectEachRun || RisesEvenly(Bytes));

    public bool IsEven => Growing.IsEven;

    public bool IsLinear => Growing.IsLinear;

    public bool IsDoublingArray => !PilesUp && !HasMoreElements && Bytes.HasDoublingSteps;

    /// <summary>What one run adds, if it <see cref="Grows"/>.</summary>
    public GrowingType Growth => new(key.Type.Name, Counts.Rises ? Counts.LastPace : 0, Growing.LastPace);

    private Series Counts { get; } = new(runs, Array.ConvertAll(figures, one => one.Count));

    private Series Bytes { get; } = new(runs, Array.ConvertAll(figures, one => one.Bytes));

    /// <summary>Without the spare capacity of collections.</summary>
    private Series UsedBytes { get; } = new(runs, Array.ConvertAll(figures, one => one.UsedBytes));

    private Series Growing => PilesUp ? Bytes : UsedBytes;

    // That many objects are no accident. Their pace may be uneven, as beside a cache of the same type that fills up.
    private bool LeavesAnObjectEachRun => Counts.Paces.Min() >= 1 && Bytes.LastPace > 0;

    // The values of a full cache vary in size. Their sum can rise evenly by chance, but it then has none of these signs.
    private bool GetsLonger =>
        RisesEvenly(UsedBytes)
        && (HasMoreElements || UsedBytes.HasDoubled || UsedBytes.IsLinear || Bytes.HasDoublingSteps);

    private bool HasMoreElements => UsedBytes.LastPace != Bytes.LastPace;

    private bool Drains => Counts.LastPace < 0 && Counts.IsEven;

    /// <summary>The bytes for each run that it has gained in the last interval, or lost if the direction is -1.</summary>
    public double LastPaceIn(int direction) => Math.Max(direction * Bytes.LastPace, direction * UsedBytes.LastPace);

    /// <summary>Whether it changes in proportion to a count, which must change in the last interval.</summary>
    public bool Follows(Series count) => Bytes.Follows(count) || UsedBytes.Follows(count);

    /// <summary>The bytes for each run by which these objects explain the last interval of a count. Objects that only vary explain nothing.</summary>
    /// <param name="count">The count at each census. It changes in the last interval.</param>
    public double Explain(Series count)
    {
        double pace = LastPaceIn(Math.Sign(count.LastPace));
        return pace > 0 && (Grows || Drains || Follows(count)) ? pace : 0;
    }

    private static bool RisesEvenly(Series bytes) => bytes.LastPace >= 1 && bytes.IsEven;
}
