using System.Net.WebSockets;
using System.Threading.Channels;

namespace MemTrace.Hosting.Tests;

/// <summary>The server echoes messages. It reads the next one only when the test lets it.</summary>
public sealed class WebSocketTests : SimulatedHostTest
{
    private const WebSocketCloseStatus TryAgainLater = (WebSocketCloseStatus)1013;

    private readonly Channel<bool> _reads = Channel.CreateUnbounded<bool>();
    private readonly TaskCompletionSource<WebSocketCloseStatus?> _closed = new();

    [Theory]
    [InlineData("/arrays")]
    [InlineData("/memory")]
    public async Task Read_WaitsForRoom(string path)
    {
        using ClientWebSocket client = await ConnectAsync(path);
        Fill(percent: 91);
        Task<WebSocketReceiveResult> echo = await SendAsync(client);
        await UntilAsync(() => Time.HasTimer);
        Assert.False(echo.IsCompleted);

        Fill(percent: 50);
        Time.Advance(seconds: 9);

        Assert.Equal((3, 3, 0), ((await echo).Count, (await await SendAsync(client)).Count, Pressure.Rejections));
    }

    [Theory]
    [InlineData("/arrays")]
    [InlineData("/memory")]
    public async Task AfterTenSecondsWithoutRoom_BothEndsSeeTryAgainLater(string path)
    {
        using ClientWebSocket client = await ConnectAsync(path);
        Fill(percent: 91);
        Task<WebSocketReceiveResult> echo = await SendAsync(client);
        await UntilAsync(() => Time.HasTimer);

        Time.Advance(seconds: 10);

        Assert.Equal((TryAgainLater, TryAgainLater), ((await echo).CloseStatus, await _closed.Task));
    }

    [Fact]
    public async Task WithoutRoom_OnlyAnExemptSocketOpens_AndItNeverWaits()
    {
        using ClientWebSocket client = await ConnectAsync("/exempt");
        Fill(percent: 91);

        Assert.Equal(3, (await await SendAsync(client)).Count);
        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync("/memory"));
    }

    [Fact]
    public void ContextOfAHandshake_IsTheRealOne_ButForItsSockets()
    {
        var real = new DefaultHttpContext { RequestServices = Builder.Services.BuildServiceProvider() };
        var paced = new PacedContext(real, new MemoryPressure(new ProcessMemoryUsage()).Admission, Time)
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

    private async Task<Task<WebSocketReceiveResult>> SendAsync(ClientWebSocket client)
    {
        await client.SendAsync(new byte[3], WebSocketMessageType.Binary, endOfMessage: true, Token);
        _reads.Writer.TryWrite(true);
        return client.ReceiveAsync(new byte[10], Token);
    }

    private async Task<ClientWebSocket> ConnectAsync(string path)
    {
        await StartGuardedAsync(app =>
        {
            app.UseWebSockets();
            app.Map("/arrays", context => EchoAsync(context, EchoArrayAsync));
            app.Map("/memory", context => EchoAsync(context, EchoMemoryAsync));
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
            await _reads.Reader.ReadAsync(context.RequestAborted);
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
