using MemTrace.Tool.Map;
using MemTrace.Tool.Measuring.Dumps;
using MemTrace.Tool.Measuring.Graph;
using MemTrace.Tool.Measuring.Source;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Measuring.Reports;

/// <summary>Who keeps the live heap of one snapshot. No string in it is escaped.</summary>
/// <param name="Map">The map of the solution.</param>
/// <param name="Rows">The largest first. They add up to the live heap.</param>
internal sealed record HeapReport(MemoryMap Map, IReadOnlyList<HeapRow> Rows)
{
    public const string SmallWarningsTitle = "Warnings that hold less than 1% of the live heap in this snapshot";

    private const int RowsOnScreen = 20;

    public long LiveBytes { get; } = Rows.Sum(row => row.Bytes);

    public IReadOnlyList<TraceTotal> Traces { get; init; } = [];

    /// <summary>For each instance field, the number of live objects that have it.</summary>
    public IReadOnlyDictionary<Place, int> Objects { get; init; } = new Dictionary<Place, int>();

    /// <summary>The uncounted holders of the map that keep next to nothing.</summary>
    public IReadOnlyList<MapHolder> SmallWarnings { get; init; } = [];

    /// <summary>Why the live heap may be larger than the rows, or null.</summary>
    public string? Doubt { get; init; }

    /// <summary>Each row with a hundredth of the live heap, and those with a thousandth that still fit on a screen.</summary>
    public IReadOnlyList<HeapRow> ShownRows =>
        [
            .. Rows.Where(
                (row, index) => (row.Bytes + row.CachedBytes) * (index < RowsOnScreen ? 1000 : 100) >= LiveBytes
            ),
        ];

    /// <summary>What the other rows have. Null if there are none.</summary>
    public (long Bytes, string Text)? Rest =>
        Rows.Count - ShownRows.Count is > 0 and var count
            ? (LiveBytes - ShownRows.Sum(row => row.Bytes), $"in {Words.Count(count, "smaller row")}")
            : null;

    /// <summary>Follows the size of the live heap, as in <c>live, of which the trace has 8.4</c>.</summary>
    public string TraceSummary =>
        Traces switch
        {
            [] => "live, and the program has no trace",
            [var only] => $"live, of which the trace has {AmountOf(only)}",
            _ => "live, of which "
                + string.Join(
                    ", and ",
                    Traces.Select(trace =>
                        $"{(trace.IsDefault ? "MemoryTrace.Default" : "a root trace")} has {AmountOf(trace)}"
                    )
                ),
        };

    private static string AmountOf(TraceTotal trace) =>
        trace.Bytes is { } bytes ? Megabytes.Of(bytes) : "an amount that this version of the tool cannot read";
}

/// <param name="Holders">One, or those that share the bytes, the worst first.</param>
/// <param name="Bytes">No other row has these.</param>
/// <param name="CachedBytes">The holder keeps these too, but they are in a cache's row.</param>
internal sealed record HeapRow(IReadOnlyList<SourceHolder> Holders, long Bytes, long CachedBytes)
{
    private const int MaxNames = 3;

    public MapState State => Holders[0].State;

    public string Name =>
        string.Join(" + ", Holders.Take(MaxNames).Select(holder => holder.Name))
        + (Holders.Count > MaxNames ? $" + {Holders.Count - MaxNames} more" : "");

    /// <summary><see cref="CachedBytes"/> in MB. Empty if that rounds to zero.</summary>
    public string CachedText => Megabytes.Of(CachedBytes) is not "0.0" and var amount ? amount : "";

    public IEnumerable<CounterValue> Counters => Holders.SelectMany(holder => holder.Counters).Distinct();

    /// <summary>Such as <c>counter: 8.4</c>. Empty if it has none.</summary>
    public string CounterText =>
        Counters.Any() ? $"counter: {string.Join(", ", Counters.Select(counter => Megabytes.Of(counter.Bytes)))}" : "";
}
