using Tiles;

namespace Server;

/// <summary>Remembers the tiles that each user has seen.</summary>
public sealed class History
{
    private readonly Dictionary<string, List<Tile>> _seen = [];

    public void Add(string user, Tile tile)
    {
        lock (_seen)
        {
            if (!_seen.TryGetValue(user, out var tiles))
                _seen[user] = tiles = [];
            tiles.Add(tile);
        }
    }

    public void Forget(string user)
    {
        lock (_seen)
            _seen.Remove(user);
    }
}
