namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>What the map says about a place.</summary>
/// <param name="Turn">When it claims, if it is a holder.</param>
/// <param name="IsMapped">It is a holder in every object. Any other instance field is one only in a service.</param>
internal readonly record struct PlaceRole(RowTurn Turn, bool IsMapped);

/// <summary>An object belongs to the earliest turn that reaches it.</summary>
internal enum RowTurn
{
    Caches,
    CountedFields,
    OtherFields,
    Awaits,
}
