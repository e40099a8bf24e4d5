using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>Values that refer to services.</summary>
public sealed class ServiceTests : CacheTest
{
    private interface ITable<T>;

    [Theory]
    [InlineData("type", null)]
    [InlineData("factory", null)]
    [InlineData("factory", "key")]
    [InlineData("open generic", null)]
    [InlineData("open generic", "key")]
    public void Singleton_CostsNothing_ButDataOfItsTypeCounts(string registration, string? key)
    {
        _ = registration switch
        {
            "type" => Services.AddKeyedSingleton<ITable<int>, Table<int>>(key),
            "factory" => Services.AddKeyedSingleton<ITable<int>>(key, (_, _) => new Table<int>()),
            _ => Services.AddKeyedSingleton(typeof(ITable<>), key, typeof(Table<>)),
        };

        Assert.InRange(BytesOf(Tuple.Create(new Table<int>())), 10_000, 10_100);
        Assert.InRange(BytesOf(Tuple.Create(Provider.GetRequiredKeyedService<ITable<int>>(key))), 0, 100);
        Assert.Empty(LoggedEvents);
    }

    [Fact]
    public void Walk_CreatesNoService()
    {
        Services.AddSingleton<Table<int>>(_ => throw new NotSupportedException());

        Assert.InRange(BytesOf(Tuple.Create(new Table<int>())), 10_000, 10_100);
    }

    [Fact]
    public void RootScope_CostsNothing()
    {
        Assert.InRange(BytesOf((Provider, Provider.GetRequiredService<IServiceProvider>())), 0, 100);
        Assert.Empty(LoggedEvents);
    }

    [Fact]
    public void FinishedScope_CountsWhatItHasMade_AndIsLoggedOnce()
    {
        Services.AddScoped<Table<int>>();

        for (int key = 0; key < 3; key++)
        {
            using IServiceScope scope = Provider.CreateScope();
            scope.ServiceProvider.GetRequiredService<Table<int>>();
            Cache.Set(key, Tuple.Create(scope.ServiceProvider));
        }

        Assert.InRange(Root.TotalBytes, 30_000, 35_000);
        Assert.Equal(["SizeGuessed"], LoggedEvents);
    }

    [Fact]
    public void Request_IsNotCounted_ButLogged()
    {
        Assert.InRange(BytesOf(Tuple.Create(new DefaultHttpContext())), 0, 100);
        Assert.Equal(["SizeGuessed"], LoggedEvents);
    }

    [Fact]
    public void ConfigurationOrCache_IsLogged_UnlessItIsASingleton()
    {
        Cache.Set("shared", (Cache, Provider.GetRequiredService<IConfiguration>().GetSection("a")));
        Assert.Empty(LoggedEvents);

        Cache.Set("configuration", Tuple.Create(new ConfigurationBuilder().AddInMemoryCollection().Build()));
        Cache.Set("cache", Tuple.Create(new MemoryCache(new MemoryCacheOptions())));

        Assert.Equal(["SizeGuessed", "SizeGuessed"], LoggedEvents);
    }

    [Fact]
    public void InAnotherContainer_SingletonsAreKnownByType_AndLogged()
    {
        Services.AddSingleton<Table<int>>();
        using var container = new System.ComponentModel.Design.ServiceContainer();
        Services.AddSingleton<IMemoryCache>(provider =>
            ActivatorUtilities.CreateInstance<TracedMemoryCache>(provider, container)
        );

        Assert.InRange(BytesOf(Tuple.Create(new Table<int>())), 0, 100);
        Assert.Equal(["SizeGuessed"], LoggedEvents);
    }

    private sealed class Table<T> : ITable<T>
    {
        public byte[] Rows { get; } = new byte[10_000];
    }
}
