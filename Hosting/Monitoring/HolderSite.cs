namespace MemTrace.Hosting;

/// <summary>
/// The reservations, buffers or waiting requests of one place, at all nodes together. The path and the limit are those of the
/// first holder, which is the largest or the oldest.
/// </summary>
internal sealed record HolderSite(
    string[] Path,
    int Nodes,
    string FilePath,
    int LineNumber,
    long Count,
    long Bytes,
    long CollectedCount,
    long CollectedBytes,
    double AgeSeconds,
    string[]? LimitedBy
)
{
    public static IEnumerable<HolderSite> LargestFirst(IEnumerable<MemoryHolder> holders, MemoryHolderKind kind) =>
        Sum(holders.Where(holder => holder.Kind == kind)).OrderByDescending(site => site.Bytes);

    /// <summary>The places, in the order of their first holders.</summary>
    public static IEnumerable<HolderSite> Sum(IEnumerable<MemoryHolder> holders) =>
        holders
            .GroupBy(holder => (holder.FilePath, holder.LineNumber))
            .Select(site => new HolderSite(
                site.First().Node.PathFromRoot(),
                site.DistinctBy(holder => holder.Node).Count(),
                site.Key.FilePath,
                site.Key.LineNumber,
                site.Sum(holder => (long)holder.Count),
                site.SumBytes(holder => holder.Bytes),
                site.Sum(holder => holder.CollectedBuffers),
                site.SumBytes(holder => holder.CollectedBytes),
                site.Max(holder => holder.Age.TotalSeconds),
                site.First().LimitedBy?.PathFromRoot()
            ));
}
