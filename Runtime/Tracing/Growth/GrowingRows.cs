namespace MemTrace;

/// <summary>Adds the types that grow up to rows.</summary>
internal static class GrowingRows
{
    /// <returns>The rows, fastest first.</returns>
    public static GrowingHolder[] Build(TypeHistory[] growing, Census census, LeakTrails trails)
    {
        Dictionary<string, string> rowsAbove = FindRowsAbove(growing);
        return
        [
            .. from type in growing
            group type by type.Key.IsShared ? Outermost(type.Key.Row, rowsAbove) : type.Key.Row into row
            let holder = new GrowingHolder(row.Key, row.GroupBy(type => type.Key.Type, type => type.Growth).Select(Sum))
            {
                Fields = [.. census.Fields.Where(one => one.Row == row.Key).Select(one => one.Field)],
                Path = trails.FindPath([.. row]),
                Callbacks = trails.FindCallbacks(row),
            }
            orderby holder.BytesPerRun descending
            select holder,
        ];
    }

    // Beyond the test's own roots, each field of the program names a row. A class whose objects pile up is data, as in a recount.
    // So what its fields keep belongs to the row that has those objects.
    private static Dictionary<string, string> FindRowsAbove(TypeHistory[] growing)
    {
        Dictionary<string, string> rowsAbove = [];
        foreach (
            TypeHistory owner in growing
                .Where(type => type is { PilesUp: true, Key.Type.PausedMethod: null })
                .OrderBy(type => type.Key.Row, StringComparer.Ordinal)
        )
        {
            foreach (string row in ProcessType.RowsOf(TypeFacts.Of(owner.Key.Type.Type)).OfType<string>())
            {
                // The nodes of a list keep each other.
                if (Outermost(owner.Key.Row, rowsAbove) != row)
                    rowsAbove.TryAdd(row, owner.Key.Row);
            }
        }

        return rowsAbove;
    }

    private static string Outermost(string row, Dictionary<string, string> rowsAbove) =>
        rowsAbove.TryGetValue(row, out string? above) ? Outermost(above, rowsAbove) : row;

    private static GrowingType Sum(IEnumerable<GrowingType> same) =>
        new(same.First().Name, same.Sum(type => type.CountPerRun), same.Sum(type => type.BytesPerRun));
}
