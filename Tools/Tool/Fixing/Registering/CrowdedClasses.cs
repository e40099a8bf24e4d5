using System.Globalization;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Source;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>A watch costs time and memory for each object of its class. So a class that was measured with many objects gets none.</summary>
internal sealed class CrowdedClasses(IReadOnlyList<StoredReport> reports)
{
    private const int MaximumObjects = 1000;

    private readonly ILookup<string, int?> _objects = (
        from row in reports.SelectMany(report => report.Rows)
        from holder in row.Holders.Zip(row.Details)
        where holder.Second?.Kind == "field"
        select (Class: ClassOf(holder.First), holder.Second!.Objects)
    ).ToLookup(field => field.Class, field => field.Objects);

    /// <summary>About a report of an older version, which has no numbers of objects.</summary>
    public IEnumerable<string> Notes =>
        _objects.Any(numbers => numbers.All(number => number is null))
            ?
            [
                "A report lacks the number of objects of each class. Measure again, so that no class with very many objects gets a watch.",
            ]
            : [];

    /// <summary>Why a field gets no watch, as a clause. Null if it may have one.</summary>
    public string? ObstacleFor(ISymbol field) =>
        !field.IsStatic && _objects[ClassOf(PlaceNames.Full(field))].Max() is > MaximumObjects and var objects
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"its class had {objects:N0} objects, and each would get a watch. Watch the collection that has those objects."
            )
            : null;

    private static string ClassOf(string field) => field[..Math.Max(0, field.LastIndexOf('.'))];
}
