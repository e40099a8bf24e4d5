using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Reports;

/// <summary>How many warnings and errors one cache has. A wrong annotation shows as a row with many.</summary>
/// <param name="Cache">With the share of each member: <c>PageCache (Get: 3, Scan: 1)</c>.</param>
/// <param name="Count">Includes the warnings that this run has added to the baseline.</param>
internal sealed record CacheWarnings(string Cache, int Count)
{
    /// <summary>The cache with the most comes first, and the warnings without a cache last. Empty if no warning has a cache.</summary>
    public static List<CacheWarnings> In(SolutionResult result)
    {
        var sources = result
            .Shown(listsUndecided: false)
            .Where(finding => finding.IsWarningOrError)
            .Concat(result.Accepted)
            .Select(finding => finding.Source)
            .ToList();
        var rows = sources
            .OfType<string>()
            .Order(StringComparer.Ordinal)
            .Select(source => source.Split('.', 2))
            .GroupBy(name => name[0], name => name[^1], Of)
            .OrderByDescending(row => row.Count)
            .ToList();
        var others = sources.Count(source => source is null);
        return rows.Count > 0 && others > 0 ? [.. rows, new("(other)", others)] : rows;
    }

    private static CacheWarnings Of(string cache, IEnumerable<string> members)
    {
        var shares = members.CountBy(member => member).OrderByDescending(share => share.Value).ToList();
        return new(
            $"{cache} ({string.Join(", ", shares.Select(share => $"{share.Key}: {share.Value}"))})",
            shares.Sum(share => share.Value)
        );
    }
}
