using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Queries that put elements beside something else: an index, the elements of another sequence, others with the same key.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Each element with its index.</summary>
    private Value? Indexed(IInvocationOperation call, Value source)
    {
        var all = Enumerate(source, call);
        if (IsOfEntries(all))
            return new TermValue(TermKind.Projection, EntryShape.Indexed, all, Value.Null);
        return S.Object<ContainerObject>(Underlying(all)) is { } container
            ? MakeContainer(call.Syntax, Shown(container, all, call).Select((item, i) => Pair(NoCopy(call, i), item)).ToArray(), container.IsExact && !IsPartial(all), "indexed")
            : null;
    }

    /// <summary>Elements of two sequences side by side, taken to be as long as each other.</summary>
    private Value? Zipped(IInvocationOperation call, Value[] values)
    {
        var mark = _held;
        var sides = InOrder(values.Take(2).Select(side => (Func<Value>)(() => IsOfCopies(side) ? Enumerate(side, call) : side)).ToArray());
        Drop(mark);
        var containers = sides.Select(side => IsPartial(side) || IsOfKeys(side) ? null : S.Object<ContainerObject>(Underlying(side))).ToArray();
        if (containers is not [var first, var second] || (first ?? second) is not { } either)
            return null;
        var isExact = either.IsExact;
        Value[] pairs;
        if (first is null || second is null)
        {
            if (IsOfCopies(sides[first is null ? 0 : 1]))
                return null;
            pairs = either.AllItems.Select((item, i) => first is null ? Pair(NoCopy(call, i), item) : Pair(item, NoCopy(call, i))).ToArray();
        }
        else
        {
            if ((first.HoldsOnlyData || second.HoldsOnlyData) && !(first.IsExact && second.IsExact) && values.Length == 2)
                return BesideData(call, sides, first, second);
            var (left, right) = (first.AllItems.ToArray(), second.AllItems.ToArray());
            isExact &= second.IsExact;
            if (left.Length != right.Length || (!isExact && left.Length > 1))
                return null;
            pairs = left.Zip(right, Pair).ToArray();
        }

        if (values.Length > 2 && IsClosure(values[2]))
            pairs = pairs.Select(pair => ForEveryOne(pair, one => InvokeClosure(values[2], ((TermValue)one).Arguments.ToArray(), call) ?? one)).ToArray();
        return MakeContainer(call.Syntax, pairs, isExact, "zipped");

        bool IsOfCopies(Value side) => HasElements(side) && !IsOfKeys(side);
    }

    /// <summary>Copies beside names or numbers from another list: all of them where the lists are as long as each other.</summary>
    private Value? BesideData(IInvocationOperation call, Value[] sides, ContainerObject first, ContainerObject second)
    {
        if (first.HoldsOnlyData == second.HoldsOnlyData)
            return null;
        var pairs = first.HoldsOnlyData ? second.AllItems.Select((item, i) => Pair(NoCopy(call, i), item)) : first.AllItems.Select((item, i) => Pair(item, NoCopy(call, i)));
        var zipped = MakeContainer(call.Syntax, pairs.ToArray(), isExact: false, "zipped");
        return AreAsLong(Underlying(sides[0]), Underlying(sides[1])) ? zipped : new TermValue(TermKind.Slice, SliceKind.Part, zipped);
    }

    /// <summary>The same elements in groups, none of them empty. Of a copy's entries a group is part of the copy, as one entry is.</summary>
    private Value? Grouped(IInvocationOperation call, Value source, Value? selector = null)
    {
        var all = Enumerate(source, call);
        if ((IsOfEntries(all) || S.Object<CopyObject>(Underlying(all)) is { IsBorrowed: false }) && all is not TermValue { Kind: TermKind.Projection })
        {
            var ofEntries = new TermValue(TermKind.Slice, SliceKind.Whole, all);
            return selector is null ? ofEntries : new TermValue(TermKind.Projection, null, ofEntries, selector);
        }

        if (selector is null && EntriesIn(all) is not null)
            return new TermValue(TermKind.Projection, EntryShape.Group, IsPartial(all) ? new TermValue(TermKind.Slice, SliceKind.Part, Underlying(all)) : Underlying(all), Over(all, AnyElement));
        if (S.Object<ContainerObject>(Underlying(all)) is not { } container || all is TermValue { Kind: TermKind.Projection })
            return null;
        var groups = GroupsOf(container, call.Syntax, group => selector is null ? group : new TermValue(TermKind.Projection, null, group, selector));
        return IsPartial(all) ? new TermValue(TermKind.Slice, SliceKind.Part, groups) : groups;
    }

    /// <summary>What a delegate makes of each key with its group.</summary>
    private Value? GroupResults(IInvocationOperation call, Value source, Value result)
    {
        if (IsOfEntries(source))
            return new TermValue(TermKind.Projection, EntryShape.Result, source, result);
        if (Grouped(call, source) is not { } groups || S.Object<ContainerObject>(Underlying(groups)) is not { } container)
            return null;
        var made = new List<Value>();
        foreach (var group in container.AllItems.ToArray())
            made.Add(ForEveryOne(group, one => InvokeClosure(result, new[] { Unknown(call, "key"), one }, call) ?? one));
        var results = MakeContainer(call.Syntax, made, isExact: false, part: "results");
        return IsPartial(groups) ? new TermValue(TermKind.Slice, SliceKind.Part, results) : results;
    }

    private static Value Pair(Value first, Value second) => new TermValue(TermKind.Tuple, new[] { "Item1", "Item2" }, first, second);

    private UnknownValue NoCopy(IOperation at, int index) => new(Ids.Of(Frame, at.Syntax, "index", index.ToString(System.Globalization.CultureInfo.InvariantCulture)));
}
