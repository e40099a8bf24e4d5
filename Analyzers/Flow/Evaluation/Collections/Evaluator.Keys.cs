using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Which element of a collection stands under a key or an index.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The item that surely stands under the key.</summary>
    private Value? KnownAt(ContainerObject container, Value key)
    {
        key = InGrid(new ReferenceValue(container.Id), AsCompared(container.Id, key));
        if (key is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { Current: { } current } iteration &&
            RunsOver(iteration, new ReferenceValue(container.Id)) && container.AllItems.Contains(current))
        {
            return current;
        }

        if ((UnderCurrentKey(container, key) ?? FirstUnder(container, key) ?? LastUnder(container, key)) is { } beside)
            return beside;
        foreach (var keyed in container.Keyed)
        {
            if (IsSameKey(keyed.Key, key))
                return keyed.Item;
        }

        if (LetGoAt(container, key) is { } letGo)
            return letGo;
        return key is TermValue { Kind: TermKind.KeyOf } of && container.AllItems.Contains(of[0]) ? of[0] : null;
    }

    private bool IsSameKey(Value one, Value other) =>
        one.Equals(other) || AreSameParts(one, other) || (IsCompared(other) && IsCompared(one) && Assumptions.Decide(S, Equality(one, other)) == true);

    /// <summary>Two numbers, a number and another beside it, <c>i</c> and <c>i + 1</c>, or two cells of which a row or column has another number.</summary>
    private static bool IsOtherKey(Value one, Value? other) => (one, other) switch
    {
        (ConstantValue, ConstantValue) => true,
        (TermValue { Kind: TermKind.Tuple } cell, TermValue { Kind: TermKind.Tuple } asked) => cell.Arguments.Zip(asked.Arguments, (a, b) => a is ConstantValue && b is ConstantValue && !a.Equals(b)).Any(isOther => isOther),
        (not null, UnknownValue or TermValue { Kind: TermKind.Add or TermKind.Subtract }) => StepsBetween(one, other) is not (null or 0),
        _ => false,
    };

    /// <summary>An index from the end, as the same index from the start.</summary>
    private Value FromStart(ContainerObject container, Value key)
    {
        // Computed from a size, `perClass[entry.Size / 1024]`, it is a number of the entry like any other, and counts no bytes.
        if (key is AmountValue { IsWrong: true, Terms: [var term, ..] } && S.Object(term.Copy) is CopyObject { Site.Type: ISymbol measured })
            return new TermValue(TermKind.Operator, BinaryOperatorKind.LeftShift, new TermValue(TermKind.Member, measured, new ReferenceValue(term.Copy)), Value.One);
        if (key is TermValue { Kind: TermKind.Subtract } last && last[0] is TermValue { Kind: TermKind.Size } && Assumptions.Bounds(S, last) is var (lowest, highest) && lowest == highest)
            return new ConstantValue(lowest);
        if (FromStartOfPart(container, key) is { } inPart)
            return inPart;
        if (key is not TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.Hat } fromEnd || container.IsExact || SizeOf(new ReferenceValue(container.Id)) is not { } size)
            return key;
        return fromEnd[0] is ConstantValue { Content: long back } && IsKnownLength(container, out var length) && back <= length
            ? new ConstantValue(length - back)
            : new TermValue(TermKind.Subtract, null, size, fromEnd[0]);
    }

    private Value ItemAt(ContainerObject container, Value key, IOperation at)
    {
        key = AsNext(FromStart(container, key), out var met);
        if ((met ?? KnownAt(container, key) ?? UnderOwnKey(container, key, at) ?? AtEnd(container, key) ?? DoneBefore(container, key)) is { } known)
            return known;

        // What is empty refuses every index and key.
        if (SizeOf(new ReferenceValue(container.Id)) is { } size && Assumptions.Bounds(S, size).Maximum <= 0)
            return Impossible();
        if (PerhapsWrittenAt(container, key, at) is { } perhaps)
            return perhaps;
        if (container.IsExact && container.Keyed.Length == 0 && key is ConstantValue { Content: long index } && index >= 0 && index < container.Items.Length)
            return container.Items[(int)index];
        if (container.IsExact && key is TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.Hat } fromEnd && fromEnd[0] is ConstantValue { Content: long back } &&
            container.Keyed.Length == 0 && back > 0 && back <= container.Items.Length)
        {
            return container.Items[container.Items.Length - (int)back];
        }

        return SomeItem(container, key, at) ?? (at.Type is { } type ? Borrow(type, null, at.Syntax, at) : Unknown(at));
    }

    /// <summary>One of the items, whichever: each possibility is followed where they are few.</summary>
    private Value? SomeItem(ContainerObject container, Value? key, IOperation at)
    {
        var items = container.AllItems.ToArray();
        if (items.Length == 0)
            return null;
        if (container.IsExact && items.Length <= MaximumExactItems)
            return OneOf(container, key, at);
        var rest = container.Items.Items;
        var keyed = container.Keyed;
        if (rest.IsEmpty)
        {
            // Under another number stands another element.
            var possible = keyed.Where(k => key is null || MayBeSameKey(k.Key, key)).Select(k => k.Item).ToArray();
            if (MayBeAnotherSlot(container, key) && _choices.Either())
            {
                S.Put(WithKeyed(container, key!, Value.Null));
                return Value.Null;
            }

            if (possible.Length == 0 || _choices.From(() => possible) is not { } same)
                return null;

            // The two are one slot of an array, or one key of a dictionary, which is asked for by the later one again.
            if ((container.Length is not null || HasKeys(at)) && key is TermValue or UnknownValue && keyed.FirstOrDefault(k => k.Item.Equals(same)) is { Key: not null } earlier)
                S.Put(WithKeyed(container with { Keyed = keyed.Where(k => !k.Equals(earlier)).ToImmutableArray() }, key, same));
            return same;
        }

        if (rest.Any(Rows.IsNumber))
            return SomeNumber(container, key);
        S.Put(container with { Keyed = EquatableArray<KeyedItem>.Empty });
        var groups = WithoutNewest(container, Summarize((ContainerObject)S.Object(container.Id)!, staysInLoop: key is ConstantValue || HasKeys(at) || (key is not null && (PositionOf(key) is not null || key.Contains(part => part is TermValue { Kind: TermKind.KeyOf })))), at);
        groups = PossiblyUnder(groups, key);
        if (groups.IsEmpty)
            return Impossible();

        // Which one is not known; where some still wait, one of those is meant.
        if (BesideIndex(container.Id, key) is { } beside)
        {
            groups = groups.Where(beside.Contains).ToImmutableArray();
            if (groups.IsEmpty)
                return Impossible();
        }
        else if (groups.Where(g => CopiesIn(g).Any(c => c.IsPending || c.IsOwned || c.IsUnreportedRepeat)).ToImmutableArray() is { IsEmpty: false } waiting)
            groups = waiting;
        if (groups.IsEmpty || _choices.From(() => groups) is not { } template)
            return null;

        // A number of one of them, `all.Select(batch => batch.Count).First()`, takes none out.
        if (template is TermValue { IsMeasure: true } && !IsSingle(template) && OwnCopiesOf(template) is { IsEmpty: false } measured)
            return Anew(new TermValue(TermKind.Derived, Ids.Of(Frame, at.Syntax, "number of one"), measured));

        // Those under keys are held meanwhile: one of them may be what this place made before.
        var (one, others) = Beside(keyed.Items, () => IsSingle(template) ? template : Instantiate(template, Ids.Of(Frame, at.Syntax, "item"), Identities.LookedUp));
        if (S.Object(container.Id) is ContainerObject now)
        {
            now = (now with { Keyed = others.ToImmutableArray() }).Anonymize(k => IsMany(k.Item));
            S.Put(key is not null ? WithKeyed(now with { Items = now.Items.Where(i => !i.Equals(one) || IsMany(i)).ToImmutableArray() }, key, one) : now with { Items = now.Items.Append(one).Distinct().ToImmutableArray() });
            if (!one.Equals(template))
            {
                EnterElsewhere(new ReferenceValue(now.Id), template, one);
                EnterPage(Ids.Of(Frame, at.Syntax, "item"), template, Identities.LookedUp);
            }
        }

        Exhaust(container.Id);
        return one;
    }

    /// <summary>A slot of a new array that the caller names, <c>slots[other]</c>, where those that were filled are named by other parameters.</summary>
    private bool MayBeAnotherSlot(ContainerObject container, Value? key) =>
        container is { Length: not null, Owner: null } && key is UnknownValue && container.Keyed.All(k => k.Key is UnknownValue && _parameterOrigins.ContainsKey(k.Key)) && _parameterOrigins.ContainsKey(key);

    /// <summary>The item stands for several; a collection by itself is one, whatever it holds.</summary>
    private bool IsMany(Value item) => item.Contains(part => part is ReferenceValue reference && S.Object(reference.Id) is { IsMany: true });

    /// <summary>Makes something while elements under keys are held, and finds these again under the names that they have then.</summary>
    private (T Made, KeyedItem[] Held) Beside<T>(IReadOnlyCollection<KeyedItem> keyed, Func<T> make)
    {
        var mark = _held;
        var places = keyed.Select(k => Hold(new TermValue(TermKind.Tuple, "keyed", k.Key, k.Item))).ToArray();
        var made = make();
        var held = places.Select(place => (TermValue)S.Get(place)!).Select(pair => new KeyedItem(pair[0], pair[1])).ToArray();
        Drop(mark);
        return (made, held);
    }

    /// <summary>Below the index of a loop stand those that it has passed, <c>pages[i - 1]</c>, above it those that come; null where the index is no loop's.</summary>
    private EquatableArray<Value>? BesideIndex(int container, Value? key)
    {
        if (key is null || PositionOf(key) is not (var iteration, not 0 and var offset) || iteration is not { IsPart: false, IsFromPast: false, HasGroups: true, Width: null } || !iteration.Source.Equals(new ReferenceValue(container)))
            return null;
        return iteration.IsDown == offset > 0 ? iteration.Done : iteration.ToCome;
    }

    /// <summary>One of numbers of which only the sum is known: it may be all of it, or nothing. Under the last index that code asks for stands what the others have left.</summary>
    private Value SomeNumber(ContainerObject container, Value? key)
    {
        var sum = container.Totalled().Items.First(Rows.IsNumber);
        var isLast = key is ConstantValue && container.Length is ConstantValue && IsKnownLength(container, out var length) && container.Keyed.Count(k => k.Key is ConstantValue { Content: long index } && index >= 0 && index < length) == length - 1;
        var isAll = isLast || _choices.Either();
        var one = isAll ? sum : Rows.Emptied(sum);
        if (key is not null)
            S.Put(WithKeyed(isAll ? container with { Items = container.Items.Where(i => !Rows.IsNumber(i)).ToImmutableArray() } : container, key, one));
        return one;
    }

    /// <summary>The number that a collection in step with the one that is iterated holds for its current element.</summary>
    private Value? NumberInStep(ContainerObject numbers, Value key)
    {
        if (key is not TermValue { Kind: TermKind.Index, Data: int id } || S.Object(id) is not IterationObject { Current: ReferenceValue current } || KnownAt(numbers, key) is not null)
            return null;
        var counts = numbers.Present.OfType<AmountValue>().Where(n => n.Terms.Any(t => t.Copy == current.Id && t is { Factor: 1, IsPart: false })).ToArray();
        return counts is [var count] ? count.Map(t => t.Copy == current.Id ? t : null) : null;
    }

    /// <summary>Once every slot of an array is known by its index, none of the others are left.</summary>
    private void Exhaust(int id)
    {
        if (S.Object(id) is not ContainerObject { Items.Length: > 0 } array || !IsKnownLength(array, out var length) ||
            array.Keyed.Count(k => k.Key is ConstantValue { Content: long index } && index >= 0 && index < length) < length)
        {
            return;
        }

        S.Put(array with { Items = EquatableArray<Value>.Empty });
        foreach (var rest in array.Items.SelectMany(ObjectsIn).Except(array.Keyed.SelectMany(k => ObjectsIn(k.Item))).ToArray())
            Recency.Remove(S, rest);
    }

    private bool IsKnownLength(ContainerObject array, out long length)
    {
        var known = SizeOf(new ReferenceValue(array.Id)) is { } size ? Assumptions.Bounds(S, size) : default;
        length = known.Minimum;
        return length > 0 && length == known.Maximum;
    }

    /// <summary>One of a few: which, the key tells; what it is assumed to be holds where it is asked again.</summary>
    private Value? OneOf(ContainerObject container, Value? key, IOperation at)
    {
        var items = container.AllItems.ToArray();
        var isByKey = container.Keyed.Length > 0 || HasKeys(at);
        if (items.Length == 1)
        {
            // Under another number than its own it does not stand.
            if (container.Keyed.Length == 1 && key is ConstantValue && container.Keyed[0].Key is ConstantValue own && IsCompared(own) && IsCompared(key) && !IsSameKey(own, key))
                return Impossible();

            // The only one stands under this key, and is written over under it.
            if (isByKey && key is not (null or ConstantValue) && !key.Equals(s_next) && !key.Equals(s_last))
                S.Put(container with { Items = EquatableArray<Value>.Empty, Keyed = ImmutableArray.Create(new KeyedItem(key, items[0])) });
            return items[0];
        }

        var places = isByKey ? container.Keyed.Items : container.Items.Select((item, index) => new KeyedItem(new ConstantValue((long)index), item)).ToImmutableArray();
        if (key is null || !(IsCompared(key) || IsSlotOfTally(container, key)) || !places.All(place => IsCompared(place.Key)))
        {
            var any = _choices.From(() => items);
            if (key is TermValue { Kind: TermKind.Operator } && any is not null && container.Keyed.Length == 0 && S.Object(container.Id) is ContainerObject held)
                S.Put(WithKeyed(held with { IsExact = false, Items = held.Items.Items.Remove(any) }, key, any));
            return any;
        }

        foreach (var place in places)
        {
            if (Choose(Equality(place.Key, key)))
                return place.Item;
            if (S.IsDead)
                return null;
        }

        if (!isByKey || container.Items.Length == 0)
            return Impossible();
        if (_choices.From(() => container.Items.Items) is not { } one || S.Object(container.Id) is not ContainerObject now)
            return null;

        // A loop that goes from one to the next must find them in their order.
        if (S.Objects.Values.Any(running => running is IterationObject { Current: not null, HasGroups: false } loop && RunsOver(loop, new ReferenceValue(container.Id))))
            return one;
        S.Put(WithKeyed(now with { Items = now.Items.Where(i => !i.Equals(one)).ToImmutableArray() }, key, one));
        return one;
    }

    /// <summary>The place of the few that an index is assumed to be; else the index itself.</summary>
    private Value SettledIndex(ContainerObject container, Value key) =>
        container is { IsExact: true, Keyed.Length: 0 } && key is TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.Hat } fromEnd && fromEnd[0] is ConstantValue { Content: long back }
            ? new ConstantValue(container.Items.Length - back) :
        container.IsExact && container.Keyed.Length == 0 && key is not ConstantValue && (IsCompared(key) || IsSlotOfTally(container, key))
            ? Enumerable.Range(0, container.Items.Length).Select(i => new ConstantValue((long)i)).FirstOrDefault(i => Assumptions.Decide(S, Equality(i, key)) == true) ?? key
            : key;

    /// <summary>Which of the numbers, <c>perKind[entry.Term % 2]</c>, is told by what the index is assumed to be.</summary>
    private static bool IsSlotOfTally(ContainerObject container, Value key) => container.IsTally && key is TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind };

    /// <summary>Two such keys are the same element's where they are equal.</summary>
    private static bool IsCompared(Value key) =>
        !key.Equals(s_next) && !key.Equals(s_last) && key is ConstantValue { IsNull: false } or UnknownValue or TermValue { Kind: TermKind.Add or TermKind.Subtract or TermKind.Member };

    /// <summary>The collection is asked by keys, not by positions.</summary>
    private static bool HasKeys(IOperation at) => at switch
    {
        IPropertyReferenceOperation { Property.ContainingType: var type } => IsByKey(type),
        IInvocationOperation { TargetMethod: var method } => IsKeyed(method) || IsByKey(method.ContainingType),
        IAssignmentOperation { Target: var slot } => HasKeys(slot),
        _ => false,
    };
}
