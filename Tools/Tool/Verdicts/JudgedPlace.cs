using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Verdicts;

/// <summary>A place that acquires a copy, or a counter, with all that keeps it from being clean.</summary>
/// <param name="Site">The call, the parameter or the counter.</param>
/// <param name="Subject">The same in words, such as <c>The copy from 'Cache.Take'</c>.</param>
/// <param name="Findings">What the analysis has found about it. They may lie in other members.</param>
/// <param name="Gap">Why the analysis has not judged it, or null.</param>
internal sealed record JudgedPlace(SourceSite Site, string Subject, IReadOnlyList<Diagnostic> Findings, string? Gap)
{
    public Location Location => Site.Location;

    public PlaceVerdict Verdict =>
        Findings.Any(AnalyzerRules.IsFault) ? PlaceVerdict.Faulty
        : Findings.Count > 0 || Gap is not null ? PlaceVerdict.Undecided
        : PlaceVerdict.Clean;

    /// <summary>The findings that decide the verdict. A doubt does not weaken a fault.</summary>
    public IEnumerable<Diagnostic> Reasons =>
        Verdict == PlaceVerdict.Faulty ? Findings.Where(AnalyzerRules.IsFault) : Findings;
}

internal enum PlaceVerdict
{
    Clean,
    Faulty,
    Undecided,
}
