using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>What follows where a copy or collection is found to be empty, or to hold just so many.</summary>
internal static partial class Assumptions
{
    /// <summary>An empty copy or collection has no bytes.</summary>
    public static void BecomeEmpty(State state, Value value)
    {
        if (state.Object<CopyObject>(value) is { } copy)
        {
            Waive(state, copy.Id, MemoryPortion.All);

            // No pool misses an array without elements: `if (buffer.Length > 0) pool.Return(buffer);`.
            if (copy.Site.Type is IArrayTypeSymbol && state.Object(copy.Id) is CopyObject array)
                state.Put(array with { Release = array.Release & ~(ReleaseStates.Open | ReleaseStates.Owned) });
        }
        else if (state.Object<ContainerObject>(value) is { } container)
        {
            WaiveAll(state, container.Present.ToArray(), new HashSet<int>());
            var isAll = container.Beyond.Length == 0;
            state.Put(container with
            {
                Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, IsExact = isAll, IsEmpty = isAll ? true : null,
            });
        }
    }

    /// <summary>The collection holds the items with known keys and nothing else.</summary>
    public static void BecomeExact(State state, ContainerObject container)
    {
        WaiveAll(state, container.Items.Items.Where(i => container.Keyed.All(k => !k.Item.Equals(i))).ToArray(), new HashSet<int>());
        state.Put(container with
        {
            Items = container.Keyed.OrderBy(k => ((ConstantValue)k.Key).Content).Select(k => k.Item).ToImmutableArray(),
            Keyed = EquatableArray<KeyedItem>.Empty, IsExact = true, IsEmpty = container.Keyed.Length == 0,
        });
    }

    /// <summary>The collection holds one element and no other.</summary>
    public static void BecomeSingle(State state, Value value)
    {
        if (state.Object<ContainerObject>(value) is not { IsExact: false, IsMany: false, Acquires: null, Beyond.Length: 0 } container)
            return;
        // One that is surely there is the only one.
        var items = container.Present.ToArray();
        var there = items.Length == 1 ? items : items.Where(item => !item.Contains(IsOfMany)).ToArray();
        // A loop that puts in one size a round has made one round.
        if (there.Length > 1 && there.All(item => item is AmountValue) && there.SelectMany(CopiesOf).Select(copy => copy.Site).Distinct().Count() == 1)
        {
            BecomeSizeOfOne([.. there.Skip(1).SelectMany(CopiesOf)], isOneThere: true);
            there = [there[0]];
        }

        if (there is not [not TermValue { Kind: TermKind.Entries } and var only])
            return;
        WaiveAll(state, items.Where(item => !item.Equals(only)).ToArray(), new HashSet<int>());
        only.Visit(part =>
        {
            if (part is ReferenceValue reference && state.Object(reference.Id) is { IsMany: true } one)
                state.Put(one with { IsMany = false });
            else if (part is AmountValue)
                BecomeSizeOfOne([.. CopiesOf(part).Where(copy => copy.IsMany)], isOneThere: CopiesOf(part).Any(copy => !copy.IsMany));
        });
        state.Put(container with { Items = ImmutableArray.Create(only), Keyed = EquatableArray<KeyedItem>.Empty, IsExact = true, IsEmpty = false });

        IEnumerable<CopyObject> CopiesOf(Value size) => ((AmountValue)size).Terms.Select(term => state.Object(term.Copy)).OfType<CopyObject>();

        // The size of one copy and of those that were made before it is that of the one; of many, that of one of them.
        void BecomeSizeOfOne(CopyObject[] copies, bool isOneThere)
        {
            foreach (var copy in copies)
                state.Put(isOneThere ? copy.StandingForNone() : copy with { IsMany = false });
        }

        bool IsOfMany(Value part) => part is ReferenceValue reference
            ? state.Object(reference.Id) is { IsMany: true }
            : part is AmountValue { Terms.Length: > 0 } sizes && sizes.Terms.All(size => state.Object(size.Copy) is CopyObject { IsMany: true });
    }

    /// <summary>What a collection would hold, at any depth, is not there, nor is what it would hold the sizes of.</summary>
    private static void WaiveAll(State state, IEnumerable<Value> items, HashSet<int> seen)
    {
        // Entries that were taken out of the collection before are in their copy still.
        foreach (var item in items.Where(item => item is not TermValue { Kind: TermKind.Entries, Arguments: [_, var view] } || !Evaluator.IsPartial(view)))
        {
            item.Visit(part =>
            {
                if (state.Object<CopyObject>(part) is { IsMany: true } none)
                    state.Put(none.StandingForNone());
                else if (part is AmountValue sizes)
                {
                    foreach (var measured in sizes.Terms.Where(term => !term.IsPart).Select(term => state.Object(term.Copy)).OfType<CopyObject>().Where(copy => copy.IsMany).Distinct().ToArray())
                        state.Put(measured.StandingForNone());
                }
                else if (state.Object<CopyObject>(part) is { } held)
                {
                    Waive(state, held.Id, MemoryPortion.All);
                    state.Put(((CopyObject)state.Object(held.Id)!) with { Release = held.Release & ~(ReleaseStates.Open | ReleaseStates.Owned) });
                }
                else if (state.Object<InstanceObject>(part) is { } instance && seen.Add(instance.Id))
                {
                    WaiveAll(state, state.MembersOf(instance.Id).Select(m => m.Value).ToArray(), seen);
                }
                else if (state.Object<ContainerObject>(part) is { } inner && seen.Add(inner.Id))
                    WaiveAll(state, inner.AllItems.ToArray(), seen);
            });
        }
    }

    /// <summary>Nothing of the portion is owed: there are no such bytes. A number that was reported of them was zero, and needs no giving back.</summary>
    public static void Waive(State state, int id, MemoryPortion portion)
    {
        if (state.Object(id) is not CopyObject copy)
            return;
        state.Put(copy.With(portion, s => s & ~(PortionStates.Pending | PortionStates.Owned | (copy is { IsMany: false, Version: 0, Site.HasReleaseHalf: true } ? PortionStates.ReportedAsNumber : 0))));
    }
}
