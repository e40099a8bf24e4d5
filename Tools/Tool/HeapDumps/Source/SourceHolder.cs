using MemTrace.Tool.Checking;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.HeapDumps.Source;

/// <summary>A place of a dump, with what the source and the map say about it.</summary>
internal sealed record SourceHolder(Place Place, MapState State)
{
    public string Name => PlaceNames.Short(Place);

    public string FullName => PlaceNames.Full(Place);

    /// <summary>Null for a library, and for a member that the source no longer has.</summary>
    public SourceRange? Declaration { get; init; }

    /// <summary>The documentation ID of a field.</summary>
    public string? Id { get; init; }

    /// <summary>Its entries on the map, the worst first. A method has one for each task and <c>await</c>.</summary>
    public IReadOnlyList<MapHolder> OnMap { get; init; } = [];

    public IReadOnlyList<CounterValue> Counters { get; init; } = [];

    /// <inheritdoc cref="PlaceRole.IsMapped"/>
    public bool IsMapped { get; init; }

    public PlaceRole Role => new(Turn, IsMapped);

    /// <summary>What the dump alone says about a place.</summary>
    public static SourceHolder WithoutSource(Place place) =>
        new(
            place,
            place.IsOfLibrary ? MapState.Library
                : place.Kind == PlaceKind.LibraryCache ? MapState.Cache
                : MapState.Unmapped
        );

    private RowTurn Turn =>
        Place.Kind == PlaceKind.Await ? RowTurn.Awaits
        : State == MapState.Cache ? RowTurn.Caches
        : State == MapState.Counted || State == MapState.Tracked ? RowTurn.CountedFields
        : RowTurn.OtherFields;
}

/// <param name="Name">The full name of the counter.</param>
/// <param name="Bytes">Its sum over all live objects of its class.</param>
internal sealed record CounterValue(string Name, long Bytes);
