namespace MemTrace;

/// <summary>
/// The copies that are outstanding below a trace node, by the place that took them. At a point where none should be, such as before a
/// shutdown, each of them is a leak. Immutable.
/// </summary>
/// <remarks>
/// Needs no finaliser: a cache knows the copies that it handed out until they are disposed, also those that were dropped and collected.
/// Copies of a disposed cache are among them too.
/// </remarks>
public sealed class LeakReport
{
    internal LeakReport(IReadOnlyList<OutstandingCopy> copies)
    {
        Copies = copies;
        var sites = new Dictionary<(string, int), LeakSite>();
        foreach (var copy in copies)
        {
            var site = sites.GetValueOrDefault((copy.FilePath, copy.LineNumber));
            sites[(copy.FilePath, copy.LineNumber)] = new LeakSite(
                copy.FilePath,
                copy.LineNumber,
                site.Copies + 1,
                site.UnreportedCopies + (copy.IsReported ? 0 : 1),
                site.Entries + (copy.EndIndex - copy.FirstIndex));
        }

        Sites = [.. sites.Values.OrderByDescending(site => site.Copies).ThenBy(site => site.FilePath, StringComparer.Ordinal).ThenBy(site => site.LineNumber)];
    }

    /// <summary>Each copy; those of one cache stand together, oldest first.</summary>
    public IReadOnlyList<OutstandingCopy> Copies { get; }

    /// <summary>The places that took them, those with the most copies first.</summary>
    public IReadOnlyList<LeakSite> Sites { get; }

    /// <summary>A line for each place.</summary>
    public override string ToString() => Sites.Count == 0 ? "No copy is outstanding." : string.Join('\n', Sites);
}
