namespace MemTrace.Analyzers.Rules;

/// <summary>
/// Keys of the diagnostic properties that carry a finding's facts to the code fixes. The kinds of a diagnostic's additional
/// locations stand, in order and separated by commas, under <see cref="PathKinds"/>.
/// </summary>
internal static class FindingProperties
{
    /// <summary>The name of the local or parameter that holds the copy; absent when no local does.</summary>
    public const string Local = "local";

    /// <summary>The missing (MT1001 to MT1003) or concerned portion: <c>Dangling</c>, <c>NonDangling</c> or <c>All</c>.</summary>
    public const string Portion = "portion";

    /// <summary>Names of the <c>PathStepKind</c> of each additional location, separated by commas.</summary>
    public const string PathKinds = "path";

    /// <summary>With a number from 1 appended: the text of that additional location. The compiler's SARIF log has no other place for it.</summary>
    public const string Step = "step";

    /// <summary>The name of a <c>KeptOn</c>.</summary>
    public const string KeptOn = "keptOn";

    /// <summary>Present if the copy lacks a report on one path and has two on another.</summary>
    public const string AlsoReportedTwice = "alsoReportedTwice";

    /// <summary>Present if a contract says that the copy was counted before the member got it.</summary>
    public const string ArrivesCounted = "arrivesCounted";

    /// <summary>The documentation ID of the field or property that should own the copy, or of the member that has <see cref="KeeperParameter"/>.</summary>
    public const string Keeper = "keeper";

    /// <summary>The position of the name of the field that answers for the copy's report. Empty if that is in another file.</summary>
    public const string ReportingOwner = "reportingOwner";

    /// <summary>The name of the field that gets a counted copy, and whose attribute says that it is counted later.</summary>
    public const string CountsAgain = "countsAgain";

    /// <summary>The name of the parameter that should own the copy.</summary>
    public const string KeeperParameter = "keeperParameter";

    /// <summary>The name of the <c>ChangeKind</c> for which a counter has no update. <see cref="Local"/> then names the counter.</summary>
    public const string Uncounted = "uncounted";

    /// <summary>The documentation ID of the field that holds the bytes, or of the member that has the task or the <c>await</c>.</summary>
    public const string Holder = "holder";

    /// <summary>The name of a <c>HolderKind</c>.</summary>
    public const string HolderKind = "holderKind";

    /// <summary>The name of the annotated member that the bytes of a holder come from.</summary>
    public const string Lender = "lender";

    /// <summary>The name of the lender whose flows have reached a limit.</summary>
    public const string LimitOf = "limitOf";

    /// <summary>The name of a <c>SubjectKind</c>.</summary>
    public const string Subject = "subject";

    /// <summary>Present if the copy is undecided only because its member lacks <c>[TracksMemory]</c>, or <c>[LendsMemory]</c> for a borrow.</summary>
    public const string LacksTracks = "lacksTracks";

    /// <summary>Present if a counter is undecided because it measures no collection and gets no copy.</summary>
    public const string IdleCounter = "idleCounter";

    /// <summary>Present if the objects of the holder's class are the elements of a holder. It is the name of that one.</summary>
    public const string OuterHolder = "outerHolder";

    /// <summary>Present if another store into the holder is counted.</summary>
    public const string HasCountedStore = "hasCountedStore";

    /// <summary><c>true</c> when the copy's type has a release half.</summary>
    public const string HasReleaseHalf = "releases";
}
