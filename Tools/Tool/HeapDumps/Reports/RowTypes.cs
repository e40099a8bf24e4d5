using MemTrace.Tool.HeapDumps.Rows;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>Chooses the types that tell what a row has.</summary>
internal static class RowTypes
{
    private const int MaxLargest = 5;

    /// <summary>The elements of a pile keep at least this share of its bytes.</summary>
    private const double ElementShare = 0.25;

    /// <summary>The outermost and the innermost elements of the pile come first. They are often small, and keep the largest types alive.</summary>
    public static List<TypeTotal> Of(IReadOnlyList<Row> rows)
    {
        var bytes = rows.Sum(row => row.Bytes);
        List<TypeTotal> all =
        [
            .. from type in rows.SelectMany(row => row.Types)
            group type by type.Name into same
            select new TypeTotal(
                same.Key,
                same.Sum(type => type.Count),
                same.Sum(type => type.Bytes),
                same.Sum(type => type.KeptBytes)
            ),
        ];
        var elements = all.Where(type => type.KeptBytes > bytes * ElementShare)
            .OrderByDescending(type => type.KeptBytes)
            .ToList();
        var largest = all.OrderByDescending(type => type.Bytes).Take(MaxLargest);
        return [.. elements.Take(1).Union(elements.TakeLast(1)).Union(largest)];
    }
}
