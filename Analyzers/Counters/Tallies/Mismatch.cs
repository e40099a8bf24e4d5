using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>A path on which a counter does not match its collections, or may not.</summary>
internal sealed record Mismatch(MismatchKind Kind, Site Site, PathNode Node, string Reason)
{
    public const string NoElement =
        "this amount matches no element that enters or leaves the collections which it measures";

    private const string StaysCounted = "an element stays counted outside its collection";

    public Mismatch(MismatchKind kind, Site site, PathNode node, Reason doubt)
        : this(kind, site, node, doubt.Text) => Remedy = doubt.Remedy;

    /// <summary>The advice, if it is shown as a doubt.</summary>
    public Remedy Remedy { get; init; } = Remedy.ShareSize;

    /// <summary>If only the counter changes: 1 if it grows, and -1 if it shrinks.</summary>
    public int Sign { get; init; }

    /// <summary>How far the counter is off, if that is a constant.</summary>
    public double? ConstantDrift { get; init; }

    /// <summary>It is a fault only if no caller does the rest, or knows more about the element.</summary>
    public bool DependsOnCallers { get; init; }

    /// <summary>Only the counter changes, by the sizes of what the object still holds. That may end the use of a trace.</summary>
    public bool IsFromContent { get; init; }

    /// <summary>The element, or a part of it, comes from the caller.</summary>
    public bool IsOfArgument { get; init; }

    /// <summary>Another element has taken the place of the one that is not subtracted.</summary>
    public bool IsReplacement { get; init; }

    /// <summary>What has happened to the collection at the site.</summary>
    public ChangeKind? Change { get; init; }

    /// <summary>The counter has changed too, by the wrong amount.</summary>
    public bool HasUpdate { get; init; }

    /// <summary>The change, if one more update of the counter would settle it.</summary>
    public ChangeKind? Uncounted => HasUpdate || IsReplacement ? null : Change;

    /// <summary>The counter is set to zero, and these collections may be empty. Null for any other mismatch.</summary>
    public List<Field>? EmptyAtReset { get; init; }

    /// <summary>The collections that are known to have elements at that point.</summary>
    public List<Field> FilledAtReset { get; init; } = [];

    /// <summary>The compiler's symbol for the member that was checked. The site may be in a helper of it.</summary>
    public object? Member { get; init; }

    /// <summary>The fault that an undecided path would be. It is only for explanations.</summary>
    public string? Suspicion { get; init; }

    /// <summary>An exception leaves the counter too high. For a cancellation that is a fault, unless a caller catches it and corrects the counter.</summary>
    public static Mismatch OnException(Thrown exception, Site site, PathNode node) =>
        exception.IsCancellation
            ? new(MismatchKind.Fault, site, node, $"{StaysCounted} when an await is canceled")
            {
                DependsOnCallers = true,
            }
            : new(MismatchKind.OnException, site, node, StaysCounted);

    /// <summary>The fault of an update that is known to be for an element.</summary>
    public Mismatch AsStray() =>
        this with
        {
            Kind = MismatchKind.Fault,
            Reason =
                Sign > 0 ? "a size is added, and no element enters" : "a size is subtracted, and no element leaves",
        };

    public Mismatch Undecided(Reason reason) =>
        this with
        {
            Kind = MismatchKind.Unclear,
            Reason = reason.Text,
            Remedy = reason.Remedy,
            Suspicion = Kind == MismatchKind.Fault ? Reason : Suspicion,
        };
}

internal enum MismatchKind
{
    Fault,

    /// <summary>It is a fault only if an <c>await</c> or a delegate call throws.</summary>
    OnException,

    /// <summary>This path is undecided.</summary>
    Unclear,

    /// <summary>The exploration has not finished.</summary>
    OutOfBudget,

    /// <summary>The counter changes, and no collection does. This path is undecided.</summary>
    OtherAmount,

    /// <summary>The size is not known, so the whole counter is undecided.</summary>
    Disagreement,

    /// <summary>A removal may leave its subtraction to this member, so the whole counter is undecided.</summary>
    InFlight,
}
