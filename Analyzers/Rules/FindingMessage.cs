using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Verdicts;

namespace MemTrace.Analyzers.Rules;

/// <summary>The words that complete a rule's message: the copy, its portion, where it came from, and why.</summary>
internal static class FindingMessage
{
    /// <summary>The arguments of the message of the finding's rule, in order.</summary>
    public static object[] Arguments(Finding finding) => finding.Kind switch
    {
        FindingKind.PartlyReported => [Copy(finding) + " is", Missing(finding), Reason(finding)],
        FindingKind.WrongAmount => ["number of " + Bytes(finding.Portion) + " in " + Copy(finding), Reason(finding)],
        FindingKind.NotReleasedOnEveryPath or FindingKind.NotReleasedOnException or FindingKind.ReleasedTwice
            or FindingKind.ReleasedUnreported or FindingKind.UsedAfterRelease => [Copy(finding) + " is", Reason(finding)],
        FindingKind.Undecided => [Copy(finding), Reason(finding)],
        FindingKind.UnmarkedHandOut => [Quoted(finding.Subject), From(finding), Reason(finding)],
        FindingKind.ContractNotKept or FindingKind.UnmentionedReport => [Quoted(finding.Subject), Reason(finding)],
        _ => [CopyWithVerb(finding), Reason(finding)],
    };

    private static string CopyWithVerb(Finding finding) => finding.Portion is MemoryPortion.Dangling or MemoryPortion.NonDangling
        ? "The " + Bytes(finding.Portion) + " of " + Copy(finding, inSentence: true) + " are"
        : Copy(finding) + " is";

    private static string Copy(Finding finding, bool inSentence = false)
    {
        var article = inSentence || finding.Kind == FindingKind.WrongAmount ? "the" : "The";
        if (finding.IsContent)
            return article + " copy in " + Quoted(finding.Subject);
        if (finding.Subject.Length != 0)
            return Quoted(finding.Subject) + From(finding);
        return article + " copy" + (finding.Origin.Length == 0 ? "" : " from " + Quoted(finding.Origin));
    }

    private static string From(Finding finding) => finding.Origin.Length == 0 ? "" : " (from " + Quoted(finding.Origin) + ")";

    private static string Missing(Finding finding) => finding.Portion is MemoryPortion.Dangling or MemoryPortion.NonDangling
        ? ", without its " + Bytes(finding.Portion) + (finding.Reason.StartsWith("when", StringComparison.Ordinal) ? "," : "")
        : "";

    private static string Bytes(MemoryPortion portion) => portion switch
    {
        MemoryPortion.Dangling => "dangling bytes",
        MemoryPortion.NonDangling => "non-dangling bytes",
        _ => "bytes",
    };

    private static string Reason(Finding finding)
    {
        var reason = finding.Reason;
        return reason.Length == 0 || reason[0] is ',' or ':' or ';' ? reason : " " + reason;
    }

    private static string Quoted(string name) => "'" + name + "'";
}
