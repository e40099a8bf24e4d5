namespace MemTrace;

/// <summary>How far a <see cref="CacheSet"/> evicts.</summary>
/// <param name="MissingAfter">The bytes that are still to free, once so many are freed.</param>
/// <param name="OptionalBytes">The part of them that nobody needs now. If a cache fails and the others lack the rest, they are spared.</param>
/// <param name="Cause">What the evictions are counted as.</param>
internal readonly record struct EvictionGoal(Func<long, long> MissingAfter, long OptionalBytes, EvictionCause Cause);
