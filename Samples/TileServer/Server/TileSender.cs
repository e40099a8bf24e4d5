using Tiles;

namespace Server;

/// <summary>Answers a request for a tile.</summary>
public sealed class TileSender(TileCache cache, Mirror mirror, History history)
{
    public async Task SendAsync(int id, string user, Stream client)
    {
        var tile = cache.Get(id);
        mirror.Add(tile);
        history.Add(user, tile);
        await client.WriteAsync(tile.Pixels);
    }
}
