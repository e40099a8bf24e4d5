using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Collections that are cut in two, by a position or a condition: each half has summaries of its own. Of what an earlier condition has told already, a later one cuts only those that it may be
/// true of or not: below, above and at a limit are all there are. Of sizes, <c>sizes.Take(3).Sum()</c> and <c>sizes.Skip(3).Sum()</c>, what each half counts
/// are copies of its own, as if the copies themselves had been in the collection.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The elements of which the predicate holds, as a collection of their own; null where they cannot be told apart.</summary>
    /// <param name="closure">What asks an element; null where the predicate is on its place as well.</param>
    private Value? HalfOf(ContainerObject container, Value predicate, IOperation at, string name, Value? closure = null)
    {
        // What a loop stands at is neither of those done nor of those to come.
        if (S.Objects.Values.Any(around => around is IterationObject { Current: { } current } iteration && RunsOver(iteration, new ReferenceValue(container.Id)) && predicate.Contains(part => part.Equals(current))))
            return null;
        if (container.Halves.Length == 0)
            container = Forget(container);
        var opposite = Not(predicate);
        var halves = container.Halves.Where(h => h.Items.All(container.Items.Contains)).ToArray();
        var items = halves.FirstOrDefault(h => predicate.Equals(h.End)) is { End: not null } same ? same.Items.Items
            : halves.FirstOrDefault(h => opposite.Equals(h.End)) is { End: not null } other ? container.Items.Except(other.Items).ToImmutableArray()
            : halves.Length == 0 || closure is not null ? CutBy(container, halves, predicate, closure, at)
            : default;
        return items.IsDefault || S.Object(container.Id) is not ContainerObject ? null : MakeContainer(at.Syntax, items, isExact: false, part: name);
    }

    /// <summary>Those of a collection that the condition surely holds for; null where it is not known of each of them.</summary>
    private Value? ToldToPass(Value source, Value predicate, IOperation at) =>
        Sorted(source, item => Told(predicate, item, at)) is { } passing ? MakeContainer(at.Syntax, passing, isExact: passing.Length == 0, "passing") : null;

    /// <summary>What the predicate is true of: those of which it is known, and a part of the others that stands for those that may be.</summary>
    private ImmutableArray<Value> CutBy(ContainerObject container, Segment[] halves, Value predicate, Value? closure, IOperation at)
    {
        var told = container.Items.ToDictionary(item => item, IsTold);
        var open = container.Items.Where(item => told[item] is null).ToImmutableArray();
        if (Part(open, predicate, container.Id) is not var (_, cut) || S.Object(container.Id) is not ContainerObject now)
            return default;
        var parted = open.Where(item => Rows.IsNumber(item) || !IsSingle(item)).Zip(cut.Except(open), (One, Its) => (One, Its)).ToArray();
        TellOfEach(parted.Where(both => both is { One: ReferenceValue, Its: ReferenceValue }).ToDictionary(both => ((ReferenceValue)both.One).Id, both => ((ReferenceValue)both.Its).Id));
        TellOfAll(open.Except(cut), predicate, AnyElement, outcome: false);
        TellOfAll(cut, predicate, AnyElement, outcome: true);
        var items = container.Items.Where(item => told[item] == true).Concat(cut).ToImmutableArray();
        var earlier = halves.Select(half => half with { Items = half.Items.Concat(parted.Where(both => half.Items.Contains(both.One)).Select(both => both.Its)).ToImmutableArray() });
        S.Put(now with { Items = now.Items.Concat(cut).Distinct().ToImmutableArray(), Halves = earlier.Append(new Segment(predicate, items)).ToImmutableArray() });
        return items;

        bool? IsTold(Value item) => Assumptions.Decide(S, predicate.Rewrite(part => part.Equals(AnyElement) ? item : null)) ?? (closure is null ? null : Told(closure, item, at));
    }

    private UnknownValue AnyElement => new(Ids.Of(null, "any element", "filter"));

    /// <summary>The condition on any element; null where more than the element decides, or the answer may differ from time to time.</summary>
    /// <param name="through">What the elements are made of the collection's.</param>
    private Value? PredicateOf(Value closure, IOperation at, TermValue? through = null)
    {
        var element = AnyElement;
        var isOfPairs = closure is TermValue { Data: IMethodSymbol { Parameters: [{ Type: INamedTypeSymbol { MetadataName: "KeyValuePair`2" } }, ..] } };
        var passed = isOfPairs ? new TermValue(TermKind.Tuple, s_pair, new TermValue(TermKind.KeyOf, null, element), element) : (Value)element;
        var results = Explore(S, () => InvokeClosure(closure, new[] { through is null ? passed : ProjectThrough(through, passed) }, at) ?? Unknown(at));
        return results is [var (_, value)] && value is TermValue term && term.Contains(part => part.Equals(element)) ? term : null;
    }

    /// <summary>The items on the one side and on the other. Elements that are surely there stand on either.</summary>
    private (ImmutableArray<Value> Before, ImmutableArray<Value> After)? Part(EquatableArray<Value> items, Value position, int container)
    {
        var ones = items.Where(item => IsSingle(item) && !Rows.IsNumber(item) && !IsMentioned(ObjectsIn(item))).ToArray();
        if (ones.Length > MaximumGroups)
            return null;
        var beyond = ones.Where(_ => _choices.Either()).ToArray();
        return Halve(new Segment(null, items.Except(ones).ToImmutableArray()), position, container) is { } after
            ? (items.Except(beyond).ToImmutableArray(), after.AddRange(beyond))
            : null;
    }

    /// <summary>The summaries of a segment's second half; the first keeps those that are.</summary>
    private ImmutableArray<Value>? Halve(Segment segment, Value position, int container)
    {
        var measured = segment.Items.Where(Rows.IsNumber).ToArray();
        if (measured.Length > 0 && !measured.All(CountsAllOfMany))
            return null;
        var ids = segment.Items.SelectMany(ObjectsIn).Concat(measured.SelectMany(CountedIn)).Distinct().ToArray();
        if (ids.Any(id => S.Object(id) is not { IsMany: true }) || IsMentioned(ids))
            return null;
        var map = new Dictionary<int, int>();
        foreach (var id in ids)
        {
            if (Ids.After(container, id, position) is not { } after)
                return null;
            map[id] = after;
        }

        var renamed = Duplicate(map, _ => true);
        HoldElsewhere(map, renamed, container);
        if (measured.Length > 0)
            CountBothHalves(map, container);
        return segment.Items.Select(item => item.Rewrite(part => part is AmountValue number ? number.Map(term => term with { Copy = map[term.Copy] }) : renamed(part))).ToImmutableArray();
    }

    /// <summary>Another collection with the same elements holds those of both halves.</summary>
    private void HoldElsewhere(Dictionary<int, int> halves, Func<Value, Value?> renamed, int container)
    {
        foreach (var other in S.Objects.Values.OfType<ContainerObject>().Where(c => c.Id != container && !halves.ContainsKey(c.Id) && c.Items.Any(IsHalved)).ToArray())
            S.Put(other with { Items = other.Items.Concat(other.Items.Where(IsHalved).Select(item => item.Rewrite(renamed))).Distinct().ToImmutableArray() });

        bool IsHalved(Value item) => item.Contains(part => part is ReferenceValue reference && halves.ContainsKey(reference.Id));
    }

    /// <summary>One sum of the whole sizes of copies that are many, each of them counted once.</summary>
    private bool CountsAllOfMany(Value item) =>
        item is AmountValue { Faults: AmountFaults.None } number && number.Terms.All(term => term is { IsPart: false, Factor: 1 } && S.Object(term.Copy) is CopyObject { IsMany: true });

    /// <summary>Any other number that counted them all counts both halves.</summary>
    private void CountBothHalves(Dictionary<int, int> halves, int container)
    {
        var own = S.Object(container);
        S.Rewrite(value => value is AmountValue number && number.Terms.Any(term => halves.ContainsKey(term.Copy))
            ? AmountValue.Normalize(number.Terms.Concat(number.Terms.Where(term => halves.ContainsKey(term.Copy)).Select(term => term with { Copy = halves[term.Copy] })), number.Faults)
            : null);
        if (own is not null)
            S.Put(own);
    }

    /// <summary>Sizes that a filter found to be zero, <c>sizes.Where(size => size > 0)</c>: there are no bytes.</summary>
    private void WaiveMeasured(IEnumerable<Value> sizes)
    {
        foreach (var term in sizes.OfType<AmountValue>().Where(size => size.TellsEmpty).SelectMany(size => size.Terms).Where(term => !term.IsPart))
            Assumptions.Waive(S, term.Copy, term.Portion);
    }

    /// <summary>The latest whose size was put into the collection is one of those before it, where nothing else tells it from them.</summary>
    private void JoinMeasured(int container)
    {
        if (S.Object(container) is not ContainerObject sizes || !sizes.Items.Any(Rows.IsNumber))
            return;
        var counted = sizes.Items.SelectMany(CountedIn).Distinct().ToArray();
        foreach (var latest in counted.Where(id => S.Object(id) is CopyObject { IsMany: false } && !IsMentioned(new[] { id })))
        {
            if (counted.FirstOrDefault(id => S.Object(id) is CopyObject { IsMany: true } && AreAlike(new ReferenceValue(id), new ReferenceValue(latest))) is not 0 and var elders)
                Recency.Fold(S, latest, elders);
        }
    }

    /// <summary>Methods of a list that has a number for each copy; null of any other.</summary>
    private Value? KnownOfSizes(IInvocationOperation call, IMethodSymbol method, TermValue sizes, Passed[] arguments, Value[] values) => method.Name switch
    {
        "GetRange" or "Slice" when values.Length > 0 => SliceOf(sizes, values, 0, call),
        "FindAll" when values is [var condition] => Filtered(sizes, condition, call),
        "RemoveAll" when values is [var condition] && Filtered(sizes, condition, call) is TermValue removed && removed[0] is ReferenceValue copies =>
            RemoveSizes(OwnCopies(sizes, call), copies, call),
        "RemoveAt" or "RemoveRange" or "Clear" when OwnCopies(sizes, call) is var own =>
            KnownCollectionCall(call, method, own, S.Object<ContainerObject>(own)!, arguments, values),
        _ => null,
    };

    private Value RemoveSizes(Value copies, ReferenceValue removed, IOperation at)
    {
        RemoveSlice(copies, removed, at);
        return Unknown(at);
    }

    /// <summary>The copies of a list of sizes that is about to change, in a collection that nothing else leads to.</summary>
    private Value OwnCopies(TermValue sizes, IOperation at)
    {
        if (!S.Variables.Values.Contains(sizes[0]))
            return sizes[0];
        var own = new ReferenceValue(Fresh(Ids.Of(Frame, at.Syntax, "measured")));
        S.Put(S.Object<ContainerObject>(sizes[0])! with { Id = own.Id, Owner = null });
        S.Rewrite(value => value.Equals(sizes) ? Over(sizes, own) : null);
        return own;
    }

    /// <summary>A number for each copy in a collection, <c>batches.Select(batch => batch.TotalBytes)</c>: what is done to some of the numbers is done to as many copies.</summary>
    private bool IsOneToOne(Value source) =>
        source is TermValue { Kind: TermKind.Projection, Data: null or Written } projection && projection[0] is ReferenceValue && S.Object<ContainerObject>(projection[0]) is { Acquires: null };
}
