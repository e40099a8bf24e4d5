using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>All charged entries: the expired ones first, then by priority and use. Not thread-safe.</summary>
internal sealed class EvictionOrder(EntryTable table)
{
    private const int MaxRenewalsPerVictim = 64;

    private readonly EvictionQueue _low = new(table);
    private readonly EvictionQueue _normal = new(table);
    private readonly EvictionQueue _high = new(table);
    private readonly EvictionQueue _pinned = new(table);
    private readonly ExpiryHeap _expiries = new(table);
    private readonly ExpiryHeap _pinnedExpiries = new(table);

    /// <inheritdoc cref="EntryTable.Entries"/>
    public IEnumerable<TracedEntry> Entries => table.Entries;

    /// <inheritdoc cref="ExpiryHeap.EnsureRoom"/>
    public void EnsureRoom()
    {
        table.EnsureRoom();
        _expiries.EnsureRoom();
        _pinnedExpiries.EnsureRoom();
    }

    public void Add(TracedEntry entry)
    {
        table.Add(entry);
        QueueOf(entry).Add(entry);
        HeapOf(entry).Add(entry);
    }

    public void Remove(TracedEntry entry)
    {
        HeapOf(entry).Remove(entry);
        QueueOf(entry).Remove(entry);
    }

    public TracedEntry? FindExpiredPinned(long now) => _pinnedExpiries.FindExpired(now, int.MaxValue);

    public (TracedEntry? Victim, EvictionReason Reason) ChooseVictim(long now) =>
        _expiries.FindExpired(now, MaxRenewalsPerVictim) is { } expired
            ? (expired, EvictionReason.Expired)
            : (ChooseEvictable(), EvictionReason.Capacity);

    private TracedEntry? ChooseEvictable() => _low.ChooseVictim() ?? _normal.ChooseVictim() ?? _high.ChooseVictim();

    private ExpiryHeap HeapOf(TracedEntry entry) => entry.IsPinned ? _pinnedExpiries : _expiries;

    private EvictionQueue QueueOf(TracedEntry entry) =>
        entry.Priority switch
        {
            CacheItemPriority.Low => _low,
            CacheItemPriority.High => _high,
            CacheItemPriority.NeverRemove => _pinned,
            _ => _normal,
        };
}
