namespace MemTrace.Hosting;

/// <summary>The page's view of a <see cref="HolderReading"/>.</summary>
internal sealed record RecountSummary(
    int Roots,
    long HeldBytes,
    long CountedBytes,
    bool IsIncomplete,
    HolderRow[] Holders,
    int OmittedCount,
    long OmittedBytes,
    DateTimeOffset? GrowthSince,
    LiveHeapRow? LiveHeap,
    double AgeSeconds,
    int SkippedObjects,
    string? IncompleteReason,
    bool IsInTotal,
    bool LacksStaticFields
)
{
    private const int MaxHolders = 20;

    /// <param name="reading">The last reading.</param>
    /// <param name="oldest">The oldest sample that has holders, if any.</param>
    public static RecountSummary Of(HolderReading reading, MemorySample? oldest)
    {
        MemoryRecount recount = reading.Recount;
        HolderRow[] rows = [.. recount.Holders.Take(MaxHolders).Select(RowOf)];
        return new(
            recount.RootCount,
            recount.HeldBytes,
            recount.CountedBytes,
            reading.IsIncomplete,
            rows,
            recount.Holders.Count - rows.Length,
            recount.HeldBytes - rows.Sum(row => row.Bytes),
            oldest?.Time,
            reading.LiveHeap,
            Math.Max(0, (DateTimeOffset.UtcNow - recount.ReadAt).TotalSeconds),
            recount.SkippedObjects,
            reading.Failure,
            reading.IsInTotal,
            recount.LacksStaticFields
        );

        HolderRow RowOf(RecountedHolder holder)
        {
            long? before = oldest?.Holders!.Where(old => old.Name == holder.Name).Sum(old => old.Bytes);
            return new(holder.Name, holder.Bytes, holder.BufferBytes, holder.Bytes - before ?? 0, holder.Types);
        }
    }
}

internal sealed record HolderRow(
    string Name,
    long Bytes,
    long BufferBytes,
    long GrowthBytes,
    IReadOnlyList<RecountedType> Types
);
