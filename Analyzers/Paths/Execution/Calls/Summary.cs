using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>What a member does to the copies of its caller. One exploration finds it, and callers use it in place of the body.</summary>
/// <param name="LeavesCopies">Some path leaves its caller a copy, a borrow or a size that the caller did not pass.</param>
/// <param name="Cases">None if the member has an effect or a fault that a case cannot describe. Only the body tells then.</param>
internal sealed record Summary(bool LeavesCopies, IReadOnlyList<SummaryCase> Cases)
{
    public static readonly Summary Unknown = new(LeavesCopies: true, []);

    /// <summary>The member has too many paths. Its own copies are undecided there, and not again at each caller.</summary>
    public static readonly Summary Unfinished = new(LeavesCopies: false, []) { IsUnfinished = true };

    public bool IsUnfinished { get; private init; }

    /// <summary>As <see cref="LeavesCopies"/>, without those that owe nothing and stay in the fields of its own object.</summary>
    public bool LeavesCopiesToOtherTypes { get; init; } = LeavesCopies;

    public BorrowUse BorrowUse { get; init; } = BorrowUse.Any;

    /// <summary>Why a slot is <see cref="Fate.Undecided"/>, if the member has lost sight of a copy that it has got.</summary>
    public Doubt? Doubt { get; init; }

    /// <summary>What the slots get that some case fills.</summary>
    public Dictionary<Slot, Acquisition> NewCopies { get; init; } = [];
}

/// <summary>One way for a call to end. A slot without a fate is unchanged.</summary>
internal sealed record SummaryCase(Ending Ending, Dictionary<Slot, Fate> Fates)
{
    public Fate this[Slot slot] => Fates.TryGetValue(slot, out var fate) ? fate : Fate.Unchanged;

    public bool HasSameFates(SummaryCase other) =>
        Fates.Keys.Concat(other.Fates.Keys).All(slot => this[slot] == other[slot]);
}

/// <summary>A place for one copy: an argument, the variable behind a <c>ref</c> argument, an owned field of these, or the result.</summary>
internal readonly record struct Slot(int Argument, Field? Field = null)
{
    public static readonly Slot Result = new(-1);

    // A field of a generic type has one object for each type argument.
    public bool Equals(Slot other) => Argument == other.Argument && Field?.Id == other.Field?.Id;

    public override int GetHashCode() => Argument;
}

/// <summary>An argument that is a copy at some call. The exploration for a summary passes such a copy too.</summary>
internal readonly record struct CopyArgument(int Argument, Portion Unreported, CopyLayout Layout)
{
    public Loan Loan { get; init; }

    /// <summary>The argument is a borrow from such a copy, and not the copy itself.</summary>
    public bool IsLent { get; init; }
}

internal enum Ending
{
    Returns,
    ReturnsTrue,
    ReturnsFalse,
    Throws,
}

internal enum Fate
{
    Unchanged,

    /// <summary>The path has found no copy there, so it says nothing about a slot that has one.</summary>
    WasEmpty,

    /// <summary>The old copy is dealt with, and a new one takes its place.</summary>
    Filled,

    /// <summary>The old copy is dealt with, and none takes its place.</summary>
    Emptied,

    /// <summary>The copy is released, and is still there.</summary>
    Released,

    /// <summary>The copy has gone to a parameter that owns it, and is still there.</summary>
    Transferred,

    Undecided,
}
