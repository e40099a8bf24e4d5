namespace MemTrace.Hosting;

/// <summary>Evicts in the order of <c>MemoryCache.Compact</c>, but by bytes. That method only takes a share of the entries.</summary>
internal static class KeyEviction
{
    // An eviction visits all keys, so it should make room for many requests. It goes on for up to this share of both the keys
    // and the bytes.
    private const double BatchShare = 0.1;

    /// <returns>The bytes that were released.</returns>
    public static long Evict(MemoryCacheLedger ledger, long wantedBytes)
    {
        PriorityQueue<EvictionCandidate, (int, long)> candidates = new((int)ledger.Entries);
        foreach (KeyCharge charge in ledger.Charges)
        {
            if (charge.AsCandidate() is { } evictable)
                candidates.Enqueue(evictable, evictable.Rank);
        }

        double batchKeys = BatchShare * candidates.Count;
        double batchBytes = BatchShare * ledger.EvictableBytes;
        long freed = 0;
        while (candidates.TryDequeue(out EvictionCandidate candidate, out _))
        {
            (batchKeys, batchBytes) = (batchKeys - 1, batchBytes - candidate.Bytes);
            bool isInBatch = batchKeys >= 0 && batchBytes >= 0;
            if (freed >= wantedBytes && !isInBatch)
                break;
            freed += candidate.Charge.Evict();
        }

        return freed;
    }
}
