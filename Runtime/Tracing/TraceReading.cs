namespace MemTrace;

/// <summary>What a trace node counts, and what the caches that charge to it have seen.</summary>
/// <param name="Added">The bytes charged by number.</param>
/// <param name="Reserved">The bytes of reservations.</param>
/// <param name="Parts">The bytes that caches and copies charge.</param>
/// <param name="Counts">What the caches have seen.</param>
internal readonly record struct TraceReading(long Added, long Reserved, MemoryParts Parts, CacheCounts Counts)
{
    public static TraceReading operator +(TraceReading left, TraceReading right) =>
        new(Saturating.Add(left.Added, right.Added), Saturating.Add(left.Reserved, right.Reserved), left.Parts + right.Parts, left.Counts + right.Counts);
}
