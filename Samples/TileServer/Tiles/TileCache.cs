namespace Tiles;

public sealed record Tile(int Id, byte[] Pixels);

/// <summary>Renders map tiles, and keeps the newest ones up to a limit in bytes.</summary>
public sealed class TileCache
{
    private readonly Dictionary<int, Tile> _tiles = [];
    private readonly Queue<int> _order = [];
    private readonly long _limit;
    private long _bytes;

    public TileCache(long limit)
    {
        _limit = limit;
    }

    public Tile Get(int id)
    {
        lock (_tiles)
        {
            if (_tiles.TryGetValue(id, out var cached))
                return cached;

            var tile = Render(id);
            _tiles.Add(id, tile);
            _order.Enqueue(id);
            _bytes += tile.Pixels.Length;
            while (_bytes > _limit && _tiles.Remove(_order.Dequeue(), out var oldest))
                _bytes -= oldest.Pixels.Length;
            return tile;
        }
    }

    private static Tile Render(int id) => new(id, new byte[256 * 256 * 4]);
}
