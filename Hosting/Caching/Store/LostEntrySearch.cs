using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Releases the entries that the cache has removed before it subscribed to their tokens. Not thread-safe.</summary>
internal sealed class LostEntrySearch(MemoryCache cache, MemoryCacheLedger ledger)
{
    // A removal that is under way looks like a lost entry too, and the search visits every entry.
    private const int MinSurplusesInARow = 3;

    private int _surpluses;

    public void RunIfNeeded()
    {
        long recordsBefore = ledger.ReadCounts().Entries;
        bool hasSurplus = cache.Count < Math.Min(recordsBefore, ledger.ReadCounts().Entries);
        _surpluses = hasSurplus ? _surpluses + 1 : 0;
        if (_surpluses < MinSurplusesInARow)
            return;

        _surpluses = 0;
        List<TracedEntry> records = ledger.ListEntries();
        records.ForEach(record => record.WasPolled = false);

        // This polls the tokens of all entries, and removes only the expired ones.
        cache.Compact(0);
        foreach (TracedEntry lost in records.Where(record => !record.WasPolled))
            ledger.Release(lost);
    }
}
