namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Measures how alike two names are. Letter case does not count.</summary>
internal static class Typos
{
    // Longer names are compared by their start, which bounds the cost of a comparison.
    private const int MaxLength = 100;

    /// <summary>Whether the written name is the actual one or a slip of it. 'V1' and 'V2' are different names.</summary>
    public static bool IsNear(string written, string actual)
    {
        var allowed = Math.Max(written.Length, actual.Length) switch
        {
            < 3 => 0,
            < 10 => 1,
            _ => 2,
        };
        return Math.Abs(written.Length - actual.Length) <= allowed
            && Math.Min(written.Length, actual.Length) > 0
            && (Same(written[0], actual[0]) || Same(written[written.Length - 1], actual[actual.Length - 1]))
            && Distance(written, actual) <= allowed
            && written.Where(char.IsDigit).SequenceEqual(actual.Where(char.IsDigit));
    }

    /// <summary>The number of letters to insert, delete, replace, or swap with a neighbor.</summary>
    public static int Distance(string left, string right)
    {
        var (rows, columns) = (Math.Min(left.Length, MaxLength), Math.Min(right.Length, MaxLength));
        var width = columns + 1;
        Span<byte> costs = stackalloc byte[(rows + 1) * width];
        for (var row = 0; row <= rows; row++)
        {
            for (var column = 0; column <= columns; column++)
            {
                var here = row * width + column;
                var cost = row + column;
                if (row > 0 && column > 0)
                {
                    var replace = costs[here - width - 1] + (Same(left[row - 1], right[column - 1]) ? 0 : 1);
                    cost = Math.Min(replace, Math.Min(costs[here - width], costs[here - 1]) + 1);
                }

                if (
                    row > 1
                    && column > 1
                    && Same(left[row - 1], right[column - 2])
                    && Same(left[row - 2], right[column - 1])
                )
                    cost = Math.Min(cost, costs[here - 2 * width - 2] + 1);
                costs[here] = (byte)cost;
            }
        }

        return costs[costs.Length - 1];
    }

    private static bool Same(char left, char right) => char.ToUpperInvariant(left) == char.ToUpperInvariant(right);
}
