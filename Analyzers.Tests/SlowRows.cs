namespace MemTrace.Analyzers.Tests;

/// <summary>Rows of theories that a run in a hurry leaves out, by their trait: <c>MEMTRACE_SLOW=no</c>.</summary>
internal static class SlowRows
{
    public static TheoryDataRow<T> SlowIf<T>(this TheoryDataRow<T> row, bool isSlow) => isSlow ? row.WithTrait("Speed", "Slow") : row;

    /// <summary>Rows that all try the same, each on programs of its own: every run has the first ones, however many there come to be.</summary>
    public static TheoryData<T> AfterFirst<T>(int count, IEnumerable<T> rows) => [.. rows.Select((row, index) => new TheoryDataRow<T>(row).SlowIf(index >= count))];
}
