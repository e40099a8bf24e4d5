namespace MemTrace;

/// <summary>The tables of a <see cref="HeapWalker"/>. They are empty between walks, so the next one can reuse them.</summary>
internal sealed class WalkScratch
{
    public VisitedSet Visited { get; } = new();

    public WalkStack Pending { get; } = new();
}
