namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>A fixed list for each of a range of numbers, such as the positions or the registers of a function.</summary>
/// <remarks>All rows share one array. The IR lives as long as its compilation, and an object for each row would burden the collector.</remarks>
internal sealed class Rows<T>
{
    private readonly T[] _items;

    /// <summary>Where each row starts, and then where the last one ends.</summary>
    private readonly int[] _starts;

    /// <summary>The items of a row keep their order.</summary>
    public Rows(List<(int Row, T Item)> entries)
    {
        var count = 0;
        foreach (var (row, _) in entries)
            count = Math.Max(count, row + 1);
        (_items, _starts) = (new T[entries.Count], new int[count + 1]);

        // Each number first marks the end of its row, and moves to the start as the row is filled backward.
        foreach (var (row, _) in entries)
            _starts[row]++;
        for (var row = 1; row <= count; row++)
            _starts[row] += _starts[row - 1];
        for (var i = entries.Count - 1; i >= 0; i--)
            _items[--_starts[entries[i].Row]] = entries[i].Item;
    }

    public int Count => _starts.Length - 1;

    /// <summary>Empty outside the range.</summary>
    public ReadOnlySpan<T> this[int row] =>
        row >= 0 && row < Count ? new(_items, _starts[row], _starts[row + 1] - _starts[row]) : default;
}
