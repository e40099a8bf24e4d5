using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules;

/// <summary>The words that complete a rule's message: the copy, its portion, where it came from, and why.</summary>
internal static class FindingMessage
{
    private const string CountLength = "Add its length to a [CountsMemory] counter, a budget or a trace, and subtract that after its last use";

    /// <summary>The arguments of the message of the finding's rule, in order.</summary>
    public static object[] Arguments(PathFinding finding) => finding.Kind switch
    {
        FindingKind.PartlyReported => [Copy(finding) + " is", Reason(finding), Missing(finding), $"Count the whole copy{WithReport(finding, " instead")}"],
        FindingKind.ReportedTwice when finding.Facts.CountsAgain is { } owner =>
            [CopyWithVerb(finding), $": the [OwnsMemory] of {Quoted(owner)} promises a count after the store", $"To keep the count here, give {Quoted(owner)} [OwnsMemory(MemoryPortion.None)]"],
        FindingKind.ReportedTwice => [CopyWithVerb(finding), Reason(finding), finding.Calls?.Report is { } once ? $"Count it only once, with a single call of '{once}'" : "Count it only once"],
        FindingKind.HeldAcrossSuspension when finding.Kept?.Field is { } queue =>
            [$"{CopyWithVerb(finding)} kept in {Quoted(MemberWords.Of(queue))}", Reason(finding), $"Count the copy before it is stored{WithReport(finding, before: ",")}, so that its owner only has to release it"],
        FindingKind.HeldAcrossSuspension => [CopyWithVerb(finding) + " held across an await or yield", Reason(finding), $"Count the copy first{WithReport(finding, before: ",")}"],
        FindingKind.ReportedAsNumber => [CopyWithVerb(finding), Reason(finding), $"Count the copy itself{WithReport(finding)}"],
        FindingKind.WrongAmount when finding.SubjectKind == SubjectKind.Resized =>
            ["The counted amount", "size of " + Copy(finding), ": its size changes here, after it was counted", "Count the difference, or count the copy after the change"],
        FindingKind.WrongAmount =>
        [
            finding.Amount!,
            "number of bytes in " + Copy(finding) + Which(finding.Facts.Portion),
            Reason(finding),
            WithReport(finding) is { Length: > 0 } report ? $"Count the copy itself{report}, in place of a number" : "Use the copy itself or its current byte count",
        ],
        FindingKind.NeverReported when finding.IsPlain =>
            Loss(finding, CopyWithVerb(finding), CountLength),
        FindingKind.NotReleasedOnEveryPath when finding is { IsAtRemoval: true, SubjectKind: SubjectKind.Copy } => Loss(
            finding,
            Copy(finding) + " is counted but",
            $"It is replaced or removed here, so {(finding.IsPlain ? "subtract its length" : "release it")} first{WithDispose(finding, before: ",")}"),
        FindingKind.NotReleasedOnEveryPath when finding is { NeedsSubtraction: true, Calls: { Report: not null } calls } => Loss(
            finding,
            Copy(finding) + " is counted but",
            $"Count it with '{calls.Report}' in place of the number, and release it with 'using' or '{calls.Dispose}'"),
        FindingKind.NotReleasedOnEveryPath when finding.OwesOnlyNumber =>
            Loss(finding, Copy(finding) + " is counted but", "Subtract the amount that was added, on every path"),
        FindingKind.NeverReported => Loss(finding, CopyWithVerb(finding), $"Count the copy {(WithReport(finding) is { Length: > 0 } call ? call.TrimStart() : "in the memory trace")}, or transfer its ownership"),
        FindingKind.NotReportedOnEveryPath => Loss(finding, CopyWithVerb(finding), $"Count the copy{WithReport(finding)} on every path, for example right after it is made"),
        FindingKind.NotReleasedOnEveryPath => Loss(
            finding,
            Copy(finding) + (finding.SubjectKind == SubjectKind.Buffer ? " is" : " is counted but"),
            $"Release {(finding.SubjectKind == SubjectKind.Buffer ? "it" : "the copy")}{WithDispose(finding)} on every path, or transfer its ownership"),
        FindingKind.NotReleasedOnException when finding.SubjectKind == SubjectKind.Counter =>
            [$"The bytes in {Quoted(finding.Subject)} are", Reason(finding), "Correct the counter in a 'catch' or 'finally' block"],
        FindingKind.NotReleasedOnException when finding.OwesOnlyNumber => [Copy(finding) + " is", Reason(finding), "Subtract the amount in a 'finally' block"],
        FindingKind.NotReleasedOnException => [Copy(finding) + " is", Reason(finding), $"Release the {Noun(finding)} with 'using' or in a 'finally' block"],
        FindingKind.BorrowKept => finding.SubjectKind switch
        {
            SubjectKind.Borrow => [Copy(finding) + " is not counted", Reason(finding), Remedies.For(Remedy.AddLends)],
            SubjectKind.Payload => [Copy(finding) + " is not counted", Reason(finding), Remedies.For(Remedy.AddTracks)],
            SubjectKind.Buffer => ["A view of " + Copy(finding, inSentence: true) + " outlives the release of that buffer", Reason(finding), "Copy the bytes, or transfer the buffer with the view"],
            _ =>
            [
                "An entry or view of " + Copy(finding, inSentence: true) + " is kept after that copy is released",
                Reason(finding),
                $"Keep the copy itself, and release it{With(finding.Calls?.Dispose)} after the last use of its bytes",
            ],
        },
        FindingKind.ReleasedTwice
            or FindingKind.ReleasedUnreported or FindingKind.UsedAfterRelease => [Copy(finding) + " is", Reason(finding)],
        FindingKind.ReleasedBySecondDisposal => [Copy(finding) + " is"],
        FindingKind.CounterMismatch => [Quoted(finding.Subject), Reason(finding)],
        FindingKind.Undecided => [Copy(finding), Reason(finding), Remedies.For(finding.Remedy)],
        FindingKind.UnmarkedHandOut => [Quoted(finding.Subject), Noun(finding) + From(finding), Reason(finding), MissingPackage(finding)],
        FindingKind.UnmentionedReport when finding.NeedsSubtraction => [Quoted(finding.Subject), "subtracted but lacks [ReleasesMemory]", "the releases of its callers are checked", MissingPackage(finding)],
        FindingKind.UnmentionedReport => [Quoted(finding.Subject), "counted but lacks [ReportsMemory]" + Reason(finding), "callers do not count it again", MissingPackage(finding)],
        FindingKind.ContractNotKept => BrokenContract(finding),
        _ => [CopyWithVerb(finding), Reason(finding)],
    };

    private static object[] BrokenContract(PathFinding finding)
    {
        var subject = Quoted(finding.Subject);
        if (finding.Duty is not { } duty)
        {
            return [subject, Reason(finding), finding.IsDeclined
                ? "Return the value of the attribute's 'When' on that path, or leave the argument to the caller"
                : "Do that on every path, or remove the attribute from the delegate type"];
        }

        var (count, release) = (With(finding.Calls?.Report), With(finding.Calls?.Dispose));
        var advice = duty switch
        {
            OwnerDuty.Count => $"Count its content{count}",
            OwnerDuty.Release => $"Release its content{release}",
            _ => $"Count its content{count} and release it{release}",
        } + " by the time that its object is disposed";
        return finding.IsInferredOwner
            ? [$"{subject} owns its content", Reason(finding), $"The field is an owner because its class {(finding.SubjectKind == SubjectKind.Buffer ? "" : "counts or ")}releases that content. {advice}"]
            : [$"{subject} has [OwnsMemory]", Reason(finding), advice + ", or remove the attribute"];
    }

    private static string With(string? call) => call is null ? "" : " with " + Quoted(call);

    /// <summary>Such as <c> with 'trace.Report(batch)'</c>. Empty if no such call applies.</summary>
    private static string WithReport(PathFinding finding, string after = "", string before = "") =>
        finding.Calls?.Report is { } call && (finding.Facts.Portion == MemoryPortion.All || finding.Kind == FindingKind.PartlyReported)
            ? before + With(call) + after
            : "";

    private static string WithDispose(PathFinding finding, string before = "") =>
        finding is { Calls: { } calls, NeedsSubtraction: false } ? $"{before} with {(finding.IsAtRemoval || finding.IsContent ? "" : "'using' or ")}'{calls.Dispose}'" : "";

    private static object[] Loss(PathFinding finding, string subject, string advice)
    {
        // The keeper may still use the copy, so a release at this place would be bad advice.
        var (portion, alternative) = finding.Kind == FindingKind.NotReleasedOnEveryPath
            ? (MemoryPortion.None, $"which must then release the {Noun(finding)}")
            : (finding.Facts.Portion, $"or count the {Noun(finding)} here{WithReport(finding)}");
        var attribute = portion == MemoryPortion.All ? "[OwnsMemory]" : $"[OwnsMemory(MemoryPortion.{portion})]";
        var place = finding.Keeper switch
        {
            null => null,
            IParameterSymbol parameter when finding.IsStoredInKeeper => "stored in " + Quoted(parameter.Name),
            IParameterSymbol parameter => $"passed to {Quoted(parameter.Name)} of {Quoted(MemberWords.Of(parameter.ContainingSymbol))}",
            var member => "stored in " + Quoted(MemberWords.Of(member)),
        };
        return place is null
            ? [subject, Reason(finding), advice]
            : [subject, $": it is {place}, which does not own it", $"Add {attribute} to {Quoted(finding.Keeper!.Name)}, {alternative}{MissingPackage(finding)}"];
    }

    private static string MissingPackage(PathFinding finding) => finding.ProjectWithoutAttributes is { } project
        ? $". {Quoted(project)} cannot use the attribute yet: add the MemTrace.Analyzers package to that project, or use an annotation file"
        : "";

    private static string Noun(PathFinding finding) => finding.IsLease ? "lease" : finding.SubjectKind == SubjectKind.Buffer ? "buffer" : "copy";

    private static string CopyWithVerb(PathFinding finding) => finding.Facts.Portion is MemoryPortion.Dangling or MemoryPortion.NonDangling
        ? "The bytes of " + Copy(finding, inSentence: true) + Which(finding.Facts.Portion) + " are"
        : Copy(finding) + " is";

    private static string Copy(PathFinding finding, bool inSentence = false)
    {
        var article = inSentence || finding.Kind == FindingKind.WrongAmount ? "the" : "The";
        if (finding.IsContent)
            return article + " " + Noun(finding) + " in " + Quoted(finding.Subject);
        if (finding.Subject.Length != 0)
            return Quoted(finding.Subject) + From(finding);
        return article + " copy" + (Source(finding) is { } source ? " " + source : "");
    }

    private static string From(PathFinding finding) => Source(finding) is { } source ? $" ({source})" : "";

    private static string? Source(PathFinding finding) => finding switch
    {
        { CopiedFrom: { } cache, Origin: "" } => $"from {Quoted(cache)}",
        { CopiedFrom: { } cache } => $"from {Quoted(cache)} through {Quoted(finding.Origin)}",
        { Origin: "" } => null,
        _ => $"from {Quoted(finding.Origin)}",
    };

    private static string Missing(PathFinding finding) => Which(finding.Facts.Portion) is { Length: > 0 } which ? ". The count leaves out the bytes" + which : "";

    private static string Which(MemoryPortion portion) => portion switch
    {
        MemoryPortion.Dangling => " that the cache has evicted",
        MemoryPortion.NonDangling => " that are still in the cache",
        _ => "",
    };

    private static string Reason(PathFinding finding)
    {
        var reason = finding.Reason;
        return reason.Length == 0 || reason[0] is ',' or ':' or ';' ? reason : " " + reason;
    }

    private static string Quoted(string name) => "'" + name + "'";
}
