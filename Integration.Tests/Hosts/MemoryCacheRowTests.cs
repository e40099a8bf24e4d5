using System.Threading.Channels;
using MemTrace.Hosting.Tests;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosts.Tests;

/// <summary>What a test is told about a <see cref="MemoryCache"/>.</summary>
public sealed class MemoryCacheRowTests : HostTest
{
    /// <summary>A single recount names a service from 1 MB on, which only the larger values reach.</summary>
    [Theory, OwnProcess]
    [InlineData(200)]
    [InlineData(10_000)]
    public async Task LeakInAServiceOfTheFramework_IsNamed(int bytes)
    {
        Builder.Services.AddMemoryCache();
        await StartAsync();
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();

        MemoryGrowth growth = Root.MeasureGrowth(() => cache.Set(new object(), new byte[bytes]), 128, App.Services);

        Assert.Matches(
            @"^MemoryCache grows by [\d,]+ bytes with each run: 1 Byte\[\], 1 CacheEntry",
            growth.ToString()
        );
    }

    [Fact]
    public void TracedCache_NeedsNoHost()
    {
        using ServiceProvider services = new ServiceCollection().AddTracedMemoryCache().BuildServiceProvider();

        services.GetRequiredService<IMemoryCache>().Set(1, new byte[10_000]);

        Assert.InRange(services.GetRequiredService<MemoryTrace>().TotalBytes, 10_000, 11_000);
    }

    public static TheoryData<int> Seeds => [.. LongTests.Sample(Enumerable.Range(0, 10))];

    [Theory, OwnProcess]
    [MemberData(nameof(Seeds))]
    public async Task TracedCache_GrowsOnlyWithItsKeys(int seed)
    {
        var random = new Random(seed);
        Builder.Services.AddTracedMemoryCache();
        await StartAsync();
        IMemoryCache cache = App.Services.GetRequiredService<IMemoryCache>();
        Func<object>[] values =
        [
            () => new byte[1000],
            () => new byte[30_000],
            () => new List<string> { new('x', 100) },
            () => new Lazy<byte[]>(() => new byte[1000]),
            () => new TaskCompletionSource<byte[]>().Task,
        ];
        (Func<object> value, int period) = (values[seed % values.Length], random.Next(1, 4));
        (bool removes, int runs) = (random.Next(2) == 0, 0);

        MemoryGrowth steady = Root.MeasureGrowth(() => Use(key: 1), App.Services);
        MemoryGrowth leaking = Root.MeasureGrowth(() => cache.Set(new object(), value()), 128, App.Services);

        steady.ThrowIfGrowing();
        Assert.Equal("MemoryCache", Assert.Single(leaking.Holders).Name);

        void Use(int key)
        {
            if (runs++ % period != 0)
                return;

            cache.Set(key, value(), TimeSpan.FromHours(1));
            cache.Get(key);
            if (removes)
                cache.Remove(key);
        }
    }

    [Fact, OwnProcess]
    public async Task SharedCacheThatAFieldRefersTo_HasItsOwnRowWithBuffers_WhichEitherNameAccepts()
    {
        Builder.Services.AddMemoryCache().AddSingleton(Channel.CreateUnbounded<byte[]>()).AddSingleton<Relay>();
        await StartAsync();
        IMemoryCache cache = App.Services.GetRequiredService<Relay>().Cache;

        MemoryGrowth growth = Root.MeasureGrowth(() => cache.Set(new object(), new byte[1000]), 128, App.Services);
        MemoryRecount recount = Root.Recount(App.Services);

        string message = Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message;
        Assert.StartsWith("128,000 bytes are not counted. That is the size of MemoryCache.", message);
        Assert.StartsWith("MemoryCache grows", growth.ToString());
        Assert.All(["MemoryCache", "Relay.Cache", "Relay"], name =>
        {
            recount.Without(name).ThrowIfUncounted();
            growth.Without(name).ThrowIfGrowing();
        });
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
