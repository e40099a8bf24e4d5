using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class FallbackTests : CacheTest
{
    [Fact]
    public void LoadedMemoryCache_NeedsNoFallback() => Assert.Equal(new(true, true), CachePlatform.Detect());

    [Fact]
    public void WithUnknownInternals_TheLimitHolds()
    {
        Services.AddSingleton(new CachePlatform(HasKnownInternals: false, CanCompile: true));
        Root.LimitBytes = 35_000;

        for (int key = 0; key < 10; key++)
            Cache.Set(key, new byte[10_000]);

        Assert.Equal([7, 8, 9], Cache.Keys.Order());
        Assert.Equal(["MemoryCacheVersionUnknown"], LoggedEvents);
        Cache.Clear();
        Assert.True(SpinWait.SpinUntil(() => Root.TotalBytes == 0, TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void WithoutDynamicCode_ArraysAreMeasured()
    {
        Services.AddSingleton(new CachePlatform(HasKnownInternals: true, CanCompile: false));

        Assert.InRange(BytesOf(new object[] { new Guid[100], new string('x', 200), 1 }), 2000, 2200);
        Assert.Empty(LoggedEvents);
    }

    [Fact]
    public void WithoutDynamicCode_ObjectsAreLoggedOnce_CountTheirSize_AndAreEvicted()
    {
        Services.AddSingleton(new CachePlatform(HasKnownInternals: true, CanCompile: false));
        Cache.Set(1, new List<int>());
        Cache.Set(2, new List<int>(), new MemoryCacheEntryOptions { Size = 5000 });
        var traced = (TracedMemoryCache)Cache;

        Assert.Equal(["SizeUnknown"], LoggedEvents);
        Assert.Equal(2, traced.Ledger.ReadCounts().UnsizedEntries);
        Assert.InRange(traced.Evict(traced.EvictableBytes), 5000, 6000);
        Assert.Empty(Cache.Keys);
    }
}
