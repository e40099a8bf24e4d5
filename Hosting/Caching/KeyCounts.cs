namespace MemTrace.Hosting;

/// <summary>What one key adds to the totals of the <see cref="MemoryCacheLedger"/>.</summary>
internal readonly record struct KeyCounts(int Entries, int UnsizedEntries, long EvictableBytes);
