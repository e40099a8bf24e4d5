using MemTrace.Tests.Support;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting.Tests;

public sealed class ReadAheadTests : HostTest
{
    private const long KiB = 1024;
    private const long MiB = 1024 * KiB;

    private long? ReadAheadBytes =>
        App.Services.GetRequiredService<IOptions<SocketTransportOptions>>().Value.MaxReadBufferSize;

    [Theory]
    [InlineData(32 * MiB, 64 * KiB)]
    [InlineData(128 * MiB, 128 * KiB)]
    [InlineData(1024 * MiB, MiB)]
    [InlineData(8192 * MiB, MiB)]
    public async Task SmallHeap_LowersTheDefault(long heapBytes, long expected)
    {
        UseHeap(heapBytes);

        await StartAsync();

        Assert.Equal(expected, ReadAheadBytes);
    }

    [Theory]
    [InlineData(MiB)]
    [InlineData(null)]
    public async Task SettingOfTheUser_Stays_AlsoIfItComesFirst(long? bytes)
    {
        UseHeap(128 * MiB);
        Builder.WebHost.UseSockets(options => options.MaxReadBufferSize = bytes);

        await StartAsync();

        Assert.Equal(bytes, ReadAheadBytes);
    }

    [Fact]
    public async Task HandlerThatBuffersItsBodyInThePipe_GetsAllOfIt()
    {
        UseHeap(32 * MiB);
        await StartAsync(map: app =>
            app.MapPost("/", async (HttpRequest request) =>
                (await request.BodyReader.ReadAtLeastAsync(2_000_000, Token)).Buffer.Length
            )
        );

        using var body = new ByteArrayContent(new byte[2_000_000]);
        using HttpResponseMessage response = await Http.PostAsync("/", body, Token);

        Assert.Equal("2000000", await response.Content.ReadAsStringAsync(Token));
    }

    private void UseHeap(long limitBytes) =>
        Builder.Services.AddSingleton(new HostPlatform(new SimulatedHeap(limitBytes), TimeProvider.System));
}
