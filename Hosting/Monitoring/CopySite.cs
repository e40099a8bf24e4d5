namespace MemTrace.Hosting;

/// <summary>The outstanding copies that one place took, at all nodes together.</summary>
internal sealed record CopySite(
    string FilePath,
    int LineNumber,
    int Copies,
    int UnreportedCopies,
    long Entries,
    long Bytes,
    double AgeSeconds
)
{
    public static CopySite[] LargestFirst(IEnumerable<MemoryHolder> holders) =>
        [
            .. holders
                .Where(holder => holder.Kind == MemoryHolderKind.Copy)
                .GroupBy(holder => (holder.FilePath, holder.LineNumber))
                .Select(site => new CopySite(
                    site.Key.FilePath,
                    site.Key.LineNumber,
                    site.Sum(holder => holder.Count),
                    site.Sum(holder => holder.UnreportedCopies),
                    site.Sum(holder => holder.Entries),
                    site.SumBytes(holder => holder.Bytes),
                    site.Max(holder => holder.Age.TotalSeconds)
                ))
                .OrderByDescending(site => site.Bytes),
        ];
}
