using System.Collections.Concurrent;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The charges of the entries in the memory cache. Thread-safe.</summary>
internal sealed class MemoryCacheLedger(MemoryTrace root, IOptions<TracedMemoryCacheOptions> options)
{
    // Invariant: each of these has entered the real cache, so it is gone if its key is missing or set again. Of two entries
    // that race for one key, only one is here, and the other is released by its callback.
    private readonly ConcurrentDictionary<object, EntryCharge> _committed = [];
    private long _evictableBytes;
    private long _entries;
    private long _unsizedEntries;

    public MemoryTrace Trace { get; } = root.Child(options.Value.Name);

    public long EvictableBytes => Volatile.Read(ref _evictableBytes);

    public long Entries => Volatile.Read(ref _entries);

    public long UnsizedEntries => Volatile.Read(ref _unsizedEntries);

    public List<EntryCharge> Committed() => [.. _committed.Select(pair => pair.Value)];

    public EntryCharge? Find(object key) => _committed.GetValueOrDefault(key);

    /// <summary>Charges an entry, or returns null if there is no room. One that may never be removed is never refused.</summary>
    public EntryCharge? TryCharge(object key, object? value, CacheItemPriority priority)
    {
        long? bytes = EntrySize.Of(key, value, options.Value.SizeOf);
        bool isEvictable = priority != CacheItemPriority.NeverRemove;
        var charge = new EntryCharge(this, key, bytes, isEvictable);
        if (!isEvictable)
            Trace.Add(bytes ?? 0);
        else if (!Trace.TryAdd(bytes ?? 0))
            return null;

        Count(charge, 1);
        return charge;
    }

    public void NoteCommitted(EntryCharge charge)
    {
        _committed[charge.Key] = charge;

        // The entry may have expired at once.
        if (charge.IsReleased)
            _committed.TryRemove(KeyValuePair.Create(charge.Key, charge));
    }

    /// <summary>Called once for each charge, by <see cref="EntryCharge.Release"/>.</summary>
    public void Remove(EntryCharge charge)
    {
        Trace.Subtract(charge.Bytes ?? 0);
        Count(charge, -1);
        _committed.TryRemove(KeyValuePair.Create(charge.Key, charge));
    }

    private void Count(EntryCharge charge, int sign)
    {
        Interlocked.Add(ref _evictableBytes, sign * charge.EvictableBytes);
        Interlocked.Add(ref _entries, sign);
        if (charge.Bytes is null)
            Interlocked.Add(ref _unsizedEntries, sign);
    }
}
