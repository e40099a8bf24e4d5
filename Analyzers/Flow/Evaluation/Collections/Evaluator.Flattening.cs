using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The elements of the sequences that elements lead to: <c>SelectMany</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What an unknown sequence's elements lead to: made as it is asked for, where they lead to lazy sequences.</summary>
    private Value? FlattenOnDemand(IInvocationOperation call, Value source, Value selector)
    {
        var results = Explore(S, () => InvokeClosure(selector, new[] { UnknownElement(source, call) }, call) ?? Unknown(call));
        if (results.Count > 0 && results.All(r => r.State.Object<ContainerObject>(r.Value) is { Acquires: not null }))
            return new TermValue(TermKind.Projection, Flattened, source, selector);
        if (InvokeClosure(selector, new[] { UnknownElement(source, call) }, call) is not { } inner)
            return null;
        var entries = EntriesIn(inner = Enumerate(inner, call));
        if ((entries is null ? S.Object<ContainerObject>(Underlying(inner))?.AllItems.ToArray() : new[] { entries }) is not { } items)
            return null;
        foreach (var item in items)
            BecomeMany(item);
        var flat = MakeContainer(call.Syntax, items, isExact: false, "flattened");
        return entries is null && IsPartial(inner) ? new TermValue(TermKind.Slice, SliceKind.Part, flat) : flat;
    }

    private Value? Flatten(IInvocationOperation call, Value source, Value selector)
    {
        var all = Enumerate(source, call);
        Hold(all);
        if (EntriesIn(all) is not null)
            return FlattenEntries(call, all, selector);
        if (S.Object<ContainerObject>(Underlying(all)) is not { } container)
            return null;
        var items = new List<Value>();
        var isExact = container.IsExact && !IsPartial(all);
        var isPart = IsPartial(all);
        var known = S.Copies.Select(copy => copy.Id).ToArray();
        var outer = container.AllItems.ToArray();
        // Each result waits within reach: the next one may come from the same place.
        foreach (var (item, inner) in outer.Zip(InOrder([.. outer.Select(item => (Func<Value>)(() => Flat(item)))]), (item, inner) => (item, inner)))
        {
            if (EntriesIn(inner) is { } entries)
            {
                items.Add(entries);
                isExact = false;
                continue;
            }

            // Beside entries may stand one that is no copy's.
            if (HasEntries(Underlying(all)) && CopiesIn(item).Count == 0)
                continue;
            if (S.Object<ContainerObject>(Underlying(inner)) is not { } held || held.AllItems.Any(result => IsOfSeveral(result, known)))
                return null;
            items.AddRange(held.AllItems);
            isExact &= held.IsExact && !IsPartial(inner);
            isPart |= IsPartial(inner);
        }

        var ofEach = SelectorOfEach(items, call);
        var flat = MakeContainer(call.Syntax, items, isExact && items.Count <= MaximumExactItems, "flattened");
        Value results = ofEach is null ? flat : new TermValue(TermKind.Projection, null, flat, ofEach);
        return isPart ? new TermValue(TermKind.Slice, SliceKind.Part, results) : results;

        Value Flat(Value item) => item is TermValue { Kind: TermKind.Entries } group
            ? FlattenEntries(call, Over(all, ViewOf(group)), selector) ?? item
            : Enumerate(isPart ? InnerOf(item) : ForEveryOne(item, InnerOf), call);

        Value InnerOf(Value item) => InvokeClosure(selector, new[] { ProjectThrough(all, item) }, call) ?? item;
    }
}
