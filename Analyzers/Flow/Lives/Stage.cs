using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Flow;

/// <summary>What an owner is between two calls.</summary>
/// <param name="Flags">The constant in each of its flags, <see cref="Something"/> or <see cref="Unknown"/>.</param>
/// <param name="Fields">What is left to do with each of its owned fields.</param>
internal sealed record Stage(EquatableArray<Value> Flags, EquatableArray<Content> Fields)
{
    /// <summary>A flag that is not null.</summary>
    public static readonly Value Something = new UnknownValue(-1);

    /// <summary>A flag that may be anything.</summary>
    public static readonly Value Unknown = new UnknownValue(-2);
}

/// <summary>What has become of the copies in an owned field; the default where there are none.</summary>
internal readonly record struct Content(PortionStates Dangling, PortionStates NonDangling, ReleaseStates Release)
{
    /// <summary>What the field's contract says: all that it owns is still to be done.</summary>
    public static Content Owning(MemoryPortion portion) => new(
        portion.HasFlag(MemoryPortion.Dangling) ? PortionStates.Owned : PortionStates.Reported,
        portion.HasFlag(MemoryPortion.NonDangling) ? PortionStates.Owned : PortionStates.Reported,
        ReleaseStates.Owned);

    public static Content Of(CopyObject copy) => new(copy.Dangling, copy.NonDangling, copy.Site.HasReleaseHalf ? copy.Release : ReleaseStates.Owned);

    public Duties Duties =>
        (Dangling.HasFlag(PortionStates.Owned) ? Duties.Dangling : Duties.None) |
        (NonDangling.HasFlag(PortionStates.Owned) ? Duties.NonDangling : Duties.None) |
        (Release.HasFlag(ReleaseStates.Owned) ? Duties.Release : Duties.None);
}

/// <summary>What is the owner's to do: to report each portion, and to release.</summary>
[System.Flags]
internal enum Duties
{
    None = 0,
    Dangling = 1,
    NonDangling = 2,
    Release = 4,
}
