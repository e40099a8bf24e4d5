namespace MemTrace.Sanitizer.Reporting;

/// <summary>The text that a run prints at its end.</summary>
internal static class RunSummary
{
    private const int MaxLeaks = 20;
    private const int MaxRoutes = 5;

    public static string Write(Report report, string project, string reportPath)
    {
        Site[] rents = [.. report.Sites.Select(entry => entry.Site).Where(site => site.Rents)];
        string[] lines =
        [
            $"MemTrace sanitizer, {project}: {Totals(report)}. The run reached {rents.Count(site => site.Calls > 0)} of {Count(rents.Length, "Rent site")}.",
            .. report.Faults.SelectMany(FaultLines),
            .. report.LeakingSites.Take(MaxLeaks).SelectMany(LeakLines),
            .. Notes(report),
            .. FailedTestLines(report.FailedTests),
            $"  Report: {reportPath}",
        ];
        return string.Join(Environment.NewLine, lines);
    }

    public static string Totals(Report report) =>
        $"{Count(report.Faults.Count, "fault")}, {Count(report.LeakingSites.Count(), "leaking site")}";

    public static string Describe(Fault fault) =>
        fault switch
        {
            { Kind: FaultKind.SecondReturn } =>
                $"Second return at {fault.SecondReturn}. The array was rented at {fault.Rent} and first returned at {fault.Return}.",
            { Kind: FaultKind.WriteAfterReturn } =>
                $"Write after the return. The array was rented at {fault.Rent} and returned at {fault.Return}.",
            { Rent: null } =>
                $"Foreign array returned at {fault.Return}. It was never rented, or a library has returned it already.",
            _ => $"Foreign array returned at {fault.Return}. It was rented from another pool at {fault.Rent}.",
        };

    /// <summary>The message of a test that fails. Its exception has only the stack of the hook that runs after the test.</summary>
    public static string DescribeWithStack(FaultRecord record) =>
        string.Join(
            Environment.NewLine,
            Origin(test: null, ShortStack.Of(record.Stack)).Prepend(Describe(record.Fault))
        );

    private static IEnumerable<string> FaultLines(FaultRecord record) =>
        [
            $"  {Describe(record.Fault)} Seen {Count(record.Count, "time")}.",
            .. Origin(record.Test, ShortStack.Of(record.Stack)),
        ];

    private static IEnumerable<string> LeakLines(SiteReport entry) =>
        [
            $"  Leak at {entry.Site}: {entry.Counts.Leaked} of {Count(entry.Counts.Rented, "rental")} never returned.",
            .. entry.Samples.Take(1).SelectMany(sample => Origin(sample.Test, sample.Stack)),
        ];

    private static IEnumerable<string> Origin(string? test, IEnumerable<string> stack)
    {
        if (test is not null)
            yield return $"    in test {test}";
        foreach (string frame in stack)
            yield return $"      at {frame}";
    }

    private static IEnumerable<string> Notes(Report report)
    {
        if (report.Sites.Count == 0)
            yield return "  No pool call is intercepted. Add the package MemTrace.Analyzers to each project that rents buffers, and check MemTraceSanitizeProject.";

        int omitted = report.LeakingSites.Count() - MaxLeaks;
        if (omitted > 0)
            yield return $"  The report has {Count(omitted, "more leaking site")}.";

        long undecided = report.Sites.Sum(entry => entry.Counts.Undecided);
        if (undecided > 0)
            yield return $"  {Count(undecided, "buffer")} could not be checked, because some pool events were not recorded. See 'undecided' in the report.";

        if (report.Libraries.Samples.Any(sample => sample.Test is not null))
            yield return "  Libraries rented buffers during tests that are leaked or still in use. See 'libraries' in the report.";
    }

    private static IEnumerable<string> FailedTestLines(IReadOnlyList<FailedTest> tests)
    {
        if (tests.Count == 0)
            yield break;

        yield return $"  {Count(tests.Count, "failed test")} returned buffers. If a test passes without the sanitizer, look for a read after these returns:";
        var routes = tests
            .SelectMany(test => test.Returns, (test, route) => (test.Name, Route: route))
            .GroupBy(pair => pair.Route, pair => pair.Name);
        foreach (var names in routes.OrderByDescending(names => names.Count()).Take(MaxRoutes))
            yield return $"    {names.Key.Return}, rented at {names.Key.Rent}, in {Count(names.Count(), "test")} such as {names.First()}";
    }

    private static string Count(long number, string noun) => number == 1 ? $"1 {noun}" : $"{number} {noun}s";
}
