using MemTrace.Analyzers.Findings;
using MemTrace.Tool.Checking;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Baselines;

/// <summary>Gives the check id and the target of the entries for a finding.</summary>
internal static class EntryKeys
{
    /// <summary>The key of a new entry.</summary>
    public static (string CheckId, string Member) Of(ReportedFinding finding) =>
        NamesOneFinding(finding) ? OfHolder(finding).First() : finding.CountedAs!.Value;

    /// <summary>A field or a lender has only one finding, so its entry needs no number.</summary>
    public static bool NamesOneFinding(ReportedFinding finding) =>
        finding is { Holder: not null, Part: null or { Name: ['#', ..] } } or { LimitOf: not null, Part: not null };

    /// <summary>The keys of all entries that may accept it, the narrowest first. A stored baseline can have the wider ones.</summary>
    public static IEnumerable<(string CheckId, string Member)> Accepting(ReportedFinding finding) =>
        finding is { Member: { } member, CountedAs: not null }
            ? OfHolder(finding).Prepend(Of(finding)).Append((finding.Rule.Id, member)).Distinct()
            : [];

    /// <summary>An entry of MT1010 accepts a holder whatever its rule is, apart from these two.</summary>
    public static DiagnosticDescriptor HolderRuleOf(ReportedFinding finding) =>
        finding.Rule.Id == Descriptors.MT1011UncountedCollection.Id
        || finding.Rule.Id == Descriptors.MT5002AnalysisStopped.Id
            ? finding.Rule
            : Descriptors.MT1010UncountedHolder;

    private static IEnumerable<(string CheckId, string Member)> OfHolder(ReportedFinding finding)
    {
        var rule = HolderRuleOf(finding);
        if (finding.Part is { } part)
            yield return (part.CheckId(rule), part.Member);
        if (finding.Holder is { } field)
            yield return (rule.Id, field);
    }
}
