namespace MemTrace;

/// <summary>What a request or a check wants of a limit.</summary>
/// <param name="Bytes">The bytes that must fit.</param>
/// <param name="Marks">The marks that a check keeps. Null for a request.</param>
internal readonly record struct Demand(long Bytes, Marks? Marks)
{
    public bool IsRequest => Marks is null;

    /// <summary>Whether the caches have more than the limit's margin, which they would lose for garbage that stays uncollected.</summary>
    public bool CanEvict { get; init; }

    public EvictionCause Cause => IsRequest ? EvictionCause.Request : EvictionCause.Pressure;

    public static Demand OfRequest(long bytes) => new(bytes, Marks: null);

    public static Demand OfCheck(Marks marks) => new(Bytes: 0, marks);

    /// <summary>Whether room must be made.</summary>
    public bool IsStrainedBy(Usage usage) =>
        Bytes > usage.RoomBytes || Marks?.LevelOf(usage) == MemoryPressureLevel.High;

    /// <summary>Whether enough was made. That includes the margin, or the next request would start over.</summary>
    public bool IsMetBy(Usage usage) =>
        Bytes <= usage.SpareBytes && (Marks is null || usage.KeptBytes < Marks.HighBytes(usage) - usage.MarginBytes);

    /// <summary>The least that an eviction must free to be of use. Any amount helps a check.</summary>
    public long NeededBytes(Usage usage) => IsRequest ? Math.Max(0, Saturating.Add(Bytes, -usage.RoomBytes)) : 0;
}
