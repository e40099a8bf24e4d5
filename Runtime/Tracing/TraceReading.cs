namespace MemTrace;

/// <summary>What a trace node counts, and what the caches that charge to it have seen.</summary>
/// <param name="Added">The bytes charged by number.</param>
/// <param name="Claims">Reservations, rented buffers and waiting requests.</param>
/// <param name="Parts">The bytes that caches and copies charge.</param>
/// <param name="Counts">What the caches have seen.</param>
/// <param name="Sources">How many nodes and caches were read.</param>
internal record struct TraceReading(long Added, HoldingCounts Claims, MemoryParts Parts, CacheCounts Counts, int Sources)
{
    public static TraceReading operator +(TraceReading left, TraceReading right) =>
        new(Saturating.Add(left.Added, right.Added), left.Claims + right.Claims, left.Parts + right.Parts, left.Counts + right.Counts, left.Sources + right.Sources);
}
