using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>The objects of one place, or those that several holders of one turn share.</summary>
internal sealed class Row(IReadOnlyList<Place> places, RowTurn turn)
{
    public IReadOnlyList<Place> Places => places;

    public RowTurn Turn => turn;

    /// <summary>It has what no holder reaches: the objects of a library, or those of a variable on a stack.</summary>
    public bool IsUnheld { get; } = places[0].Kind is PlaceKind.Library or PlaceKind.Local;

    /// <summary>No other row has these bytes.</summary>
    public long Bytes { get; set; }

    /// <summary>The holder reaches these too, but a cache has claimed them.</summary>
    public long CachedBytes { get; set; }

    /// <summary>The same for the other holders of earlier turns.</summary>
    public long SharedBytes { get; set; }

    /// <summary>The holders inside its objects, at which it has stopped.</summary>
    public HashSet<Place> InnerHolders { get; } = [];

    /// <summary>They add up to <see cref="Bytes"/>.</summary>
    public List<TypeTotal> Types { get; } = [];

    /// <summary>To where most of its bytes gather. Null if it only shares bytes.</summary>
    public HeapPath? Path { get; set; }
}
