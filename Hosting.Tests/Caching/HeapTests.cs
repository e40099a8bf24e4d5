using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting.Tests;

/// <summary>These read the size of the heap, which other tests would disturb.</summary>
[CollectionDefinition(nameof(HeapTests), DisableParallelization = true)]
[Collection(nameof(HeapTests))]
public sealed class HeapTests : CacheTest
{
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void TinyEntries_CostWhatTheyTakeOnTheHeap(bool hasCallback, bool hasToken)
    {
        using var source = new CancellationTokenSource();
        Cache.Set("first", 0);
        long before = GC.GetTotalMemory(forceFullCollection: true);

        for (int key = 0; key < 50_000; key++)
        {
            using ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry($"user:{key}").SetValue(key);
            if (hasCallback)
                entry.RegisterPostEvictionCallback((_, _, _, _) => { });
            if (hasToken)
                entry.AddExpirationToken(new CancellationChangeToken(source.Token));
        }

        double heap = GC.GetTotalMemory(forceFullCollection: true) - before;
        Assert.InRange(heap / Root.TotalBytes, 0.8, 1.15);
    }

    [Fact]
    public void Eviction_AllocatesNothing()
    {
        for (int key = 0; key < 5000; key++)
            Cache.Set(key, "value", TimeSpan.FromHours(1));
        var cache = (IEvictable)Cache;
        cache.Evict(1);
        long before = GC.GetAllocatedBytesForCurrentThread();

        cache.Evict(cache.EvictableBytes);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1000);
        Assert.Empty(Cache.Keys);
    }
}
