using System.Collections.Concurrent;
using System.Text.Json;
using MemTrace;

namespace RaftStore;

internal sealed record Item(long Version, byte[] Value);

/// <summary>The store's data. One thread writes it, and any thread reads it.</summary>
internal class KeyValueTable
{
    private volatile ConcurrentDictionary<string, Item> _items = new();

    [CountsMemory]
    private long _bytes;

    /// <summary>The bytes of the keys and values. They are the data itself and cannot be evicted, so no limit applies to them.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    public Item? Find(string key) => _items.GetValueOrDefault(key);

    /// <summary>Applies a write if it has the key's next version. A repeated write therefore changes nothing.</summary>
    public virtual void Apply(ReadOnlySpan<byte> command)
    {
        var header = WriteHeader.Read(command);
        _items.TryGetValue(header.Key, out Item? old);
        if (header.Version != (old?.Version ?? 0) + 1)
            return;

        var item = new Item(header.Version, command[^header.ValueLength..].ToArray());
        _items[header.Key] = item;
        Interlocked.Add(ref _bytes, SizeOf(header.Key, item) - (old is null ? 0 : SizeOf(header.Key, old)));
    }

    public void Save(Stream snapshot) => JsonSerializer.Serialize(snapshot, _items);

    public void Load(Stream snapshot)
    {
        _items = JsonSerializer.Deserialize<ConcurrentDictionary<string, Item>>(snapshot)
            ?? throw new InvalidDataException("The snapshot has no table.");
        Interlocked.Exchange(ref _bytes, _items.Sum(row => SizeOf(row.Key, row.Value)));
    }

    private static long SizeOf(string key, Item item) => (long)key.Length * sizeof(char) + item.Value.Length;
}
