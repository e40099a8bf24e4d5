using MemTrace.Hosting.Tests;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosts.Tests;

public sealed class HeapTests : CacheTest
{
    [Theory, LongTest, OwnProcess]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void TinyEntries_CostWhatTheyTakeOnTheHeap(bool hasCallback, bool hasToken)
    {
        using var source = new CancellationTokenSource();
        Cache.Set("first", 0);

        // A table may grow during one of the batches. A wrong constant shows in all of them.
        double median = Enumerable.Range(0, 5).Select(HeapToTraceRatioOf).Order().ElementAt(2);

        Assert.InRange(median, 0.92, 1.05);

        double HeapToTraceRatioOf(int batch)
        {
            (double heap, long traced) = (OwnHeap.GetTotalMemory(forceFullCollection: true), Root.TotalBytes);
            for (int key = 0; key < 10_000; key++)
            {
                using ICacheEntry entry = ((IMemoryCache)Cache).CreateEntry($"user:{batch}:{key}").SetValue(key);
                if (hasCallback)
                    entry.RegisterPostEvictionCallback((_, _, _, _) => { });
                if (hasToken)
                    entry.AddExpirationToken(new CancellationChangeToken(source.Token));
            }

            return (OwnHeap.GetTotalMemory(forceFullCollection: true) - heap) / (Root.TotalBytes - traced);
        }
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
