using MemTrace.Analyzers;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.HeapDumps.Source;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>A counter that is far from the bytes of the fields that it measures.</summary>
/// <param name="Counter">The counter.</param>
/// <param name="Fields">The names of those fields.</param>
/// <param name="FieldBytes">What they keep.</param>
internal sealed record WrongCounter(CounterValue Counter, string Fields, long FieldBytes)
{
    /// <summary>A counter leaves out the overhead of objects, so it seldom equals the heap's bytes.</summary>
    private const int Factor = 2;

    private const long MinDifference = 1_000_000;

    public string Verdict => Counter.Bytes < FieldBytes ? "too low" : "too high";

    public string Text =>
        $"The counter {Counter.Name} is {Verdict}: it has {Megabytes.Of(Counter.Bytes)} MB, and the heap has {Megabytes.Of(FieldBytes)} MB in {Fields}.";

    /// <summary>A counter may count the bytes that its fields share with earlier rows, or leave them out. Neither is wrong.
    /// The same holds for the rows of the holders inside its fields' elements.</summary>
    public static IEnumerable<WrongCounter> Among(List<Row> rows, Func<Place, SourceHolder> holderAt) =>
        from row in rows
        from holder in row.Places.Select(holderAt)
        from counter in holder.Counters
        group (row, holder.Name) by counter into measured
        let counted = measured.Select(one => one.row).Distinct().ToList()
        let least = counted.Sum(row => row.Bytes)
        let covered = Graphs.Closure(counted, outer =>
            rows.Where(inner => inner.Places.Any(outer.InnerHolders.Contains))
        )
        let most = covered.Sum(row => row.Bytes + row.CachedBytes + row.SharedBytes)
        let isLow = IsFarBelow(measured.Key.Bytes, least)
        where isLow || IsFarBelow(most, measured.Key.Bytes)
        select new WrongCounter(
            measured.Key,
            string.Join(
                " and ",
                measured
                    .Select(one => one.Name)
                    .Union(isLow ? [] : covered.Except(counted).Select(inner => holderAt(inner.Places[0]).Name))
            ),
            isLow ? least : most
        );

    private static bool IsFarBelow(Int128 small, Int128 large) =>
        small * Factor < large && large - small >= MinDifference;
}
