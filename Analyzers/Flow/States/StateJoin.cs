using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Joins two states into one that covers both: values that differ become unknown, what may have happened is united, facts are kept
/// where both agree. A copy whose names differ is dropped; a name that is left of it keeps it dropped. Commutative, associative and
/// idempotent over states in which every copy has a name.
/// </summary>
internal static class StateJoin
{
    /// <param name="unknownFor">The value of a variable whose values differ: the same for the same variable.</param>
    public static State Join(State left, State right, Func<Variable, Value> unknownFor)
    {
        if (left.Equals(right))
            return left;
        var joined = new State { Path = left.Path, InFlight = Equals(left.InFlight, right.InFlight) ? left.InFlight : null, Unwinding = Earlier(left.Unwinding, right.Unwinding) };
        var lost = new HashSet<int>();
        var counted = new HashSet<int>();
        foreach (var pair in left.Variables)
        {
            var other = right.Get(pair.Key);
            if (other is not null && other.Equals(pair.Value))
            {
                joined.Set(pair.Key, pair.Value);
                continue;
            }

            if (other is not null)
                joined.Set(pair.Key, unknownFor(pair.Key));
            CollectReferences(pair.Value, lost, counted);
            CollectIterated(left, pair.Value, counted);
            if (other is null)
                continue;
            CollectReferences(other, lost, counted);
            CollectIterated(right, other, counted);
        }

        foreach (var pair in right.Variables)
        {
            if (left.Get(pair.Key) is null)
                CollectReferences(pair.Value, lost, counted);
        }

        foreach (var container in left.Objects.Values.OfType<ContainerObject>())
        {
            // Numbers that a collection holds on one side alone do not add up to one sum.
            if (right.Object(container.Id) is not ContainerObject other)
                continue;
            var (one, another) = (new HashSet<Value>(container.Present.Where(i => i is AmountValue)), new HashSet<Value>(other.Present.Where(i => i is AmountValue)));
            if (one.SetEquals(another))
                continue;
            foreach (var number in one.Concat(another))
                CollectReferences(number, lost, counted);
        }

        counted.UnionWith(counted.SelectMany(id => new[] { left, right }.Select(side => side.Object(id) is CopyObject { Whole: var whole } ? whole : 0)).ToArray());
        foreach (var id in left.Objects.Keys.Union(right.Objects.Keys))
        {
            var item = (left.Object(id), right.Object(id)) switch
            {
                ({ } one, { } other) => JoinObjects(one, other),
                ({ } one, null) => Alone(one, right),
                (null, { } other) => Alone(other, left),
                _ => null,
            };
            if (item is null)
                continue;
            // A number that counts it here and may not there is no number that tells of it.
            if (item is CopyObject { IsImprecise: false } copy && counted.Contains(id))
                item = copy with { IsImprecise = true };
            if (item is not CopyObject || !lost.Contains(id))
                joined.Put(item);
        }

        KeepIterating(left, right, joined);
        BlurMoved(left, right, joined);

        foreach (var pair in left.Facts)
        {
            if (right.Facts.TryGetValue(pair.Key, out var other) && Fact.Join(pair.Value, other) is { } fact)
                joined.Learn(pair.Key, fact);
        }

        foreach (var pair in left.Variables)
        {
            if (right.Get(pair.Key) is not { } other || other.Equals(pair.Value))
                continue;
            if (IsCollection(left, pair.Value) || IsCollection(right, other))
                joined.Learn(unknownFor(pair.Key), Fact.Nothing with { IsOneOfSeveral = true });
            else if (Assumptions.IsPlain(pair.Value) && Assumptions.IsPlain(other))
                KeepSide(joined, unknownFor(pair.Key), Assumptions.Bounds(left, pair.Value), Assumptions.Bounds(right, other));
        }

        return joined;

        static bool IsCollection(State side, Value value) => side.Object<ContainerObject>(value) is not null || side.FactOf(value).IsOneOfSeveral;
    }

    /// <summary>Of the bounds of two numbers only what says on which side of zero both are: there are only as many.</summary>
    private static void KeepSide(State joined, Value any, (long Minimum, long Maximum) one, (long Minimum, long Maximum) other)
    {
        var (minimum, maximum) = Assumptions.SideOfZero(Math.Min(one.Minimum, other.Minimum), Math.Max(one.Maximum, other.Maximum));
        var fact = joined.FactOf(any) with { Minimum = minimum, Maximum = maximum };
        if (fact.SaysNothing)
            joined.Forget(any.Equals);
        else
            joined.Learn(any, fact);
    }

    /// <summary>An iteration over a few known elements goes on over those that were to come on either side, where they are a summary now.</summary>
    private static void KeepIterating(State left, State right, State joined)
    {
        foreach (var iteration in joined.Objects.Values.OfType<IterationObject>().ToArray())
        {
            if (left.Object(iteration.Id) is not IterationObject one || right.Object(iteration.Id) is not IterationObject other)
                continue;
            var (first, second) = (OfSummary(one, left), OfSummary(other, right));
            if (!ReferenceEquals(first, one) || !ReferenceEquals(second, other))
                joined.Put(JoinObjects(first, second));
        }

        IterationObject OfSummary(IterationObject iteration, State side) =>
            !iteration.HasGroups && iteration.Source is ReferenceValue source && side.Object(source.Id) is ContainerObject { Acquires: null, IsExact: true } exact &&
            joined.Object(source.Id) is ContainerObject { IsExact: false }
                ? iteration with { HasGroups = true, Done = exact.AllItems.Take(iteration.Position).ToImmutableArray(), ToCome = exact.AllItems.Skip(iteration.Position).ToImmutableArray() }
                : iteration;
    }

    /// <summary>A copy that is in one collection on the one side and in another on the other side is in both now: what is done to it there is not told.</summary>
    private static void BlurMoved(State left, State right, State joined)
    {
        if (!joined.Objects.Values.Any(item => item is ContainerObject { AllItems: var items } && items.Any()))
            return;
        var (before, after) = (Held(left), Held(right));
        before.SymmetricExceptWith(after);
        foreach (var moved in before.Select(held => held.Item).Distinct())
        {
            if (left.Object(moved) is CopyObject && right.Object(moved) is CopyObject && joined.Object(moved) is CopyObject { IsImprecise: false } copy)
                joined.Put(copy with { IsImprecise = true });
        }

        static HashSet<(int Holder, int Item)> Held(State state)
        {
            var held = new HashSet<(int, int)>();
            foreach (var container in state.Objects.Values.OfType<ContainerObject>())
            {
                foreach (var item in container.AllItems.Where(item => item is not TermValue { IsMeasure: true }))
                    item.Visit(part => _ = part is ReferenceValue reference && held.Add((container.Id, reference.Id)));
            }

            return held;
        }
    }

    /// <summary>Equal sets have one order: that in which their objects and unknowns were first met. Hash codes, which any change to a value's parts moves, decide only among those of the same.</summary>
    private static ImmutableArray<Value> InFixedOrder(this IEnumerable<Value> values)
    {
        return values.OrderBy(FirstMet).ThenBy(value => value.GetHashCode()).ToImmutableArray();

        static int FirstMet(Value value) => value switch
        {
            ReferenceValue reference => reference.Id,
            UnknownValue unknown => unknown.Origin,
            TermValue term => term.Arguments.Select(FirstMet).FirstOrDefault(number => number != 0),
            _ => 0,
        };
    }

    /// <summary>One object that covers both.</summary>
    public static AbstractObject JoinObjects(AbstractObject left, AbstractObject right)
    {
        if (left.Equals(right))
            return left;
        var many = left.IsMany || right.IsMany;
        var notNull = left.IsNotNull && right.IsNotNull;
        switch (left, right)
        {
            case (CopyObject one, CopyObject other):
                return Older(one, other) with
                {
                    IsMany = many,
                    IsNotNull = notNull,
                    Dangling = one.Dangling | other.Dangling,
                    NonDangling = one.NonDangling | other.NonDangling,
                    Release = one.Release | other.Release,
                    Version = Math.Max(one.Version, other.Version),
                    ReportedVersion = Math.Max(one.ReportedVersion, other.ReportedVersion),
                    IsPartlyReported = one.IsPartlyReported || other.IsPartlyReported,
                    IsInTask = one.IsInTask && other.IsInTask,
                    Counted = one.Counted.Equals(other.Counted) ? one.Counted : default,
                    Range = Equals(one.Range, other.Range) ? one.Range : null,
                    ReportedInPlace = Earlier(one.ReportedInPlace, other.ReportedInPlace),
                    ReleasedInPlace = Earlier(one.ReleasedInPlace, other.ReleasedInPlace),
                    StoredAgain = Earlier(one.StoredAgain, other.StoredAgain),
                    TakenAt = Earlier(one.TakenAt, other.TakenAt),
                    IsBeforeItsTurn = one.IsBeforeItsTurn && other.IsBeforeItsTurn,
                    IsCounted = one.IsCounted && other.IsCounted,
                    RepeatOf = Math.Max(one.RepeatOf, other.RepeatOf),
                    IsDueAsNumber = one.IsDueAsNumber && other.IsDueAsNumber,
                    IsImprecise = one.IsImprecise || other.IsImprecise || (!many && !SameDuties(one, other)),
                };
            case (ContainerObject one, ContainerObject other):
                return one with
                {
                    IsMany = many,
                    IsNotNull = notNull,
                    Items = one.Present.Union(other.Present).InFixedOrder(),
                    Beyond = one.Beyond.Union(other.Beyond).InFixedOrder(),
                    IsExact = false,
                    Keyed = EquatableArray<KeyedItem>.Empty,
                    IsEmpty = one.IsEmpty == other.IsEmpty ? one.IsEmpty : null,
                    Segments = one.Segments.Equals(other.Segments) ? one.Segments : default,
                    Halves = one.Halves.Equals(other.Halves) ? one.Halves : default,
                    Version = Math.Max(one.Version, other.Version),
                    Absent = one.Absent.Where(key => other.Absent.Contains(key)).InFixedOrder(),
                    Length = Equals(one.Length, other.Length) ? one.Length : null,
                    Filled = Equals(one.Filled, other.Filled) ? one.Filled : null,
                    Owner = one.Owner ?? other.Owner,
                    Count = Equals(one.Count, other.Count) ? one.Count : null,
                    KeysFrom = Equals(one.KeysFrom, other.KeysFrom) ? one.KeysFrom : null,
                    RefusesNothing = one.RefusesNothing && other.RefusesNothing,
                    IsTally = one.IsTally && other.IsTally,
                };
            case (IterationObject one, IterationObject other):
                return one with
                {
                    Position = Math.Max(one.Position, other.Position),
                    Current = Equals(one.Current, other.Current) ? one.Current : null,
                    Group = Equals(one.Group, other.Group) ? one.Group : null,
                    Done = one.Done.Union(other.Done).InFixedOrder(),
                    ToCome = one.ToCome.Union(other.ToCome).InFixedOrder(),
                    HasGroups = one.HasGroups || other.HasGroups,
                    Coverage = Coverage.Join(one.Coverage, other.Coverage),
                    HasKept = one.HasKept || other.HasKept,
                    IsPart = one.IsPart || other.IsPart,
                    HasPassed = one.HasPassed || other.HasPassed,
                    IsFirst = one.IsFirst == other.IsFirst ? one.IsFirst : null,
                    HasNext = one.HasNext == other.HasNext ? one.HasNext : null,
                    From = Equals(one.From, other.From) ? one.From : null,
                    Base = Equals(one.Base, other.Base) ? one.Base : null,
                    To = Equals(one.To, other.To) ? one.To : null,
                    Width = Equals(one.Width, other.Width) ? one.Width : null,
                    Resume = one.Resume == other.Resume ? one.Resume : null,
                    Scattered = one.Scattered || other.Scattered,
                    Gathered = one.Gathered.Where(other.Gathered.Contains).ToImmutableArray(),
                };
            case (InstanceObject one, InstanceObject other):
                return one with
                {
                    IsMany = many,
                    IsNotNull = notNull,
                    Type = SymbolEqualityComparer.Default.Equals(one.Type, other.Type) ? one.Type : null,
                    IsHolder = one.IsHolder || other.IsHolder,
                    Owner = one.Owner ?? other.Owner,
                };
            default:
                return left with { IsMany = many, IsNotNull = notNull };
        }
    }

    /// <summary>
    /// An object that one side alone has: only what holds whichever path was taken may be said of it. Where the other side still has a
    /// name for it, it was dropped there by an earlier join, and stays dropped.
    /// </summary>
    private static AbstractObject? Alone(AbstractObject item, State other) =>
        item is not CopyObject copy ? item : Names(other, copy.Id) ? null : copy with { IsImprecise = true };

    private static bool Names(State state, int id) =>
        state.Variables.Values.Any(value => Recency.Mentions(value, id)) ||
        state.Objects.Values.Any(item => item switch
        {
            ContainerObject container => container.AllItems.Any(value => Recency.Mentions(value, id)),
            IterationObject iteration => iteration.Done.Concat(iteration.ToCome).Any(value => Recency.Mentions(value, id)),
            _ => false,
        });

    private static bool SameDuties(CopyObject one, CopyObject other) =>
        one.Dangling == other.Dangling && one.NonDangling == other.NonDangling && one.Release == other.Release &&
        one.ReportedInPlace is null == other.ReportedInPlace is null && one.ReleasedInPlace is null == other.ReleasedInPlace is null;

    private static Thrown? Earlier(Thrown? one, Thrown? other) =>
        one is null || (other is not null && other.Source.SpanStart < one.Source.SpanStart) ? other : one;

    private static Location? Earlier(Location? one, Location? other) =>
        one is null || (other is not null && other.SourceSpan.Start < one.SourceSpan.Start) ? other : one;

    private static CopyObject Older(CopyObject one, CopyObject other) =>
        one.Site.Location.SourceSpan.Start <= other.Site.Location.SourceSpan.Start ? one : other;

    /// <summary>What a loop has still to come to, where the value is its index: without that it is not known where the loop stands.</summary>
    private static void CollectIterated(State state, Value value, HashSet<int> blurred)
    {
        if (value is not TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } || state.Object(id) is not IterationObject loop)
            return;
        foreach (var group in loop.ToCome)
            CollectReferences(group, blurred, blurred);
    }

    /// <summary>The objects that a value names, and those that a number in it counts.</summary>
    private static void CollectReferences(Value value, HashSet<int> named, HashSet<int> counted)
    {
        if (IsSumOfReadings(value))
            return;
        value.Visit(part =>
        {
            if (part is ReferenceValue reference)
                named.Add(reference.Id);
            else if (part is AmountValue amount)
                counted.UnionWith(amount.Terms.Select(term => term.Copy));
        });
    }

    /// <summary>A sum of what was read from copies, and is none of their bytes, <c>_entries += batch.Count</c>: it is no name for them, and says nothing of what is owed.</summary>
    public static bool IsSumOfReadings(Value value) => value is TermValue { Kind: TermKind.Add } && !value.Contains(part => part is AmountValue or TermValue { Kind: TermKind.Index or TermKind.NextIndex });
}
