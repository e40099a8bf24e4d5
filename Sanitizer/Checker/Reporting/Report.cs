namespace MemTrace.Sanitizer.Reporting;

internal sealed record SiteReport(Site Site, SiteCounts Counts, IReadOnlyList<Sample> Samples);

/// <summary>A snapshot of what a run has found.</summary>
internal sealed class Report(
    IEnumerable<SiteReport> sites,
    SiteReport libraries,
    IReadOnlyList<FaultRecord> faults,
    IReadOnlyList<FailedTest> failedTests
)
{
    /// <summary>By the share that leaked: a bug tends to leak most rentals of a site, and a careless test only a few.</summary>
    public IReadOnlyList<SiteReport> Sites { get; } =
    [
        .. sites
            .OrderByDescending(entry => entry.Counts.LeakedShare)
            .ThenByDescending(entry => entry.Counts.Leaked)
            .ThenBy(entry => entry.Site.File, StringComparer.Ordinal)
            .ThenBy(entry => (entry.Site.Line, entry.Site.Column)),
    ];

    public IEnumerable<SiteReport> LeakingSites => Sites.Where(entry => entry.Counts.Leaked > 0);

    /// <summary>Its samples are the rentals that were not returned. They may still be in use.</summary>
    public SiteReport Libraries => libraries;

    public IReadOnlyList<FaultRecord> Faults => faults;

    public IReadOnlyList<FailedTest> FailedTests => failedTests;

    public bool Fails(bool leaksAreErrors) => Faults.Count > 0 || (leaksAreErrors && LeakingSites.Any());
}
