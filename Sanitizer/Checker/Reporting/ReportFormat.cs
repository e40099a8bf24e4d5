namespace MemTrace.Sanitizer.Reporting;

/// <summary>The report file, as docs/contributing/sanitizer.md describes it.</summary>
internal static class ReportFormat
{
    // Raise it when a member is removed or changes its meaning. A new member needs no new version.
    private const int Version = 1;

    public static string Write(Report report, string project, string framework, bool failed) =>
        Json.Object(
                ("formatVersion", Version),
                ("project", project),
                ("targetFramework", framework),
                ("failed", failed),
                ("faults", Json.Array(report.Faults, Encode)),
                ("sites", Json.Array(report.Sites, Encode)),
                ("libraries", Json.Object(Results(report.Libraries))),
                ("failedTests", Json.Array(report.FailedTests, Encode))
            )
            .ToString();

    private static Json Encode(FaultRecord record) =>
        Json.Object(
            ("kind", Name(record.Fault.Kind)),
            ("count", record.Count),
            ("rent", Encode(record.Fault.Rent)),
            ("return", Encode(record.Fault.Return)),
            ("secondReturn", Encode(record.Fault.SecondReturn)),
            ("test", record.Test),
            ("stack", Json.Array(ShortStack.Of(record.Stack), frame => frame))
        );

    private static Json Encode(SiteReport entry) =>
        Json.Object([.. Place(entry.Site), ("calls", entry.Site.Calls), .. Results(entry)]);

    private static Json Encode(Sample sample) =>
        Json.Object(
            ("count", sample.Count),
            ("test", sample.Test),
            ("stack", Json.Array(sample.Stack, frame => frame))
        );

    private static Json Encode(FailedTest test) =>
        Json.Object(("test", test.Name), ("returns", Json.Array(test.Returns, Encode)));

    private static Json Encode(Route route) =>
        Json.Object(("rent", Encode(route.Rent)), ("return", Encode(route.Return)));

    private static Json Encode(Site? site) => site is null ? Json.Null : Json.Object(Place(site));

    private static (string, Json)[] Place(Site site) =>
        site.IsInSource
            ?
            [
                ("method", site.Method),
                ("assembly", site.Assembly),
                ("file", site.File),
                ("line", site.Line),
                ("column", site.Column),
            ]
            : [("method", site.Method)];

    private static (string, Json)[] Results(SiteReport entry) =>
        [
            ("rented", entry.Counts.Rented),
            ("returned", entry.Counts.Returned),
            ("leaked", entry.Counts.Leaked),
            ("outstanding", entry.Counts.Outstanding),
            ("undecided", entry.Counts.Undecided),
            ("samples", Json.Array(entry.Samples, Encode)),
        ];

    private static string Name(FaultKind kind) =>
        kind switch
        {
            FaultKind.SecondReturn => "secondReturn",
            FaultKind.ForeignArray => "foreignArray",
            FaultKind.WriteAfterReturn => "writeAfterReturn",
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
}
