using System.Collections.Concurrent;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The charges of the keys in the memory cache. Thread-safe.</summary>
internal sealed class MemoryCacheLedger(MemoryTrace root, IOptions<TracedMemoryCacheOptions> options)
{
    private readonly ConcurrentDictionary<object, KeyCharge> _charges = [];
    private long _evictableBytes;
    private long _entries;
    private long _unsizedEntries;

    public MemoryTrace Trace { get; } = root.Child(options.Value.Name);

    public long EvictableBytes => Volatile.Read(ref _evictableBytes);

    public long Entries => Volatile.Read(ref _entries);

    public long UnsizedEntries => Volatile.Read(ref _unsizedEntries);

    /// <summary>Whether the services have created the traced cache.</summary>
    public bool HasCache { get; set; }

    public PinnedExpiries PinnedExpiries { get; } = new();

    public IEnumerable<KeyCharge> Charges => _charges.Select(pair => pair.Value);

    public List<TracedEntry> Committed() => [.. Charges.SelectMany(charge => charge.Committed())];

    public KeyCharge? Find(object key) => _charges.TryGetValue(key, out KeyCharge? charge) ? charge : null;

    /// <summary>Measures an entry and adds it to its key. The caller must commit or release it.</summary>
    public TracedEntry BeginWrite(ICacheEntry entry, object? value)
    {
        long? size = EntrySize.Of(entry.Key, value, options.Value.SizeOf);
        while (true)
        {
            KeyCharge charge = _charges.GetOrAdd(entry.Key, static (key, ledger) => new KeyCharge(ledger, key), this);
            if (charge.TryBeginWrite(entry, size) is { } traced)
                return traced;
            Forget(charge);
        }
    }

    public void Forget(KeyCharge closed) => _charges.TryRemove(KeyValuePair.Create(closed.Key, closed));

    public void Recount(KeyCounts before, KeyCounts after)
    {
        Add(ref _evictableBytes, after.EvictableBytes - before.EvictableBytes);
        Add(ref _entries, after.Entries - before.Entries);
        Add(ref _unsizedEntries, after.UnsizedEntries - before.UnsizedEntries);
    }

    // All writers share the totals, so a needless write would make them contend.
    private static void Add(ref long total, long change)
    {
        if (change != 0)
            Interlocked.Add(ref total, change);
    }
}
