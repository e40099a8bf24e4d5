namespace MemTrace;

/// <summary>Finds what the caches of a tree count by themselves. No watch is charged for it.</summary>
internal static class CountedStorage
{
    /// <summary>Objects that lead to all of it. Each enumeration asks the registered caches again, so it keeps no value alive.</summary>
    public static IEnumerable<object> Of(MemoryTrace root) =>
        CollectLedgers(root, [])
            .Concat(InCachesOf(root))
            .Concat(root.EnsureTree().Mirror?.Source is { } source ? Of(source) : []);

    private static IEnumerable<object> InCachesOf(MemoryTrace root) =>
        root.EnsureTree()
            .Caches.AtOrBelow(root)
            .Select(cache => cache.Key)
            .OfType<IEvictable>()
            .SelectMany(cache => cache.CountedValues);

    // A ledger leads to all that it counts: the cache's entries, and the copies that are reported.
    private static List<object> CollectLedgers(MemoryTrace node, List<object> ledgers)
    {
        (PartCharges[] charges, MemoryTrace[] children) = node.Contents();
        foreach (PartCharges one in charges)
            ledgers.Add(one.Ledger);
        foreach (MemoryTrace child in children)
            CollectLedgers(child, ledgers);
        return ledgers;
    }
}
