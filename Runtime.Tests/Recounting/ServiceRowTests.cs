using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace MemTrace.Tests.Recounting;

/// <summary>The rows of the framework's services, in a container without a host.</summary>
public sealed class ServiceRowTests : WatchTest
{
    private const int Size = 2_000_000;

    [Theory]
    [InlineData(true, "MemoryCache")]
    [InlineData(false, "Broker.outside")]
    public void MemoryCacheBehindAField_NamesItsRowOnlyIfAContainerHasIt_AndNeedsACount(bool isRegistered, string row)
    {
        using ServiceProvider services = new ServiceCollection().AddMemoryCache().BuildServiceProvider();
        using var own = new MemoryCache(new MemoryCacheOptions());
        IMemoryCache cache = isRegistered ? services.GetRequiredService<IMemoryCache>() : own;
        cache.Set("tile", new byte[Size]);

        MemoryRecount recount = Root.Recount(new Broker(cache), services);

        Assert.Equal(row, recount.Holders[0].Name);
        Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted());
        recount.Without("Broker.outside").ThrowIfUncounted();
    }

    [Theory]
    [InlineData(true, "OptionsCache<Message>")]
    [InlineData(false, "Broker.outside")]
    public void OtherServiceBehindAField_IsNamedByTheSameRule_AndNeedsNoCount(bool isRegistered, string row)
    {
        using ServiceProvider services = new ServiceCollection().AddOptions().BuildServiceProvider();
        IOptionsMonitorCache<Message> options = isRegistered
            ? services.GetRequiredService<IOptionsMonitorCache<Message>>()
            : new OptionsCache<Message>();
        Assert.All(["first", "second"], name => options.TryAdd(name, new Message(new byte[Size])));

        MemoryRecount recount = Root.Recount(new Broker(options), services);

        Assert.Equal(row, recount.Holders[0].Name);
        recount.ThrowIfUncounted();
    }

    [Theory]
    [InlineData(8, false)]
    [InlineData(1000, true)]
    public void SmallService_HasARowOnlyIfItNeedsACount(int bytes, bool hasRow)
    {
        using ServiceProvider services = new ServiceCollection().AddMemoryCache().BuildServiceProvider();
        IMemoryCache cache = services.GetRequiredService<IMemoryCache>();
        cache.Set("tile", new byte[bytes]);

        MemoryRecount recount = Root.Recount(new Broker(cache), services);

        Assert.Equal(hasRow, recount.Holders.Any(row => row.Name == "MemoryCache"));
    }
}
