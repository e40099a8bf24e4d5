using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Lists of entries that lose some, or are given them back: <c>entries.RemoveAt(0)</c>, <c>entries[0] = default</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The list that was made of entries, as a collection that holds them.</summary>
    private Value Changeable(Value list, IOperation at)
    {
        if (list is not TermValue || !IsOfEntries(list))
            return list;
        var changeable = MakeContainer(at.Syntax, EntriesIn(list) is { } entries ? [entries] : Seen(S.Object<ContainerObject>(Underlying(list))!, list), isExact: false, "entries");

        // What it holds may be the very view that the list was: there that stays, or the collection would hold itself.
        var made = S.Object(changeable.Id)!;
        S.Rewrite(value => value.Equals(list) ? changeable : null);
        S.Put(made);
        return changeable;
    }

    /// <summary><c>entries[0] = default</c>: one is in the list no more. An entry that is put there changes places with another, as in a sort, or is there twice.</summary>
    private bool ReplacesEntry(Value list, Value value, IOperation at)
    {
        if (HasKeys(at))
            return false;
        var isEntry = S.Object<CopyObject>(value) is { Whole: not 0 };
        if (AsEntries(list) is not TermValue { Data: SliceKind.Whole or null or Written } entries || EntriesIn(entries) is null || IsPartial(entries) || (IsProjected(entries) && IsNumeric((at as IAssignmentOperation)?.Target.Type)))
            return S.Object<ContainerObject>(list) is { } several && HasEntries(list) && (isEntry || several.AllItems.Contains(value));
        if (isEntry && !IsOnlyWrite(at))
            return true;
        var changed = Changeable(list, at);
        LeaveSome(changed, null, at);
        if (isEntry)
            AddItem(changed, Echo(S.Object<CopyObject>(value)!, at, repeatOf: 0), at);
        return true;
    }

    /// <summary>One slot is copied into another, and no other is written, here or in a later round: what stood in this one gets no other place.</summary>
    private bool IsOnlyWrite(IOperation write) =>
        write is ISimpleAssignmentOperation { Value.Syntax: ElementAccessExpressionSyntax } && !ComesRound(write) &&
        Frame.Graph.OriginalOperation.Syntax.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Count(Writes.IsTarget) == 1;

    /// <summary>Marks a view of all entries but one.</summary>
    private static readonly ConstantValue s_allButOne = new("all but one");

    /// <summary>One of all entries is removed: of the first and the last the list has the range beside it. In a loop that would be a shorter one each round.</summary>
    private bool RemovesOne(Value list, Value index, IOperation at)
    {
        if (!IsOfEntries(list) || ComesRound(at))
            return false;
        var entries = AsEntries(list);
        var isLast = Value.OneAbove(index) is { } size && IsSizeOf(size, entries);
        if (S.Object<ContainerObject>(Changeable(list, at)) is not { } container)
            return false;
        var known = entries is TermValue ? container.Present.First() : KnownAt(container, index);
        if (known is not null && !IsEntries(known))
        {
            RemoveItem(container, known.Equals, at);
            return true;
        }

        LeaveViews(container, container.AllItems.Distinct(), some => known is null || known.Equals(some) ? EntriesIn(Rest(ViewOf(some))) : null);
        return true;

        Value Rest(Value all) =>
            entries is TermValue && IsWhole(all) && (isLast || index.Equals(Value.Zero)) ? isLast ? SliceOf(all, Value.Zero, index, at) : SliceOf(all, Value.One, null, at)
            : IsPartial(all) ? SomeOf(all)
            : new TermValue(TermKind.Slice, SliceKind.Part, all, s_allButOne);
    }

    /// <summary>The entries up to a position are removed, or those from one on: the list has the others.</summary>
    private bool RemovesEnd(Value list, Value[] range, IOperation at)
    {
        if (AsEntries(list) is not TermValue all || !IsWhole(all) || EntriesIn(all) is null || ComesRound(at) || RangeOf(SliceOf(all, range, 0, at)) is not { } removed ||
            SliceRange.Whole.Without(removed)?.ToArray() is not [var left] || S.Object<ContainerObject>(Changeable(list, at)) is not { } container)
        {
            return false;
        }

        LeaveViews(container, container.AllItems, _ => EntriesIn(SliceOf(all, left.From, left.To, at)));
        return true;
    }

    /// <summary>An entry goes to a collection that has all the others of its copy: that has all again.</summary>
    private bool JoinsEntries(ContainerObject container, Value added)
    {
        if (S.Object<CopyObject>(added) is not { Whole: not 0 } entry || container.Items.OfType<TermValue>().FirstOrDefault(LacksIt) is not { } others)
            return false;
        S.Put(Changed(container) with { Items = container.Items.Items.Replace(others, EntriesIn(((TermValue)ViewOf(others))[0])!), IsEmpty = false });
        return true;

        bool LacksIt(TermValue item) => IsEntries(item) && item[0].Equals(new ReferenceValue(entry.Whole)) && ViewOf(item) is TermValue { Kind: TermKind.Slice } view &&
            (view.Arguments.Contains(s_allButOne) || (view.Data is SliceKind.Range && RangeOf(view) is { } rest && Completes(rest)));

        // Of one whose place is not known that is believed.
        bool Completes(SliceRange rest) => entry.Range is { } place ? place.IsWhole || SliceRange.Coalesce([place, rest]) is [{ IsWhole: true }] : rest == new SliceRange(Value.One, null);
    }

    /// <summary>Shares of a copy's entries that meet again in one collection, <c>early.AddRange(late)</c>, are all of them.</summary>
    private Value[] WithSharesJoined(Value[] items)
    {
        foreach (var shares in items.OfType<TermValue>().Where(item => IsEntries(item) && !IsProjected(ViewOf(item)) && RangeOf(ViewOf(item)) is not null).GroupBy(item => item[0]).ToArray())
        {
            if (SliceRange.Coalesce(shares.Select(share => RangeOf(ViewOf(share))!.Value)) is [{ IsWhole: true }])
                items = [.. items.Except(shares), new TermValue(TermKind.Entries, null, shares.Key)];
        }

        return items;
    }

    /// <summary>Some entries are removed: those that the condition is true of, or any.</summary>
    private void LeaveSome(Value list, Value? isRemoved, IOperation at)
    {
        list = Changeable(list, at);
        var predicate = isRemoved is null ? null : PredicateOf(isRemoved, at);
        if (S.Object<ContainerObject>(list) is not { } container)
            return;
        LeaveViews(container, container.AllItems, entries => EntriesIn(Left(ViewOf(entries))));

        Value Left(Value all) => predicate is null || IsPartial(all) ? SomeOf(all) : new TermValue(TermKind.Slice, SliceKind.Part, all, Not(predicate));
    }

    /// <summary>Some of what a view shows. Some of some are no fewer, or a loop would make another view each round.</summary>
    private static Value SomeOf(Value view) =>
        view is TermValue { Kind: TermKind.Slice, Data: SliceKind.Part, Arguments.Length: 1 } ? view : new TermValue(TermKind.Slice, SliceKind.Part, view);

    /// <summary>The list has these items from here on, in no known places; of entries what is left of them, where that is less.</summary>
    private void LeaveViews(ContainerObject list, IEnumerable<Value> items, Func<TermValue, Value?> leftOf)
    {
        var left = items.Select(item => item is TermValue { Kind: TermKind.Entries } entries ? leftOf(entries) ?? item : item).ToImmutableArray();
        S.Put(Changed(list) with { Items = left, Keyed = EquatableArray<KeyedItem>.Empty, IsExact = false, IsEmpty = null });
    }
}
