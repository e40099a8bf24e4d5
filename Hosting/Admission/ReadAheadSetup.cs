using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Fits Kestrel's default for the bytes that it reads ahead on each connection to a small heap.</summary>
/// <remarks>
/// Kestrel keeps reading while the guard makes room, in small pinned blocks that can fill the heap to its last byte.
/// With this share, a hundred connections fit into the tenth of the heap that is then left.
/// </remarks>
internal sealed class ReadAheadSetup(HostPlatform platform) : IConfigureOptions<SocketTransportOptions>
{
    private const int HeapToReadAheadRatio = 1024;

    // Kestrel's default for writes.
    private const long MinBytes = 64 * 1024;

    public void Configure(SocketTransportOptions options)
    {
        long share = Math.Max(MinBytes, platform.Heap.Read().LimitBytes / HeapToReadAheadRatio);
        if (share < options.MaxReadBufferSize)
            options.MaxReadBufferSize = share;
    }
}
