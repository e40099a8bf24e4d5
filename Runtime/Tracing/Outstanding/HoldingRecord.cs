namespace MemTrace;

/// <summary>The state of a <see cref="Holding"/> at one moment. It may be used outside of the gate.</summary>
internal readonly record struct HoldingRecord(
    MemoryHolderKind Kind,
    MemoryTrace Node,
    CopyOrigin Origin,
    long TakenAt,
    long Bytes
)
{
    /// <summary>Of a copy: the index of its first entry.</summary>
    public long FirstIndex { get; init; }

    /// <summary>Of a copy: how many entries it has.</summary>
    public int Entries { get; init; }

    public bool IsUnreportedCopy { get; init; }

    /// <summary>If the record is a sum of buffers that were garbage collected: how many.</summary>
    public long CollectedBuffers { get; init; }

    /// <summary>Of a request: the node whose limit it waits for.</summary>
    public MemoryTrace? LimitedBy { get; init; }
}
