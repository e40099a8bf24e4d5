using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>What a test is told about a <see cref="MemoryCache"/>.</summary>
public sealed class MemoryCacheRowTests : HostTest
{
    /// <summary>The cache passes 1 MB in the second half of the runs, and gets a row of its own.</summary>
    [Fact]
    public async Task LeakInAServiceOfTheFramework_IsNamed()
    {
        Builder.Services.AddMemoryCache();
        await StartAsync();
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();

        MemoryGrowth growth = Root.MeasureGrowth(() => cache.Set(new object(), new byte[10_000]), App.Services);

        Assert.Matches(
            @"^MemoryCache grows by [\d,]+ bytes with each run: 1 Byte\[\], 1 CacheEntry",
            growth.ToString()
        );
    }

    [Fact]
    public async Task CacheThatAClassHasCreated_GetsNoAdviceToTraceTheContainers()
    {
        using var own = new MemoryCache(new MemoryCacheOptions());
        own.Set(1, new byte[100_000]);
        Builder.Services.AddMemoryCache().AddSingleton(new Relay(Channel.CreateUnbounded<byte[]>(), own));
        await StartAsync();
        App.Services.GetRequiredService<IMemoryCache>().Set(1, 1);

        MemoryRecount recount = Root.Recount(App.Services);

        string message = Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message;
        Assert.Contains("That is the size of Relay.Cache.", message);
        Assert.DoesNotContain("AddTracedMemoryCache", message);
    }
}
