using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>What only the framework keeps is in the total, and a large part of it has a name.</summary>
public sealed class FrameworkRowTests : HostTest
{
    private const int Size = 4_000_000;

    [Fact, LongTest, OwnProcess]
    public async Task SamplesOfThePage_AreNoGrowth()
    {
        await StartAsync();
        MemoryHistory history = Get<MemoryHistory>();

        MemoryGrowth growth = Root.MeasureGrowth(history.Record, App.Services);

        Assert.InRange(history.ToArray().Length, 128, int.MaxValue);
        Assert.Empty(growth.Holders);
    }

    [Fact]
    public async Task LargeServicesAndCollections_AreNamedByTheirOutermostClass_AndHaveNoBuffers()
    {
        Builder.Services.AddMemoryCache().AddOutputCache();
        Builder.Services.AddSingleton(Channel.CreateUnbounded<byte[]>()).AddSingleton(new Queue<string>());
        await StartAsync();
        await Get<IOutputCacheStore>().SetAsync("page", new byte[4 * Size], null, TimeSpan.FromHours(1), Token);
        Get<IMemoryCache>().Set(1, new byte[3 * Size]);
        Get<Channel<byte[]>>().Writer.TryWrite(new byte[2 * Size]);
        Get<Queue<string>>().Enqueue(new string('x', 490_000));

        MemoryRecount recount = Root.Recount(App.Services);

        Assert.Equal(
            [("MemoryOutputCacheStore", 4), ("MemoryCache", 3), ("Channel<Byte[]>", 2), ("libraries", 0)],
            recount.Holders.Select(row => (row.Name, row.Bytes / Size))
        );
        recount.ThrowIfUncounted(0);

        Get<Queue<string>>().Enqueue(new string('x', 10_000));
        Assert.Contains(Root.Recount(App.Services).Holders, row => row.Name == "Queue<String>");
    }

    [Fact]
    public async Task ServiceThatAFieldRefersTo_NamesItsOwnRow_AndHasNoBuffers()
    {
        Builder.Services.AddOutputCache().AddSingleton<Purger>();
        await StartAsync();
        await Get<Purger>().Store.SetAsync("page", new byte[Size], null, TimeSpan.FromHours(1), Token);

        MemoryRecount recount = Root.Recount(App.Services);

        Assert.Equal(("MemoryOutputCacheStore", 0), (recount.Holders[0].Name, recount.Holders[0].BufferBytes));
        Assert.Equal("Purger.Store", Root.Recount(Get<Purger>()).Holders[0].Name);
    }

    [Fact]
    public async Task WrapperBehindAService_NamesTheRow()
    {
        var outbox = new Outbox();
        outbox.Add(Size);
        Builder.Services.AddMemoryCache();
        await StartAsync();
        Get<IMemoryCache>().Set(1, outbox);

        Assert.Equal("Outbox._unsent", Root.Recount(App.Services).Holders[0].Name);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task UncountedMemoryCache_GetsTheAdviceToTraceIt(bool isTraced)
    {
        _ = isTraced ? Builder.Services.AddTracedMemoryCache() : Builder.Services.AddMemoryCache();
        Builder.Services.AddSingleton(Channel.CreateUnbounded<byte[]>()).AddSingleton<Relay>();
        await StartAsync();
        Get<Relay>().Cache.Set(1, new byte[Size]);
        Get<Relay>().Queue.Writer.TryWrite(new byte[Size / 4]);

        string message = Assert
            .Throws<MemoryMismatchException>(() => Root.Recount(App.Services).ThrowIfUncounted())
            .Message;

        Assert.Equal(
            !isTraced,
            message.Contains(
                "AddTracedMemoryCache() to count the IMemoryCache in: MemoryCache.",
                StringComparison.Ordinal
            )
        );
    }

    /// <summary>The walk knows Kestrel's connections by an internal name. This fails if that changes.</summary>
    [Fact]
    public async Task RequestInFlight_HasItsHandler_ItsScopedServices_AndItsUnsentResponse()
    {
        Builder.Services.AddScoped<Outbox>();
        Builder.WebHost.ConfigureKestrel(kestrel => kestrel.Limits.MinResponseDataRate = null);
        await StartAsync(map: app => app.Run(DownloadAsync));
        using var slowClient = new TcpClient { ReceiveBufferSize = 4096 };
        await slowClient.ConnectAsync(IPAddress.Loopback, Http.BaseAddress!.Port, Token);
        await slowClient.Client.SendAsync("GET / HTTP/1.1\r\nHost: test\r\n\r\n"u8.ToArray(), Token);
        await slowClient.Client.ReceiveAsync(new byte[1], Token);

        // The response is sent before its handler is suspended.
        string[] rows = [];
        await UntilAsync(() => (rows = LargeRows()).Length == 3);

        Assert.Equal(["KestrelServerImpl", "Outbox._unsent", "await in FrameworkRowTests.DownloadAsync"], rows);

        string[] LargeRows() =>
            [
                .. Root.Recount(App.Services)
                    .Holders.Where(row => row.Bytes > 2 * Size)
                    .Select(row => row.Name)
                    .Order(StringComparer.Ordinal),
            ];
    }

    private static async Task DownloadAsync(HttpContext context)
    {
        context.RequestServices.GetRequiredService<Outbox>().Add(3 * Size);
        byte[] file = new byte[6 * Size];
        await context.Response.Body.WriteAsync(file, context.RequestAborted);
        GC.KeepAlive(file);
    }

    private T Get<T>()
        where T : notnull => App.Services.GetRequiredService<T>();

    private sealed record Purger(IOutputCacheStore Store);
}
