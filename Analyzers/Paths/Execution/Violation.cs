using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>A broken obligation on one path. The path may be inexact.</summary>
internal sealed record Violation(ViolationKind Kind, Obligation Copy, Site Site, PathNode Node, Trail? Trail)
{
    public Portion Portion { get; init; } = Portion.All;

    /// <summary>Completes the message.</summary>
    public string? Reason { get; init; }

    /// <inheritdoc cref="Retention.InCallee"/>
    public Site? InCallee { get; init; }

    /// <summary>Some bytes of the copy were reported.</summary>
    public bool IsPartial { get; init; }

    /// <summary>The exception that left the member.</summary>
    public Thrown? Exception { get; init; }

    /// <summary>Each cancellation leaves the copy in its trace. A rented buffer would only be collected.</summary>
    public bool IsLostOnCancellation =>
        Kind == ViolationKind.Unreleased && Exception is { IsCancellation: true } && !Copy.Origin.Source.IsRented;

    /// <summary>This call has shown that the copy was not released before, so the owner's history does not matter.</summary>
    public bool IsSelfContained { get; init; }

    /// <summary>The call that repeats the release is a disposal, which must allow that.</summary>
    public bool IsRepeatedDisposal { get; init; }

    /// <summary>A flag of the owner may prevent the fault.</summary>
    public bool NeedsHistory { get; init; }

    /// <summary>The second event has not happened yet. The owner still holds the copy, and will repeat the first one.</summary>
    public bool StaysInOwner { get; init; }

    /// <summary>It is a fault only if there is a trace to report to. What has its own release is owed in any case.</summary>
    public bool NeedsTrace =>
        Kind switch
        {
            ViolationKind.Unreported or ViolationKind.ReleasedUnreported or ViolationKind.BorrowKept => true,
            ViolationKind.Queued => true,
            ViolationKind.NotDisposed or ViolationKind.Exposed => Portion != Portion.None,
            _ => false,
        };
}

internal enum ViolationKind
{
    Unreported,
    Unreleased,
    ReportedTwice,
    WrongAmount,
    ReleasedTwice,
    ReleasedUnreported,
    UsedAfterRelease,
    HeldAcrossSuspension,

    /// <summary>It stays in an owned collection, which has yet to report it.</summary>
    Queued,
    BorrowKept,

    /// <summary>A borrow may go to callers that no attribute tells of it. This gives only a doubt.</summary>
    LentOutOfSight,
    WrongTrace,

    /// <summary>Its size changed after the report, and the difference is not reported.</summary>
    Resized,

    /// <summary>Returned without <c>[TracksMemory]</c>.</summary>
    Exposed,

    /// <summary>Reported or kept although the result says that it was declined.</summary>
    NotDeclined,

    /// <summary>Still open after its owner's disposal.</summary>
    NotDisposed,
}
