using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class HybridCacheTests : HostTest
{
    private bool HasWarned =>
        App.Services.GetFakeLogCollector().GetSnapshot().Any(line => line.Id.Name == "HybridCacheHasSecondLevel");

    [Theory]
    [InlineData(null, null)]
    [InlineData("hybrid", null)]
    [InlineData("hybrid", "second")]
    public async Task BesideADistributedMemoryCache_ItHasNoSecondLevel(string? key, string? secondLevelKey)
    {
        IServiceCollection services = Builder.Services;
        _ = key is null
            ? services.AddHybridCache()
            : services.AddKeyedHybridCache(key, options => options.DistributedCacheServiceKey = secondLevelKey);
        services.AddTracedMemoryCache().AddKeyedSingleton<IDistributedCache, MemoryDistributedCache>(secondLevelKey);
        await StartAsync();
        HybridCache hybrid = App.Services.GetRequiredKeyedService<HybridCache>(key);

        await hybrid.SetAsync("price", 1, cancellationToken: Token);
        ((MemoryCache)App.Services.GetRequiredService<IMemoryCache>()).Clear();

        Assert.Equal(2, await hybrid.GetOrCreateAsync("price", _ => ValueTask.FromResult(2), cancellationToken: Token));
        Assert.False(HasWarned);
    }

    [Fact]
    public async Task IfItIsAddedTooLateForThat_TheStartWarns()
    {
        Builder.Services.AddTracedMemoryCache().AddDistributedMemoryCache().AddHybridCache();

        await StartAsync();

        Assert.True(HasWarned);
    }

    [Fact]
    public async Task ItsSerializedValues_AreCounted()
    {
        Builder.Services.AddTracedMemoryCache().AddHybridCache();
        await StartAsync();

        await App
            .Services.GetRequiredService<HybridCache>()
            .SetAsync("key", new List<string> { new('x', 16_000) }, cancellationToken: Token);

        Assert.InRange(Root.TotalBytes, 16_000, 70_000);
        Assert.False(HasWarned);
    }
}
