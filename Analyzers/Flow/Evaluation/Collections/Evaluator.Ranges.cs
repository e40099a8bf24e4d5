using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Slices by position. A collection that is sliced is cut into segments, each with its own summaries, so that what happens to a slice
/// happens to its elements alone; of a copy's entries, ranges are counted until together they are the whole.
/// </summary>
internal sealed partial class Evaluator
{
    private static bool IsRange(ITypeSymbol? type) => type is { Name: "Range", ContainingNamespace.Name: "System" };

    /// <summary><c>from..to</c>, wherever it is kept or passed; the end is null where it is left out.</summary>
    private Value EvaluateRange(IRangeOperation range)
    {
        var (from, to) = (range.LeftOperand is { } left ? Evaluate(Bound(left)) : Value.Zero, range.RightOperand is { } right ? Evaluate(Bound(right)) : Value.Null);
        return new TermValue(TermKind.Operator, OperationKind.Range, from, to);

        static IOperation Bound(IOperation bound) => bound is IConversionOperation { Type.Name: "Index" } conversion ? conversion.Operand : bound;
    }

    /// <summary><c>source[from..to]</c>: of an array or list it is another one, also where it has all of the copies.</summary>
    private Value RangeBy(Value source, Value range, IOperation at) =>
        SliceBy(source, range, at) is var slice && slice.Equals(source) && at.Type is IArrayTypeSymbol or { Name: "List" } && CopiesIn(slice).Count > 0 ? Detached(slice, at) : slice;

    /// <summary>Another collection with the elements of the slice, which keeps them where the first lets them go.</summary>
    private Value Detached(Value slice, IOperation at) => S.Object<ContainerObject>(slice) is { Acquires: null } cut ? MakeContainer(at.Syntax, cut.AllItems, cut.IsExact) : slice;

    /// <summary>A slice by a <c>Range</c>; some part where nothing is known of that.</summary>
    private Value SliceBy(Value source, Value range, IOperation at)
    {
        if (range is TermValue { Data: OperationKind.Range, Arguments: [var start, var end] } && Position(source, start, at) is { } from && Position(source, end, at) is { } to)
            return SliceOf(source, from, to.Equals(Value.Null) ? null : to, at);
        return new TermValue(TermKind.Slice, SliceKind.Part, source);
    }

    /// <summary>A slice by start, or start and length.</summary>
    private Value SliceOf(Value source, Value[] values, int first, IOperation at)
    {
        WriteInPart(source, at);
        if (at is IInvocationOperation { Arguments: [.., var last] } && IsRange(last.Parameter?.Type))
            return SliceBy(source, values[first], at);
        var from = Position(source, values[first], at);
        if (from is null || values.Length > first + 2)
            return new TermValue(TermKind.Slice, SliceKind.Part, source);
        if (values.Length == first + 1)
            return SliceOf(source, from, null, at);
        var length = values[first + 1];
        var isRest = length is TermValue { Kind: TermKind.Subtract } rest && rest[1].Equals(from) && rest[0].Equals(SizeOf(source));
        return SliceOf(source, from, isRest ? null : from.Equals(Value.Zero) ? length : Arithmetic(BinaryOperatorKind.Add, from, length, at), at);
    }

    private Value SliceOf(Value source, Value from, Value? to, IOperation at)
    {
        if ((SliceOfRest(source, from, to) ?? PageAt(source, from, to)) is { } page)
            return page;
        source = AsEntries(source);
        (from, to) = (Stopped(from, at), to is null ? null : Stopped(to, at));
        if (IsOneToOne(source))
            return Over(source, SliceOf(((TermValue)source)[0], from, to, at));
        (from, to) = (Uncapped(source, from), to is null ? null : Uncapped(source, to));
        var array = S.Object<ContainerObject>(source);
        if (array is { Beyond.Length: > 0 } && from.Equals(Value.Zero) && to is not null && to.Equals(array.Filled))
            return MakeContainer(at.Syntax, array.Present.Distinct(), isExact: false, part: "slice");
        if (to is not null && (IsSizeOf(to, source) || to is ConstantValue { Content: long and >= int.MaxValue }))
            to = null;
        if (from.Equals(Value.Zero) && to is null)
            return source;
        if ((from.Equals(to) || IsAtEnd(source, from)) && HasPositions(source))
            return MakeContainer(at.Syntax, Array.Empty<Value>(), part: "slice");
        var part = new TermValue(TermKind.Slice, SliceKind.Part, source);
        if (UpToIndex(source, from, to, at) is { } passed)
            return passed;
        if (!IsFixed(from) || (to is not null && !IsFixed(to)))
            return part;
        if (source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Range } outer)
        {
            // Positions in a slice that starts elsewhere are counted from there.
            var (start, end) = (outer[1], outer[2]);
            from = Arithmetic(BinaryOperatorKind.Add, start, from, at);
            var last = to is null ? (end is ConstantValue { IsNull: true } ? null : end) : Arithmetic(BinaryOperatorKind.Add, start, to, at);
            return IsFixed(from) && (last is null || IsFixed(last)) ? SliceOf(outer[0], from, last, at) : part;
        }

        if (source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole } whole)
            return SliceOf(whole[0], from, to, at);
        if (S.Object<CopyObject>(source) is not null)
            return new TermValue(TermKind.Slice, SliceKind.Range, source, from, to ?? Value.Null);
        var size = to is null && at.Syntax.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Take" } ? SizeOf(source) : null;
        if (S.Object<ContainerObject>(source) is not { Acquires: null } container || Cut(container, from, to, at) is not { } cut)
            return part;

        // `Skip(k).Take(list.Count - k)` is all of the rest.
        if (size is TermValue && S.Object<ContainerObject>(cut) is { IsExact: false } rest)
            S.Put(rest with { Count = Arithmetic(BinaryOperatorKind.Subtract, size, from, at) });
        return cut;
    }

    /// <summary>A slice up to <c>Math.Min(most, list.Count)</c> is one up to that number, and so is what is left from there on.</summary>
    private Value Uncapped(Value source, Value position) =>
        position.Rewrite(part => part is TermValue { Kind: TermKind.Operator, Data: IMethodSymbol { Name: "Min", ContainingType.Name: "Math" }, Arguments: [var one, var other] }
            ? IsSizeOf(one, source) && IsFixed(other) ? other : IsSizeOf(other, source) && IsFixed(one) ? one : null
            : null);

    /// <summary>What a loop has passed when it stopped at its index, <c>list.RemoveRange(0, done)</c>, or what it has not.</summary>
    private Value? UpToIndex(Value source, Value from, Value? to, IOperation at)
    {
        if ((from.Equals(Value.Zero) ? to : to is null ? from : null) is not TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id, Arguments.Length: 0 } index ||
            S.Object(id) is not IterationObject { IsPart: false, IsDown: false, IsFromPast: false, Width: null } iteration || !iteration.Source.Equals(source) ||
            S.Object<ContainerObject>(source) is not { Acquires: null } container)
        {
            return null;
        }

        if (IteratesExactly(container) && !iteration.HasGroups)
        {
            var position = new ConstantValue((long)(index.Kind == TermKind.Index ? iteration.Position - 1 : iteration.Position));
            return to is null ? SliceOf(source, position, null, at) : SliceOf(source, from, position, at);
        }

        var passed = index.Kind == TermKind.NextIndex && iteration.Current is { } current ? iteration.Done.Append(current) : iteration.Done;
        var slice = MakeContainer(at.Syntax, to is null ? container.AllItems.Except(passed) : passed, isExact: false, part: "slice");
        var isEmpty = to is not null ? !passed.Any() : index.Kind == TermKind.Index ? false : !iteration.HasNext;
        if (S.Object<ContainerObject>(slice) is { } cut)
            S.Put(cut with { IsEmpty = isEmpty });
        return slice;
    }

    /// <summary>Where nothing more stands: at the size, or past it.</summary>
    private bool IsAtEnd(Value source, Value position) =>
        IsCounted(source, position) || SizeOf(source) is { } size && (position.Equals(size) || position is TermValue { Kind: TermKind.Add } past && past[0].Equals(size) && past[1] is ConstantValue { Content: long and > 0 });

    /// <summary><c>^n</c> is so far from the end.</summary>
    private Value? Position(Value source, Value index, IOperation at) => index switch
    {
        TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.Hat } hat => SizeOf(source) is { } size ? Arithmetic(BinaryOperatorKind.Subtract, size, hat[0], at) : null,
        _ => index,
    };

    /// <summary>Stands for the same position as long as the value exists.</summary>
    private static bool IsFixed(Value position) =>
        position is ConstantValue { Content: long and >= 0 } or UnknownValue or TermValue { Kind: TermKind.Add or TermKind.Subtract or TermKind.Multiply or TermKind.Operator or TermKind.Member or TermKind.Size or TermKind.Derived } &&
        !position.Contains(part => part is TermValue { Kind: TermKind.Index or TermKind.NextIndex });

    /// <summary>A collection or copy that is there, or a slice of one.</summary>
    private bool HasPositions(Value source) => source switch
    {
        ReferenceValue reference => S.Object(reference.Id) is CopyObject or ContainerObject { Acquires: null },
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Range or SliceKind.Whole } slice => HasPositions(slice[0]),
        _ => IsOneToOne(source),
    };

    private static SliceRange? RangeOf(Value source) => source switch
    {
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Range } slice when slice[0] is ReferenceValue =>
            new SliceRange(slice[1], slice[2] is ConstantValue { IsNull: true } ? null : slice[2]),
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Part, Arguments: [ReferenceValue, var predicate] } => SliceRange.ShownBy(predicate),
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole } whole => RangeOf(whole[0]),
        TermValue { Kind: TermKind.Projection } projection => RangeOf(projection[0]),
        _ => null,
    };

    /// <summary>
    /// A filter whose predicate looks at the element alone. Of a collection it cuts off those that it lets through, of a copy's entries it is a
    /// range: what another filter with the opposite predicate lets through is the rest.
    /// </summary>
    /// <param name="asLimit">Makes of the predicate what tells those that are let through, where it alone does not.</param>
    private Value Filtered(Value source, Value closure, IOperation at, Func<Value, Value>? asLimit = null)
    {
        if (IsOneToOne(source) && (TermValue)source is var projection && PredicateOf(closure, at, projection) is { } ofResult && S.Object<ContainerObject>(projection[0]) is { IsExact: false } projected &&
            HalfOf(projected, asLimit?.Invoke(ofResult) ?? ofResult, at, "filtered") is { } passing)
        {
            return Over(projection, passing);
        }

        if (source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole } whole)
            source = whole[0];
        var part = new TermValue(TermKind.Slice, SliceKind.Part, source);
        if (asLimit is null && AsksUnderKeys(source, closure))
            return Passing(source, closure, at);
        if (source is not ReferenceValue reference || closure is not TermValue { Kind: TermKind.Closure })
            return part;
        var predicate = PredicateOf(closure, at);
        if (asLimit is null && S.Object(reference.Id) is ContainerObject { IsSummarized: true } all && (predicate is null || all.Present.Any(HoldsCollection)) && AsksSeveral(closure))
            return Passing(source, closure, at);
        if (predicate is null)
            return part;
        predicate = asLimit?.Invoke(predicate) ?? predicate;
        if (S.Object(reference.Id) is CopyObject || HasEntries(source))
            return new TermValue(TermKind.Slice, SliceKind.Part, source, predicate);
        return S.Object(reference.Id) is ContainerObject { IsSummarized: true } container
            ? HalfOf(container, predicate, at, asLimit is null ? "filtered" : "limited", asLimit is null ? closure : null) ?? part
            : part;
    }

    private SliceRange? RangeOfEntry(CopyObject copy, Value key, IOperation at)
    {
        var (_, most) = Assumptions.Bounds(S, SizeOf(new ReferenceValue(copy.Id))!);
        if (most == 1)
            return SliceRange.Whole;
        if (key is ConstantValue { Content: long index and >= 0 })
            return new SliceRange(key, most == index + 1 ? null : new ConstantValue(index + 1));
        var whole = new ReferenceValue(copy.Id);
        return Position(whole, key, at) is { } last && Value.OneAbove(last) is { } size && size.Equals(SizeOf(whole))
            ? new SliceRange(last, null)
            : null;
    }

    private SliceRange? RangeOfEnd(CopyObject copy, string method, IOperation at) =>
        method.StartsWith("First", StringComparison.Ordinal) ? RangeOfEntry(copy, Value.Zero, at)
        : method is "Single" or "SingleAsync" ? SliceRange.Whole
        : method.StartsWith("Last", StringComparison.Ordinal) ? RangeOfEntry(copy, new TermValue(TermKind.Operator, UnaryOperatorKind.Hat, Value.One), at)
        : null;

    /// <summary>Notes that a range of the copy's entries is counted; true where that completes the portion.</summary>
    private bool Count(int id, MemoryPortion portions, SliceRange? range)
    {
        if (range is null || S.Object(id) is not CopyObject copy)
            return false;
        S.Put(copy.WithCounted(portions, range.Value, out var isComplete));
        return isComplete;
    }

    /// <summary>Entries that are reported already, or that are not there, need no further report.</summary>
    private void CountQuietly(int id, SliceRange? range)
    {
        if (!Count(id, MemoryPortion.All, range) || S.Object(id) is not CopyObject copy)
            return;
        if (copy.IsPartlyReported)
            ReportCopyQuietly(id, MemoryPortion.All);
        else
            Assumptions.Waive(S, id, MemoryPortion.All);
    }

    private static bool RunsOver(IterationObject iteration, Value collection) =>
        Underlying(iteration.Source).Equals(collection) || collection.Equals(iteration.Base);

    /// <summary>The elements of a slice as a collection of their own; null where it cannot be said which they are.</summary>
    private Value? Cut(ContainerObject container, Value from, Value? to, IOperation at)
    {
        if (container.AllItems.Any(IsEntries))
            return null;
        if (container is { IsExact: true, Keyed.Length: 0 } && !container.Items.Any(IsMany))
        {
            var count = container.Items.Length;
            (from, to) = (SettledPosition(from, count), to is null ? null : SettledPosition(to, count));
            return from is ConstantValue { Content: long start } && (to is null or ConstantValue { Content: long })
                ? MakeContainer(at.Syntax, container.Items.Skip((int)Math.Min(start, count)).Take((int)Math.Max(0, Math.Min((long?)((to as ConstantValue)?.Content) ?? count, count) - start)), part: "slice")
                : null;
        }

        var isOfCopies = container.AllItems.All(IsCopyOrRow);
        if ((isOfCopies || container.AllItems.All(item => item is ConstantValue { IsNull: true } || IsCopyOrRow(item))) && IsKnownAround(container, from, to))
            return MakeContainer(at.Syntax, container.Items, isExact: false, part: "slice");
        container = Forget(Rejoin(container.Whole()));
        if (container.Keyed.Length > 0)
            return CutAfterKeys(container, from, to, at);
        var isBeforeLast = isOfCopies && IsLastPosition(to ?? from, container);
        var isAfterFirst = isOfCopies && Value.One.Equals(to ?? from);
        if ((isBeforeLast || isAfterFirst) && container.IsEmpty != false)
        {
            if (_choices.Either())
            {
                Assumptions.BecomeEmpty(S, new ReferenceValue(container.Id));
                return MakeContainer(at.Syntax, Enumerable.Empty<Value>(), part: "slice");
            }

            container = container with { IsEmpty = false };
        }

        var segments = container.Segments.Length > 0 && AreValid(container) ? container.Segments.ToList() : new List<Segment> { new(null, container.Items) };
        var first = 0;
        if (!from.Equals(Value.Zero))
        {
            var index = BoundaryAt(segments, from, 0, container.Id);
            if (index < 0)
                return null;
            first = index + 1;
        }

        var last = to is null ? segments.Count : BoundaryAt(segments, to, first, container.Id) + 1;
        if ((to is not null && last == 0) || S.Object(container.Id) is not ContainerObject now)
            return null;
        if (isBeforeLast)
            segments[segments.Count - 1] = OnlyOne(segments[segments.Count - 1]);
        if (isAfterFirst)
            segments[0] = OnlyOne(segments[0]);
        S.Put(now with { Segments = segments.ToImmutableArray(), Items = segments.SelectMany(g => g.Items).Distinct().ToImmutableArray(), IsEmpty = container.IsEmpty });
        return MakeContainer(at.Syntax, segments.Skip(first).Take(last - first).SelectMany(g => g.Items).Distinct(), isExact: false, part: "slice");
    }

    /// <summary>A copy, or a tuple or an object with copies and no collections in it.</summary>
    private bool IsCopyOrRow(Value item) =>
        !IsEntries(item) && ObjectsIn(item).ConvertAll(S.Object) is var parts && parts.Exists(part => part is CopyObject) && !parts.Exists(part => part is ContainerObject);

    /// <summary>Each element in front of the slice and behind it is known by its place, and no other: what else there is, is the slice.</summary>
    private bool IsKnownAround(ContainerObject container, Value from, Value? to)
    {
        if (from is not ConstantValue { Content: long before } || to is not TermValue { Kind: TermKind.Subtract } end || end[1] is not ConstantValue { Content: long behind } || !IsSizeOf(end[0], new ReferenceValue(container.Id)))
            return false;
        return container.Keyed.Length == before + behind &&
            container.Keyed.Count(k => k.Key is ConstantValue { Content: long index } && index >= 0 && index < before) == before &&
            container.Keyed.Count(k => k.Key is TermValue { Kind: TermKind.Subtract } key && key[0].Equals(end[0]) && key[1] is ConstantValue { Content: long distance } && distance > 0 && distance <= behind) == behind;
    }

    private bool IsLastPosition(Value position, ContainerObject container) =>
        position is TermValue { Kind: TermKind.Subtract } last && last[1].Equals(Value.One) && IsSizeOf(last[0], new ReferenceValue(container.Id));

    /// <summary>The first or last element, where the collection was cut beside it.</summary>
    private Value? AtEnd(ContainerObject container, Value key)
    {
        if (container.Segments.Length < 2 || !AreValid(container))
            return null;
        Segment? segment = key.Equals(Value.Zero) && Value.One.Equals(container.Segments[0].End) ? container.Segments[0]
            : IsLastPosition(key, container) && key.Equals(container.Segments[container.Segments.Length - 2].End) ? container.Segments[container.Segments.Length - 1]
            : null;
        return segment?.Items.Items is [var only] && IsSingle(only) ? only : null;
    }

    /// <summary>What stands a known number of steps before the first cut, <c>pages[^2]</c>, is one of those before it; null unless nothing is left to do for any of them.</summary>
    private Value? DoneBefore(ContainerObject container, Value key) =>
        container.Segments is [{ End: { } cut, Items: [var before] }, ..] && key is not ConstantValue && StepsBetween(key, cut) > 0 && S.Object<CopyObject>(before) is { IsBorrowed: false, IsDischarged: true, HasReport: true } ? before : null;

    /// <summary>What stands at the last position is one element: one of those that may stand there.</summary>
    private Segment OnlyOne(Segment segment)
    {
        if (_choices.From(() => segment.Items.Items) is not { } last)
            return segment;
        foreach (var id in segment.Items.Where(item => !item.Equals(last)).SelectMany(ObjectsIn).Except(ObjectsIn(last)).ToArray())
            Recency.Remove(S, id);

        foreach (var id in ObjectsIn(last))
            S.Put(S.Object(id)! with { IsMany = false });
        return segment with { Items = ImmutableArray.Create(last) };
    }

    /// <summary>Where among a few a position is: each is followed, and stays what it is assumed to be.</summary>
    private Value SettledPosition(Value position, int count)
    {
        if (count > MaximumGroups || position is ConstantValue)
            return position;
        for (var i = 0L; i < count; i++)
        {
            if (Choose(Equality(new ConstantValue(i), position)))
                return new ConstantValue(i);
        }

        return new ConstantValue((long)count);
    }

    /// <summary>A half whose other half is gone is all there is: a queue that is cut off page by page.</summary>
    private ContainerObject Rejoin(ContainerObject container)
    {
        S.Put(container);
        foreach (var id in container.Items.SelectMany(ObjectsIn).Distinct().ToArray())
        {
            if (Ids.BeforeHalving(id) is var whole && whole != id && S.Object(whole) is null)
                Recency.Rename(S, id, whole);
        }

        return (ContainerObject)S.Object(container.Id)!;
    }

    /// <summary>Elements that were looked at under some index, and are like the others, are among them again.</summary>
    private ContainerObject Forget(ContainerObject container)
    {
        S.Put(container.Anonymize(k => k.Key is not ConstantValue));
        JoinMeasured(container.Id);
        while (S.Object(container.Id) is ContainerObject now)
        {
            var looked = now.Items.FirstOrDefault(i => IsSingle(i) && !IsMentioned(ObjectsIn(i)) && Alike(now, i) is not null);
            if (looked is null)
                return now;
            Spend();
            // Rows differ in their other columns still, once their copies are one.
            if (Unify(Alike(now, looked)!, looked) is TermValue && S.Object(container.Id) is ContainerObject joined && joined.Items.Equals(now.Items))
                S.Put(joined with { Items = joined.Items.Where(item => !item.Equals(looked)).ToImmutableArray() });
        }

        return container;

        Value? Alike(ContainerObject all, Value item) => all.Items.FirstOrDefault(i => !i.Equals(item) && AreAlike(i, item) && OthersWith(Value.Null, i).SequenceEqual(OthersWith(Value.Null, item)));
    }

    /// <summary>Some elements are known one by one, the others are in the summaries.</summary>
    private Value? CutAfterKeys(ContainerObject container, Value from, Value? to, IOperation at)
    {
        if (container.IsExact || from is not ConstantValue { Content: long start } || to is not (null or ConstantValue { Content: long }) ||
            !container.Keyed.All(k => k.Key is ConstantValue { Content: long }))
        {
            return null;
        }

        var end = to is ConstantValue { Content: long last } ? last : long.MaxValue;
        var inside = container.Keyed.Where(k => k.Key is ConstantValue { Content: long key } && key >= start && key < end).Select(k => k.Item).ToArray();
        var items = container.Items.Items;
        if (container.Keyed.Count(k => k.Key is ConstantValue { Content: long key } && key < start) < start)
        {
            if (Halve(new Segment(null, items), from, container.Id) is not { } upper)
                return null;
            Hold(upper);
            items = upper;
        }

        if (to is not null)
        {
            if (inside.Length == end - start)
                items = ImmutableArray<Value>.Empty;
            else if (Halve(new Segment(null, items), to, container.Id) is { } beyond)
                Hold(beyond);
            else
                return null;
        }

        return MakeContainer(at.Syntax, items.Concat(inside), isExact: false, part: "slice");

        void Hold(ImmutableArray<Value> halves)
        {
            if (S.Object(container.Id) is ContainerObject now)
                S.Put(now with { Items = now.Items.Concat(halves).Distinct().ToImmutableArray() });
        }
    }

    /// <summary>The items are those that were cut, and no item stands in two segments.</summary>
    private static bool AreValid(ContainerObject container)
    {
        var items = container.Segments.SelectMany(g => g.Items).ToArray();
        return items.Distinct().Count() == items.Length && items.Length == container.Items.Length && items.All(container.Items.Contains);
    }

    /// <summary>The index of the segment that ends at the position; where none does, one is cut there.</summary>
    private int BoundaryAt(List<Segment> segments, Value position, int first, int container)
    {
        var known = segments.FindIndex(g => position.Equals(g.End));
        if (known >= 0)
            return known >= first - 1 ? known : -1;
        if (first >= segments.Count)
            return -1;
        var at = first;
        if (segments.Count - first > 1)
        {
            // Among several only numbers tell where it lies, or how far it is from the boundaries: `k` and `k + 1`.
            if (!segments.Skip(first).All(g => g.End is null || StepsBetween(position, g.End) is not null))
                return -1;
            at = segments.FindIndex(first, g => g.End is null || StepsBetween(position, g.End) > 0);
        }

        if (Part(segments[at].Items, position, container) is not var (before, after))
            return -1;
        segments.Insert(at + 1, new Segment(segments[at].End, after));
        segments[at] = new Segment(position, before);
        return at;
    }

    /// <summary>How far one position is above the other; null where that is not known.</summary>
    private static long? StepsBetween(Value position, Value end)
    {
        if (position is ConstantValue { Content: long low } && end is ConstantValue { Content: long high })
            return high - low;
        var (from, to) = (Value.StepsFrom(position), Value.StepsFrom(end));
        return from.Origin.Equals(to.Origin) ? to.Distance - from.Distance : null;
    }

    /// <summary>A variable leads straight to one of the objects, or a member of any but themselves.</summary>
    private bool IsMentioned(IReadOnlyCollection<int> ids) =>
        S.Variables.Any(v => !(v.Key.Owner is ReferenceValue owner && ids.Contains(owner.Id)) && ids.Any(id => Recency.Mentions(v.Value, id)));
}
