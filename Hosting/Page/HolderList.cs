namespace MemTrace.Hosting;

/// <summary>The first holders of a list, and the sum of the others. Every group of a store can have one.</summary>
internal sealed record HolderList(HolderRow[] Items, int OmittedCount, long OmittedBytes)
{
    private const int Length = 10;

    public static HolderList Of(IEnumerable<MemoryHolder> holders)
    {
        MemoryHolder[] all = [.. holders];
        return new HolderList(
            [.. all.Take(Length).Select(HolderRow.Of)],
            all.Skip(Length).Sum(holder => holder.Count),
            all.Skip(Length).SumBytes()
        );
    }
}

internal sealed record HolderRow(
    string[] Path,
    string FilePath,
    int LineNumber,
    int Count,
    long Bytes,
    double AgeSeconds,
    string[]? LimitedBy
)
{
    public static HolderRow Of(MemoryHolder holder) =>
        new(
            holder.Node.PathFromRoot(),
            holder.FilePath,
            holder.LineNumber,
            holder.Count,
            holder.Bytes,
            holder.Age.TotalSeconds,
            holder.LimitedBy?.PathFromRoot()
        );
}
