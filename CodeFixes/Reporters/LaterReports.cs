using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>A copy goes unreported to code that expects it to be counted, and that code reports it all the same.</summary>
/// <remarks>
/// Both places have a warning, but the copy is reported only once. To add the missing report alone would make that twice, which
/// <c>MemoryTrace.Report</c> answers with an exception. No finding says which copies reach that code, so any of them may.
/// </remarks>
internal static class LaterReports
{
    /// <summary>Why the fix of a finding must wait, or null. An edit that only changes an attribute adds no report itself.</summary>
    /// <param name="site">The finding, with its edit.</param>
    /// <param name="files">The files that still have such a report after that edit.</param>
    public static string? Obstacle(FixSite site, IEnumerable<string> files) =>
        site.Candidate!.Proposal is { EditsOnlyAttributes: false, MovesReports: false }
        && MayReach(site.Original)
        && files.FirstOrDefault() is { } file
            ? $"a copy would then be counted twice, if it reaches the MT1004 in {Path.GetFileName(file)}. Remove that count first."
            : null;

    /// <summary>Whether the finding is the report of a copy that should arrive counted.</summary>
    public static bool IsOne(Diagnostic finding) =>
        finding.Id == Descriptors.MT1004ReportedTwice.Id && finding.CopyFacts.ArrivesCounted;

    /// <summary>Whether the finding lacks a report of a copy that goes on to other code.</summary>
    private static bool MayReach(Diagnostic finding) =>
        ReportAtStore.LacksReport(finding) && finding.CopyFacts.KeptOn != KeptOn.NoPath;
}
