using System.Collections.Concurrent;
using Tiles;

namespace Server;

/// <summary>Queues a copy of each served tile, until a second server fetches it.</summary>
public sealed class Mirror
{
    private readonly ConcurrentQueue<byte[]> _outbox = [];

    public void Add(Tile tile)
    {
        var copy = tile.Pixels.ToArray();
        _outbox.Enqueue(copy);
    }

    public byte[]? Take()
    {
        if (_outbox.TryDequeue(out var pixels))
            return pixels;
        return null;
    }
}
