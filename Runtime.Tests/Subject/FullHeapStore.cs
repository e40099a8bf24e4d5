namespace MemTrace.Tests.Subject;

/// <summary>A cache under a limit, with copies and with the arguments of its next call.</summary>
internal sealed class FullHeapStore
{
    public MemoryReservation? Reservation;

    public FullHeapStore(PayloadPolicy policy)
    {
        Other = Root.Child("other");
        Cache = new EntryCache(Root.Child("log"), new EntryCacheOptions { PayloadPolicy = policy });
        Cache.Append(Entries(1001, term: 1));
        Cache.MarkPersisted(2000);
        Reported = Cache.CopyRange(1001, 1200);
        Root.Child("apply").Report(Reported);
        Unreported = Cache.CopyRange(1100, 2001);
    }

    public MemoryTrace Root { get; } = new("store") { LimitBytes = 1 << 30 };

    public MemoryTrace Other { get; }

    public EntryCache Cache { get; }

    public CachedEntries Reported { get; }

    public CachedEntries Unreported { get; }

    public CachedEntries? Extra { get; set; }

    public LogEntry[] Earlier { get; } = Entries(1, term: 1);

    public LogEntry[] Conflicting { get; } = Entries(1151, term: 2);

    public LogEntry[] Next { get; } = Entries(2001, term: 1);

    /// <summary>All that must not depend on free memory. The capacity of tables and pools may.</summary>
    public string Describe()
    {
        MemoryTraceStatistics all = Root.GetStatistics();
        bool hasTrueTotal = Root.TotalBytes == all.TotalBytes;
        return $"{Cache.FirstIndex} {Cache.LastIndex} {Cache.PersistedIndex} {Cache.Count} {SumOfEntries()} "
            + $"{Cache.UnreportedCopies} {Cache.UnreleasedCopies} {all.Parts with { Storage = 0, Idle = 0 }} "
            + $"{all.AddedBytes} {all.ReservedBytes} {Root.GetChildren().Count} {hasTrueTotal}";
    }

    public bool EndsAtZero()
    {
        foreach (IDisposable? held in (IDisposable?[])[Cache, Reported, Unreported, Extra, Reservation])
            held?.Dispose();
        return Root.TotalBytes == Other.GetStatistics().AddedBytes && Root.FindHolders().Count == 0;
    }

    private static LogEntry[] Entries(int first, long term) =>
        [.. Enumerable.Range(first, 1000).Select(index => new LogEntry(index, term, 0, new byte[300]))];

    private long SumOfEntries()
    {
        long sum = 0;
        for (long index = Cache.FirstIndex; index <= Cache.LastIndex; index++)
            sum += Cache.TryGetTerm(index, out long term) ? index * term : -1;
        return sum;
    }
}
