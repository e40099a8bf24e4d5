using System.Net;
using System.Net.WebSockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace MemTrace.Hosting.Tests;

/// <summary>The server echoes messages. It reads the next one only when the test lets it, and may keep memory before that.</summary>
public sealed class WebSocketTests : SimulatedHostTest
{
    private const WebSocketCloseStatus TryAgainLater = (WebSocketCloseStatus)1013;

    private readonly Channel<long> _reads = Channel.CreateUnbounded<long>();
    private readonly TaskCompletionSource<WebSocketCloseStatus?> _closed = new();

    [Theory]
    [InlineData("/arrays")]
    [InlineData("/memory")]
    public async Task ReadOfAPausedEndpoint_WaitsForRoom(string path)
    {
        using ClientWebSocket client = await ConnectAsync(path);
        Task<WebSocketReceiveResult> echo = await FloodAsync(client);
        await UntilAsync(() => Time.HasTimer);
        Assert.False(echo.IsCompleted);

        Fill(percent: 50);
        Time.Advance(seconds: 9);

        Assert.Equal((3, 3, 0), ((await echo).Count, (await await SendAsync(client)).Count, Pressure.Rejections));
    }

    [Theory]
    [InlineData("/arrays")]
    [InlineData("/memory")]
    public async Task AfterTenSecondsOfAPause_BothEndsSeeTryAgainLater(string path)
    {
        using ClientWebSocket client = await ConnectAsync(path);
        Task<WebSocketReceiveResult> echo = await FloodAsync(client);
        await UntilAsync(() => Time.HasTimer);

        Time.Advance(seconds: 10);

        Assert.Equal((TryAgainLater, TryAgainLater), ((await echo).CloseStatus, await _closed.Task));
    }

    [Fact]
    public async Task FullHeap_ServesASocketThatKeepsNothing_BesideAPausedOne()
    {
        using ClientWebSocket flooding = await ConnectAsync("/memory");
        (await OpenAsync("/idle")).Dispose();
        _ = await FloodAsync(flooding);
        await UntilAsync(() => Time.HasTimer);

        using ClientWebSocket idle = await OpenAsync("/idle");
        await idle.SendAsync(new byte[3], WebSocketMessageType.Binary, endOfMessage: true, Token);

        Assert.Equal(3, (await idle.ReceiveAsync(new byte[10], Token)).Count);
        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync("/memory"));
    }

    [Fact]
    public async Task ExemptSocket_NeverWaits()
    {
        using ClientWebSocket client = await ConnectAsync("/exempt");

        Assert.Equal(3, (await await FloodAsync(client)).Count);
    }

    [Fact]
    public async Task SocketOverHttp2_IsPacedToo()
    {
        Builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.ConfigureEndpointDefaults(endpoint => endpoint.Protocols = HttpProtocols.Http2)
        );
        var accepted = new TaskCompletionSource<WebSocket>();
        await StartGuardedAsync(app =>
        {
            app.UseWebSockets();
            app.Map("/", async context => accepted.SetResult(await context.WebSockets.AcceptWebSocketAsync()));
        });
        using var client = new ClientWebSocket();
        client.Options.HttpVersion = HttpVersion.Version20;
        client.Options.HttpVersionPolicy = HttpVersionPolicy.RequestVersionExact;

        await client.ConnectAsync(new($"ws://{Http.BaseAddress!.Authority}/"), Http, Token);

        Assert.IsType<PacedWebSocket>(await accepted.Task);
    }

    [Fact]
    public void ContextOfAHandshake_IsTheRealOne_ButForItsSockets()
    {
        var real = new DefaultHttpContext { RequestServices = Builder.Services.BuildServiceProvider() };
        var pressure = new MemoryPressure(new ProcessMemoryUsage());
        var reads = new ReadAdmission(new(pressure), default, new(Heap), new(pressure, new(Heap, Time)));
        var paced = new PacedContext(real, reads, Time)
        {
            User = new(),
            Items = new Dictionary<object, object?>(),
            RequestAborted = new(canceled: true),
            TraceIdentifier = "id",
        };

        Assert.All(
            typeof(HttpContext).GetProperties().Where(one => one.Name is not ("WebSockets" or "Session")),
            property => Assert.Equal(property.GetValue(real), property.GetValue(paced))
        );
    }

    // The first read in a full heap makes the guard measure the socket. It returns the echo of the second.
    private async Task<Task<WebSocketReceiveResult>> FloodAsync(ClientWebSocket client)
    {
        Fill(percent: 91);
        await await SendAsync(client);
        return await SendAsync(client, keptBytes: LimitBytes / 20);
    }

    private async Task<Task<WebSocketReceiveResult>> SendAsync(ClientWebSocket client, long keptBytes = 0)
    {
        await client.SendAsync(new byte[3], WebSocketMessageType.Binary, endOfMessage: true, Token);
        _reads.Writer.TryWrite(keptBytes);
        return client.ReceiveAsync(new byte[10], Token);
    }

    private async Task<ClientWebSocket> ConnectAsync(string path)
    {
        await StartGuardedAsync(app =>
        {
            app.UseWebSockets();
            app.Map("/arrays", context => EchoAsync(context, EchoArrayAsync));
            app.Map("/memory", context => EchoAsync(context, EchoMemoryAsync));
            app.Map("/idle", async context =>
            {
                using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
                await EchoMemoryAsync(socket, new byte[10]);
                await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, default);
            });
            app.Map("/exempt", context => EchoAsync(context, EchoMemoryAsync)).DisableRateLimiting();
        });
        return await OpenAsync(path);
    }

    private async Task<ClientWebSocket> OpenAsync(string path)
    {
        var client = new ClientWebSocket { Options = { Proxy = null } };
        await client.ConnectAsync(new($"ws://{Http.BaseAddress!.Authority}{path}"), Token);
        return client;
    }

    private async Task EchoAsync(HttpContext context, Func<WebSocket, byte[], Task<bool>> echo)
    {
        Assert.True(context.WebSockets.IsWebSocketRequest);
        using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
        do
        {
            long keptBytes = await _reads.Reader.ReadAsync(context.RequestAborted);
            Heap.Keep(keptBytes);
            Heap.AllocatedByThread += keptBytes;
        } while (await echo(socket, new byte[10]));

        await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
        _closed.SetResult(socket.CloseStatus);
    }

    private static async Task<bool> EchoArrayAsync(WebSocket socket, byte[] buffer)
    {
        WebSocketReceiveResult message = await socket.ReceiveAsync(new ArraySegment<byte>(buffer), default);
        if (message.CloseStatus is null)
            await socket.SendAsync(
                new ArraySegment<byte>(buffer, 0, message.Count),
                message.MessageType,
                true,
                default
            );
        return message.CloseStatus is null;
    }

    private static async Task<bool> EchoMemoryAsync(WebSocket socket, byte[] buffer)
    {
        ValueWebSocketReceiveResult message = await socket.ReceiveAsync(buffer.AsMemory(), default);
        if (message.MessageType != WebSocketMessageType.Close)
            await socket.SendAsync(buffer.AsMemory(0, message.Count), message.MessageType, true, default);
        return message.MessageType != WebSocketMessageType.Close;
    }
}
