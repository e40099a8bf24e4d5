namespace MemTrace;

/// <summary>What <see cref="EvictionScope.All"/> would do to a cache now.</summary>
/// <param name="FreedBytes">By how much the total of a given node, at or above the cache, would fall.</param>
/// <param name="UnpersistedBytes">The payload that would stay in the cache.</param>
internal readonly record struct EvictionForecast(long FreedBytes, long UnpersistedBytes);
