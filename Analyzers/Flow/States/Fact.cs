using System;
using System.Collections.Immutable;
using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the branches taken so far say of one value.</summary>
/// <param name="Truth">A condition's outcome.</param>
/// <param name="IsNull">Whether the value is null.</param>
/// <param name="Minimum">Lower bound of a number, inclusive.</param>
/// <param name="Maximum">Upper bound of a number, inclusive.</param>
/// <param name="Excluded">Constants that the value is known not to be.</param>
/// <param name="MayBeNull">A task, tuple or record that somebody else made, or nobody yet: <c>_pending ??= cache.TakeAsync()</c>. One that was made here is there.</param>
/// <param name="IsOneOfSeveral">A collection that the state knows, but another one on each of the paths that were joined.</param>
internal sealed record Fact(
    bool? Truth = null,
    bool? IsNull = null,
    long Minimum = long.MinValue,
    long Maximum = long.MaxValue,
    EquatableArray<Value> Excluded = default,
    Value? Exactly = null,
    bool MayBeNull = false,
    bool IsOneOfSeveral = false)
{
    public static readonly Fact Nothing = new();

    public bool SaysNothing =>
        Truth is null && IsNull is null && Minimum == long.MinValue && Maximum == long.MaxValue && Excluded.Length == 0 && Exactly is null && !MayBeNull && !IsOneOfSeveral;

    public Fact Excluding(Value constant) =>
        Excluded.Contains(constant) ? this : this with { Excluded = Excluded.Append(constant).OrderBy(c => c.GetHashCode()).ToImmutableArray() };

    /// <summary>Not zero: excluded, or on one side of it.</summary>
    private bool IsNotZero => Minimum > 0 || Maximum < 0 || Excluded.Contains(Value.Zero);

    /// <summary>What both facts say; null where they have nothing in common.</summary>
    public static Fact? Join(Fact left, Fact right)
    {
        var joined = new Fact(
            left.Truth == right.Truth ? left.Truth : null,
            left.IsNull == right.IsNull ? left.IsNull : null,
            Math.Min(left.Minimum, right.Minimum),
            Math.Max(left.Maximum, right.Maximum),
            left.Excluded.Where(e => right.Excluded.Contains(e)).OrderBy(e => e.GetHashCode()).ToImmutableArray(),
            Equals(left.Exactly, right.Exactly) ? left.Exactly : null,
            left.MayBeNull || right.MayBeNull,
            left.IsOneOfSeveral || right.IsOneOfSeveral);

        // A number that is above zero on one path, and below on the other, is still not zero.
        if (joined is { Minimum: <= 0, Maximum: >= 0 } && left.IsNotZero && right.IsNotZero)
            joined = joined.Excluding(Value.Zero);
        return joined.SaysNothing ? null : joined;
    }
}
