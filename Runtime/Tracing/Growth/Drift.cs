namespace MemTrace;

/// <summary>A steady change of the count that the rows do not explain.</summary>
/// <param name="BytesPerRun">Negative if the count falls.</param>
/// <param name="Paths">The nodes that may have the fault, the likeliest first.</param>
/// <param name="GaugeOwners">The classes whose gauges move at a root, since its name says nothing about them.</param>
internal sealed record Drift(double BytesPerRun, string[] Paths, string[] GaugeOwners)
{
    private static readonly Drift s_none = new(0, [], []);

    public bool Exists => BytesPerRun != 0;

    /// <summary>By how much the count had risen when a limit stopped it. Zero if it still drifts.</summary>
    public double FilledBytes { get; init; }

    /// <param name="counts">The counts.</param>
    /// <param name="runs">The readings that are judged. They span the last interval of the rows.</param>
    /// <param name="rows">The censuses.</param>
    /// <param name="growing">What may grow with the work.</param>
    public static Drift Find(CountHistory counts, int[] runs, RowHistory rows, IReadOnlySet<CensusKey> growing)
    {
        MovingCount[] moving = counts.FindMoving(runs);
        (Drift rise, Drift fall) = (FindIn(direction: 1), FindIn(direction: -1));

        // Bytes that only go from one node to another are no drift.
        double net = rise.BytesPerRun + fall.BytesPerRun;
        return Math.Abs(net) < 1 ? s_none : (net > 0 ? rise : fall) with { BytesPerRun = net };

        Drift FindIn(int direction)
        {
            MovingCount[] suspects = WithoutChance(
                [.. moving.Where(one => direction * one.Bytes.MeanPace > 0)],
                direction,
                rows
            );
            if (suspects.Length == 0)
                return s_none;

            Series count = counts.SumOf([.. suspects.Select(one => one.Node)], rows.Runs);
            double unexplained = Math.Max(0, direction * count.LastPace - rows.Explain(count, growing));
            return new(
                direction * unexplained,
                [.. suspects.OrderByDescending(one => direction * BeyondItsRow(one)).Select(one => one.Node.Path)],
                counts.FindGaugeOwners(
                    [.. suspects.Select(one => one.Node).Where(node => node.Parent is null)],
                    runs,
                    direction
                )
            );
        }

        // A node may be named for the field that it counts.
        double BeyondItsRow(MovingCount count) =>
            count.Bytes.MeanPace
            - rows.FindGrowth().Where(type => type.Key.Row == count.Node.Name).Sum(type => type.Growth.BytesPerRun);
    }

    // The exact count of values that vary in size can go one way by chance. Its pace then varies too, and those values have gone with it.
    private static MovingCount[] WithoutChance(MovingCount[] counts, int direction, RowHistory rows)
    {
        if (Array.TrueForAll(counts, count => count.Bytes.IsLinear))
            return counts;

        double fastest = rows.FindFastest(direction);
        return Array.FindAll(counts, count => count.Bytes.IsLinear || direction * count.Bytes.MeanPace > 2 * fastest);
    }
}
