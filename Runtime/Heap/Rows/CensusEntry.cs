namespace MemTrace;

/// <summary>Some objects of one type in one row. A census may have several entries for a row and a type, which add up.</summary>
/// <param name="Row">The name of the row. A service of the framework has its own, however small it is.</param>
/// <param name="Type">Their type.</param>
/// <param name="Count">How many they are.</param>
/// <param name="Bytes">Their own heap bytes.</param>
/// <param name="WatchedBytes">The part of those that is the content of buffers which only a watch counts.</param>
/// <param name="SpareBytes">The unused capacity that the row's collections have in arrays of this type.</param>
internal readonly record struct CensusEntry(
    string Row,
    Type Type,
    long Count = 0,
    long Bytes = 0,
    long WatchedBytes = 0,
    long SpareBytes = 0
)
{
    /// <summary>If the row is a container's service or the event of an inner class, the field through which the walk has reached it.</summary>
    public string? Field { get; init; }
}
