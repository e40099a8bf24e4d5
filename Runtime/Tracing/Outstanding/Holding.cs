namespace MemTrace;

/// <summary>Something that a caller has taken and must release, as an element of a <see cref="HoldingList"/>.</summary>
internal abstract class Holding
{
    public CopyOrigin Origin { get; set; }

    /// <summary>The <see cref="Environment.TickCount64"/> when it entered its list.</summary>
    public long TakenAt { get; set; }

    public Holding? Previous { get; set; }

    public Holding? Next { get; set; }

    /// <summary>Called inside the gate of its list. It allocates nothing.</summary>
    /// <param name="node">The node that the list belongs to.</param>
    /// <param name="record">The holding's state now.</param>
    /// <returns>False if the element only keeps a reader's place.</returns>
    public abstract bool TryDescribe(MemoryTrace node, out HoldingRecord record);
}
