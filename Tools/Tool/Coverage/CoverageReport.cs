using System.Globalization;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Coverage;

/// <summary>Prints a line of counts for each project, and under it all that is not clean.</summary>
internal sealed class CoverageReport(TextWriter output)
{
    private const int MaxErrors = 3;

    /// <summary>The target frameworks of a project share most lines. Each is printed for the first one that has it.</summary>
    private readonly HashSet<(string Project, string Line)> _printed = [];

    public async Task AddAsync(LoadedProject project)
    {
        // A warning that the project treats as an error hides nothing.
        var errors = project
            .Compilation.GetDiagnostics()
            .Where(problem => problem.DefaultSeverity == DiagnosticSeverity.Error)
            .OrderBy(error => OrderOf(error.Location))
            .ToList();
        var coverage = ProjectCoverage.Of(project.Compilation, project.Options, errors);
        var setup = await project
            .Compilation.WithAnalyzers(AnalyzerRules.SetupRules, project.Options)
            .GetAnalyzerDiagnosticsAsync();
        output.WriteLine($"{project.Name}: {Summary(coverage)}");
        if (errors.Count > 0)
            output.WriteLine($"  Members that do not compile are not checked. Compiler errors: {errors.Count}.");

        var places = coverage is null ? [] : coverage.Copies.Concat(coverage.Counters);
        var placeLines = places
            .OrderBy(place => place.Verdict)
            .ThenBy(place => OrderOf(place.Site.Location))
            .SelectMany(place => LinesOf(place, project.Compilation));
        var otherLines = setup
            .Concat(coverage?.OtherFindings ?? [])
            .OrderBy(finding => OrderOf(finding.Location))
            .Select(finding => $"{PositionOf(finding)}other {Describe(finding, project.Compilation)}");
        var errorLines = errors
            .Take(MaxErrors)
            .Select(error => $"{PositionOf(error)}error {error.Id}: {MessageOf(error)}")
            .Concat(errors.Count > 0 ? project.BuildMessages : []);
        List<string> lines = [.. errorLines, .. placeLines, .. otherLines];
        foreach (var line in lines.Where(line => !_printed.Contains((project.Path, line))))
            output.WriteLine($"  {line}");
        _printed.UnionWith(lines.Select(line => (project.Path, line)));
    }

    private static string Summary(ProjectCoverage? coverage)
    {
        if (coverage is null)
            return "not checked, because nothing is annotated. Use --pools to check pooled buffers, or --annotations FILE.";

        var copies = coverage.Copies.Count > 0 ? Counts(coverage.Copies) : "no place acquires a copy";
        return coverage.Counters.Count > 0 ? $"{copies}; counters: {Counts(coverage.Counters)}" : copies;
    }

    private static string Counts(IReadOnlyList<Place> places) =>
        string.Join(
            ", ",
            Enum.GetValues<PlaceVerdict>()
                .Select(verdict => $"{places.Count(place => place.Verdict == verdict)} {WordFor(verdict)}")
        );

    private static IEnumerable<string> LinesOf(Place place, Compilation compilation)
    {
        var position = SourcePosition.Of(place.Site.Location);
        var start = $"{position}: {WordFor(place.Verdict)}";
        if (place is { Findings: [], Gap: { } gap })
            yield return $"{start}: {place.Subject} was not checked: {gap}.";
        foreach (var finding in place.Reasons)
        {
            var shownAt = SourcePosition.Of(finding.Location);
            yield return $"{start} {Describe(finding, compilation)}{(shownAt == position ? "" : $" See {shownAt}.")}";
        }
    }

    private static string Describe(Diagnostic finding, Compilation compilation)
    {
        var isShown = CompilationWithAnalyzers
            .GetEffectiveDiagnostics([finding], compilation)
            .Any(effective => !effective.IsSuppressed);
        return $"{finding.Id}{(isShown ? "" : " (suppressed)")}: {MessageOf(finding)}";
    }

    private static string MessageOf(Diagnostic diagnostic) => diagnostic.GetMessage(CultureInfo.InvariantCulture);

    private static string PositionOf(Diagnostic diagnostic) =>
        diagnostic.Location == Location.None ? "" : $"{SourcePosition.Of(diagnostic.Location)}: ";

    private static string WordFor(PlaceVerdict verdict) => verdict.ToString().ToLowerInvariant();

    private static (string?, int) OrderOf(Location location) =>
        (location.GetLineSpan().Path, location.SourceSpan.Start);
}
