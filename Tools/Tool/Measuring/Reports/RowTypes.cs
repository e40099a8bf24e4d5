using MemTrace.Tool.Measuring.Claims;

namespace MemTrace.Tool.Measuring.Reports;

/// <summary>Chooses the types that tell what a row has.</summary>
internal static class RowTypes
{
    private const int MaxLargest = 5;
    private const int MaxElements = 3;

    /// <summary>The elements of the pile come first, the outermost leading. They are often small, and keep the largest types alive.</summary>
    public static List<TypeTotal> Of(IReadOnlyList<Claim> claims)
    {
        var bytes = claims.Sum(claim => claim.Bytes);
        List<TypeTotal> all =
        [
            .. from type in claims.SelectMany(claim => claim.Types)
            group type by type.Name into same
            select new TypeTotal(
                same.Key,
                same.Sum(type => type.Count),
                same.Sum(type => type.Bytes),
                same.Sum(type => type.KeptBytes)
            ),
        ];
        var elements = all.Where(type => type.KeptBytes * 2 > bytes).OrderByDescending(type => type.KeptBytes);
        return [.. elements.Take(MaxElements).Union(all.OrderByDescending(type => type.Bytes).Take(MaxLargest))];
    }
}
