using System.Collections.Concurrent;
using System.Text.Json;

namespace RaftStore;

internal sealed record Item(long Version, byte[] Value);

/// <summary>The store's data. One thread writes it, and any thread reads it.</summary>
internal class KeyValueTable
{
    private volatile ConcurrentDictionary<string, Item> _items = new();

    public Item? Find(string key) => _items.GetValueOrDefault(key);

    /// <summary>Applies a write if it has the key's next version. A repeated write therefore changes nothing.</summary>
    public virtual void Apply(ReadOnlySpan<byte> command)
    {
        var header = WriteHeader.Read(command);
        if (header.Version == (Find(header.Key)?.Version ?? 0) + 1)
            _items[header.Key] = new Item(header.Version, command[^header.ValueLength..].ToArray());
    }

    public void Save(Stream snapshot) => JsonSerializer.Serialize(snapshot, _items);

    public void Load(Stream snapshot) =>
        _items = JsonSerializer.Deserialize<ConcurrentDictionary<string, Item>>(snapshot)
            ?? throw new InvalidDataException("The snapshot has no table.");
}
