using System.Runtime.CompilerServices;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>The counter behind <c>TotalEvictions</c> and <c>dotnet.cache.evictions</c>, which version 11 of the cache has. Thread-safe.</summary>
/// <remarks>No public member evicts one chosen entry without counting a miss, and <c>Remove</c> counts no eviction.</remarks>
internal static class EvictionStatistic
{
    private static volatile bool s_isMissing;

    public static void Increment(MemoryCache cache)
    {
        try
        {
            if (!s_isMissing)
                Interlocked.Increment(ref CounterOf(cache));
        }
        catch (MissingFieldException)
        {
            s_isMissing = true;
        }
    }

    // The name is internal to .NET. A test fails if it changes.
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_accumulatedEvictions")]
    private static extern ref long CounterOf(MemoryCache cache);
}
