using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class NativeAotTests : CacheTest
{
    [Fact]
    public void WithoutDynamicCode_ArraysAreMeasured()
    {
        Services.AddSingleton(new CachePlatform(CanCompile: false));

        Assert.InRange(BytesOf(new object[] { new Guid[100], new string('x', 200), 1 }), 2000, 2200);
        Assert.Empty(LoggedEvents);
    }

    [Fact]
    public void WithoutDynamicCode_ObjectsAreLoggedOnce_CountTheirSize_AndAreEvicted()
    {
        Services.AddSingleton(new CachePlatform(CanCompile: false));
        Cache.Set(1, new List<int>());
        Cache.Set(2, new List<int>(), new MemoryCacheEntryOptions { Size = 5000 });
        var traced = (TracedMemoryCache)Cache;

        Assert.Equal(["SizeUnknown"], LoggedEvents);
        Assert.Equal(2, traced.Ledger.ReadCounts().UnsizedEntries);
        Assert.InRange(traced.Evict(traced.EvictableBytes), 5000, 6000);
        Assert.Empty(Cache.Keys);
    }
}
