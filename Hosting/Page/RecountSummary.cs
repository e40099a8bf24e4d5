namespace MemTrace.Hosting;

/// <summary>The page's view of <see cref="MemoryTrace.LastRecount"/>.</summary>
internal sealed record RecountSummary(
    int Roots,
    long HeldBytes,
    long CountedBytes,
    bool IsIncomplete,
    HolderRow[] Holders,
    int OmittedCount,
    long OmittedBytes,
    DateTimeOffset? GrowthSince,
    LiveHeap? LiveHeap
)
{
    private const int MaxHolders = 20;

    /// <param name="recount">The last reading.</param>
    /// <param name="oldest">The oldest sample that has holders, if any.</param>
    /// <param name="liveHeap">Null before the first full collection.</param>
    public static RecountSummary Of(MemoryRecount recount, MemorySample? oldest, LiveHeap? liveHeap)
    {
        HolderRow[] rows = [.. recount.Holders.Take(MaxHolders).Select(RowOf)];
        return new(
            recount.RootCount,
            recount.HeldBytes,
            recount.CountedBytes,
            recount.IsIncomplete,
            rows,
            recount.Holders.Count - rows.Length,
            recount.HeldBytes - rows.Sum(row => row.Bytes),
            oldest?.Time,
            liveHeap
        );

        HolderRow RowOf(RecountedHolder holder)
        {
            long? before = oldest?.Holders!.Where(old => old.Name == holder.Name).Sum(old => old.Bytes);
            return new(holder.Name, holder.Bytes, holder.BufferBytes, holder.Bytes - before ?? 0);
        }
    }
}

internal sealed record HolderRow(string Name, long Bytes, long BufferBytes, long GrowthBytes);
