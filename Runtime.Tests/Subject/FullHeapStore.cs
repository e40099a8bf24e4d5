namespace MemTrace.Tests.Subject;

/// <summary>A cache under a limit, with copies and with the arguments of its next call.</summary>
internal sealed class FullHeapStore
{
    public const int Batch = 32_000;

    // The stores share these, so that making one is quick.
    private static readonly LogEntry[] s_cached = Entries(Batch + 1, term: 1);

    public FullHeapStore(PayloadPolicy policy)
    {
        Other = Root.Child("other");
        Cache = new EntryCache(Root.Child("log"), new EntryCacheOptions { PayloadPolicy = policy });
        Cache.Append(s_cached);
        Cache.MarkPersisted(2 * Batch - 7_000);
        Reported = Cache.CopyRange(Batch + 1, Batch + 200);
        Root.Child("apply").Report(Reported);
        Unreported = Cache.CopyRange(Batch + 100, 2 * Batch + 1);
    }

    public MemoryTrace Root { get; } = new("store") { LimitBytes = 1 << 30 };

    public MemoryTrace Other { get; }

    public EntryCache Cache { get; }

    public CachedEntries Reported { get; }

    public CachedEntries Unreported { get; }

    public CachedEntries? Extra { get; set; }

    public static LogEntry[] Earlier { get; } = Entries(1, term: 1);

    public static LogEntry[] Conflicting { get; } = Entries(Batch + 151, term: 2);

    public static LogEntry[] Next { get; } = Entries(2 * Batch + 1, term: 1);

    /// <summary>All that must not depend on free memory. The capacity of tables and pools may.</summary>
    public string Describe()
    {
        MemoryTraceStatistics all = Root.GetStatistics();
        bool hasTrueTotal = Root.TotalBytes == all.TotalBytes;
        return $"{Cache.FirstIndex} {Cache.LastIndex} {Cache.PersistedIndex} {Cache.Count} {SumOfEntries()} "
            + $"{Cache.UnreportedCopies} {Cache.UnreleasedCopies} {all.Parts with { Storage = 0, Idle = 0 }} "
            + $"{hasTrueTotal}";
    }

    public bool EndsAtZero()
    {
        foreach (IDisposable? held in (IDisposable?[])[Cache, Reported, Unreported, Extra])
            held?.Dispose();
        return Root.TotalBytes == 0 && Root.FindHolders().Count == 0;
    }

    private static LogEntry[] Entries(int first, long term) =>
        [.. Enumerable.Range(first, Batch).Select(index => new LogEntry(index, term, 0, Payload(index == first)))];

    // Copying the first entry fails for a large object, before the small ones can fill the heap.
    private static byte[] Payload(bool isFirst) => new byte[isFirst ? 4 << 20 : 8];

    private long SumOfEntries()
    {
        long sum = 0;
        for (long index = Cache.FirstIndex; index <= Cache.LastIndex; index++)
            sum += Cache.TryGetTerm(index, out long term) ? index * term : -1;
        return sum;
    }
}
