using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Findings;

/// <summary>What a fix needs to know about the copy or counter of a <see cref="PathFinding"/>. It has no symbols, so a diagnostic can carry it.</summary>
/// <param name="Portion">The portion that is missing, or concerned.</param>
/// <param name="Subject">What kind of bytes they are.</param>
/// <param name="KeptOn">Where the copy is stored, returned or passed to an owner.</param>
/// <param name="HasReleaseHalf">The copy itself needs a release.</param>
internal sealed record CopyFacts(MemoryPortion Portion, SubjectKind Subject, KeptOn KeptOn, bool HasReleaseHalf)
{
    /// <summary>The name of the local or parameter that holds the copy, or of the counter.</summary>
    public string? Local { get; init; }

    /// <summary>The copy lacks a report on one path and has two on another.</summary>
    public bool IsAlsoReportedTwice { get; init; }

    /// <summary>A contract says that the copy was counted before the member got it.</summary>
    public bool ArrivesCounted { get; init; }

    /// <summary>The copy is undecided only because its member lacks <c>[TracksMemory]</c>, or <c>[LendsMemory]</c> for a borrow.</summary>
    public bool LacksTracks { get; init; }

    /// <summary>The field, property or parameter that should own the copy.</summary>
    public KeeperId? Keeper { get; init; }

    /// <summary>The field that answers for the copy's report.</summary>
    public OwnerPlace? ReportingOwner { get; init; }

    /// <summary>The name of the field that gets a counted copy, and whose attribute says that it is counted later.</summary>
    public string? CountsAgain { get; init; }

    /// <summary>The change for which a counter has no update.</summary>
    public ChangeKind? Uncounted { get; init; }

    /// <summary>A counter is undecided because it measures no collection and gets no copy.</summary>
    public bool IsIdleCounter { get; init; }
}

/// <param name="Member">The documentation ID of the field or property, or of the member that has the parameter.</param>
/// <param name="Parameter">The name of the parameter, if the keeper is one.</param>
internal sealed record KeeperId(string? Member, string? Parameter);

/// <param name="Position">The start of the field's name. Null if that is in another file than the finding.</param>
internal sealed record OwnerPlace(int? Position);
