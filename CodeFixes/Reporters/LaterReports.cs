using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>A copy goes unreported to code that expects it to be counted, and that code reports it all the same.</summary>
/// <remarks>
/// Both places have a warning, but the copy is reported only once. To add the missing report alone would make that twice, which
/// <c>MemoryTrace.Report</c> answers with an exception. No finding says which copies reach that code, so any of them may.
/// </remarks>
internal static class LaterReports
{
    /// <summary>Whether the finding lacks a report of a copy that goes on to other code. Its fix must wait for each <see cref="IsOne"/>.</summary>
    public static bool MayReach(Diagnostic finding) =>
        ReportAtStore.LacksReport(finding)
        && finding.Properties.TryGetValue(FindingProperties.KeptOn, out var paths)
        && paths != nameof(KeptOn.NoPath);

    /// <summary>Whether the finding is the report of a copy that should arrive counted.</summary>
    public static bool IsOne(Diagnostic finding) =>
        finding.Id == Descriptors.MT1004ReportedTwice.Id
        && finding.Properties.ContainsKey(FindingProperties.ArrivesCounted);
}
