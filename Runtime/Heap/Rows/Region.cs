namespace MemTrace;

/// <summary>The objects that a recount has reached from one place, such as one field of one object. Not thread-safe.</summary>
/// <param name="name">The name of its row. Null if that is the parent's.</param>
/// <param name="parent">The region in which that place was found.</param>
/// <param name="kind">Who keeps its objects.</param>
internal sealed class Region(string? name, Region? parent, RegionKind kind)
{
    public string? Name => name;

    public Region? Parent => parent;

    public RegionKind Kind => kind;

    /// <summary>The class that has the field. Only the end of the walk tells whether it is long-lived.</summary>
    public ClassCensus.Entry? Owner { get; init; }

    public bool IsCollection { get; init; }

    /// <summary>The turn of a field.</summary>
    public Turn Turn { get; init; } = Turn.Fields;

    public long Bytes { get; set; }

    public long BufferBytes { get; set; }
}
