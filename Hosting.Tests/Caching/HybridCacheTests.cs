using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting.Tests;

public sealed class HybridCacheTests : HostTest
{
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
    }

    [Fact]
    public async Task IfItIsAddedTooLateForThat_TheStartFails()
    {
        Builder.Services.AddTracedMemoryCache().AddDistributedMemoryCache().AddHybridCache();

        InvalidOperationException failure = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync());

        Assert.StartsWith("Call AddTracedMemoryCache after AddHybridCache.", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task IfItIsAddedLate_OnlyItsOwnSecondLevelFailsTheStart(bool isInMemory)
    {
        Builder.Services.AddTracedMemoryCache().AddDistributedMemoryCache();
        Builder.Services.AddKeyedSingleton(
            typeof(IDistributedCache),
            "second",
            isInMemory ? typeof(MemoryDistributedCache) : typeof(RemoteCache)
        );
        Builder.Services.AddKeyedHybridCache("hybrid", options => options.DistributedCacheServiceKey = "second");

        Exception? failure = await Record.ExceptionAsync(() => StartAsync());

        Assert.Equal(isInMemory ? typeof(InvalidOperationException) : null, failure?.GetType());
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
    }

    private sealed class RemoteCache() : MemoryDistributedCache(Options.Create(new MemoryDistributedCacheOptions()));
}
