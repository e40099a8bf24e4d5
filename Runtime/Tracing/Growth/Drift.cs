namespace MemTrace;

/// <summary>A steady change of the count that the rows do not explain.</summary>
/// <param name="BytesPerRun">Negative if the count falls.</param>
/// <param name="Paths">The nodes that may have the fault, the likeliest first.</param>
internal sealed record Drift(double BytesPerRun, string[] Paths)
{
    private static readonly Drift s_none = new(0, []);

    /// <param name="counts">The counts.</param>
    /// <param name="runs">The readings that are judged. They span the last interval of the rows.</param>
    /// <param name="rows">The recounts.</param>
    /// <param name="holders">The rows that grow.</param>
    public static Drift Find(CountHistory counts, int[] runs, RowHistory rows, GrowingHolder[] holders)
    {
        (MemoryTrace Node, double BytesPerRun)[] moving = counts.FindMoving(runs);
        (Drift rise, Drift fall) = (FindIn(direction: 1), FindIn(direction: -1));

        // Bytes that only go from one node to another are no drift.
        double net = rise.BytesPerRun + fall.BytesPerRun;
        return Math.Abs(net) < 1 ? s_none : new(net, (net > 0 ? rise : fall).Paths);

        Drift FindIn(int direction)
        {
            (MemoryTrace Node, double BytesPerRun)[] nodes = Array.FindAll(moving, one =>
                direction * one.BytesPerRun > 0
            );
            if (nodes.Length == 0)
                return s_none;

            Series count = counts.SumOf([.. nodes.Select(one => one.Node)], rows.Runs);
            double unexplained = Math.Max(0, direction * count.LastPace - rows.Explain(count));
            return new(
                direction * unexplained,
                [
                    .. nodes
                        .OrderByDescending(one => direction * (one.BytesPerRun - GrowthOf(one.Node)))
                        .Select(one => one.Node.Path),
                ]
            );
        }

        // A node may be named for the field that it counts.
        double GrowthOf(MemoryTrace node) => Array.Find(holders, row => row.Name == node.Name)?.BytesPerRun ?? 0;
    }
}
