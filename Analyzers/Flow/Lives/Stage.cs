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

    /// <summary>Of the two portions and the release, a bit for each that is the owner's to do.</summary>
    public int Duties =>
        (Dangling.HasFlag(PortionStates.Owned) ? 1 : 0) | (NonDangling.HasFlag(PortionStates.Owned) ? 2 : 0) | (Release.HasFlag(ReleaseStates.Owned) ? 4 : 0);
}
