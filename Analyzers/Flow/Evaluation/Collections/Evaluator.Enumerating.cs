using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Sequences that are gone through at once, by a query or a constructor that takes all of them.</summary>
internal sealed partial class Evaluator
{
    /// <summary>All that a sequence yields, as a collection; lazy ones acquire here.</summary>
    private Value Enumerate(Value source, IOperation at)
    {
        source = ReadFirst(source, at);
        if (Taken(source, at) is { } taken)
            return taken;
        if (IsDraining(source))
            return Passing(source, null, at);
        source = Force(source, at);
        if (IsFilter(source) && S.Object<ContainerObject>(Underlying(source)) is { Acquires: { } filtered })
            return EnumerateFiltered(source, isMany => AcquireFrom(filtered, "elements", isMany), at);
        if (IsFilter(source) && IsMadeOnDemand(source))
            return EnumerateFiltered(source, _ => Unknown(at, "element"), at);
        if (S.Object<ContainerObject>(source) is { Acquires: { } lazy })
        {
            var made = AcquireFrom(lazy, "elements", isMany: true);
            return MakeContainer(at.Syntax, new[] { made }, isExact: false, "enumerated");
        }

        if (source is TermValue { Kind: TermKind.Projection, Data: IInvocationOperation query } passedOn)
            return AllOf(passedOn, query);
        if (source is TermValue { Kind: TermKind.Projection } projection)
        {
            // Each element goes through both before the next: what the first makes of one is not taken for what it makes of another.
            var before = projection is { Data: null, Arguments: [TermValue { Kind: TermKind.Projection, Data: null } first, _] } && S.Object<ContainerObject>(first[0]) is { Acquires: null } && !HasEntries(first[0]) ? first : null;
            var inner = before?[0] ?? Enumerate(projection[0], at);
            if (HasEntries(Underlying(inner)))
                return MakeContainer(at.Syntax, Seen(S.Object<ContainerObject>(Underlying(inner))!, Over(source, inner)), isExact: false, "projected");
            if (S.Object<ContainerObject>(Underlying(inner)) is not { } container)
            {
                if (ActsOnEntries(projection, inner, at))
                    return Accumulate(Over(source, Underlying(inner)), at, Value.Null, (nothing, _) => nothing) is null ? source : MakeContainer(at.Syntax, [Unknown(at, "result")], isExact: false, "projected");
                var countsAlong = CountsAlong(projection[1]) || ActsOnCaptured(projection[1], at);
                if (countsAlong && IsPerhapsEmpty(Underlying(inner), at))
                    return MakeContainer(at.Syntax, Array.Empty<Value>(), part: "projected");
                var isOpaque = Underlying(inner) is UnknownValue or TermValue { Kind: TermKind.Member } || (S.Object<CopyObject>(Underlying(inner)) is not null && Acquires(projection[1]));
                if (!isOpaque || RunForMany(projection[1], Unknown(at, "element"), at, countsAlong) is not { } made)
                    return source;
                if (projection.Data is Flattened)
                    return Enumerate(made, at);

                if (ThrowsForLater(projection[1], made, at))
                    return Impossible();
                // Beside a task that fails others may bring their copies.
                Value[] all = FaultIn(made) is not null && _choices.Either() && RunForMany(projection[1], Unknown(at, "element"), at, isOneThere: true) is { } other && !other.Equals(made) ? [made, other] : [made];
                BecomeMany(all[all.Length - 1]);
                return MakeContainer(at.Syntax, all, isExact: false, "projected");
            }

            if (!container.IsExact && projection.Data is null && CopiesIn(inner).Exists(copy => !copy.IsBorrowed) && NeedsRounds(projection[1], inner, at))
                return Passing(before is null ? new TermValue(TermKind.Projection, null, inner, projection[1]) : source, null, at);

            // Each element and each result waits within reach: the next one may come from the same place.
            var mark = _held;
            var places = new List<Variable>();
            foreach (var waiting in container.AllItems.Select(Hold).ToArray())
            {
                var item = S.Get(waiting) ?? Value.Null;

                // What a filter in front passes over is not projected.
                if (!IsPartial(inner))
                    places.Add(Hold(ForEveryOne(item, Projected)));
                else if (!IsOneCopy(item) || _choices.Either())
                    places.Add(Hold(Projected(S.Object<CopyObject>(item) is { IsMany: true } ? Instantiate(item, Ids.Of(Frame, at.Syntax, "projected"), "item") : item)));
            }

            var results = places.Select(held => S.Get(held) ?? Value.Null).ToArray();
            var isExact = container.IsExact && !IsPartial(inner) && results.SelectMany(ObjectsIn).All(id => S.Object(id) is not { IsMany: true });
            var projected = MakeContainer(at.Syntax, isExact ? results : results.Distinct(), isExact, "projected");
            Drop(mark);
            return projected;

            Value Projected(Value one) => projection.Data is EntryShape shape ? Shaped(shape, projection, one) : Run(projection, IsOfKeys(inner) ? ProjectThrough(inner, one) : before is null ? one : Run(before, one) ?? one) ?? one;

            Value? Run(TermValue step, Value element) => container.IsExact ? InvokeClosure(step[1], new[] { element }, at) : RunForMany(step[1], element, at);
        }

        // The others were not made.
        if (source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Prefix } prefix && IsMadeOnDemand(prefix[0]))
            return Enumerate(prefix[0], at);
        if (source is TermValue { Kind: TermKind.Slice } slice)
        {
            var sliced = Enumerate(slice[0], at);
            if (slice.Data is SliceKind.Filter && S.Object<ContainerObject>(sliced) is not null)
                return Passing(sliced, slice[1], at, slice.Depth);
            return sliced.Equals(slice[0]) && slice.Data is not SliceKind.Filter ? slice
                : new TermValue(TermKind.Slice, slice.Data is SliceKind.Filter or SliceKind.Range ? SliceKind.Part : slice.Data, sliced);
        }

        return source;
    }

    /// <summary>It holds of all that a query or an iterator would give, whichever way that goes; nothing is made by asking.</summary>
    private bool OnceMade(Value source, IOperation at, Func<Value, bool> holds) => source is TermValue && (IsProjected(source) || MakesCopies(source)) &&
        Outcomes(() => Value.Boolean(Enumerate(source, at) is var all && (S.IsDead || holds(all)))) is { Count: > 0 } ways && ways.TrueForAll(Value.True.Equals);

    private bool IsNone(Value collection) => S.Object<ContainerObject>(collection) is { Acquires: null, IsExact: true } none && !none.AllItems.Any();

    /// <summary>Does to every object that the item stands for what the action does to one.</summary>
    private Value ForEveryOne(Value item, Func<Value, Value> action)
    {
        var every = _everyElement;
        _everyElement = true;
        var result = action(item);
        _everyElement = every;
        return result;
    }
}
