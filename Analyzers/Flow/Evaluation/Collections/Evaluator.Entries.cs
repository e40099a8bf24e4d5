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

/// <summary>
/// The entries of a copy that is itself a collection. Where they are put into another one, <c>all.AddRange(batch)</c>, that holds them copy by copy, and whoever
/// goes through it goes through the entries of each.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>One entry of a copy: its bytes are part of the copy's.</summary>
    private Value? EntryOf(CopyObject copy, int id, IOperation at, SliceRange? range = null, bool isProjected = false)
    {
        if (TypeShapes.SequenceElement(copy.Site.Type) is { } element && IsNumeric(element) || (!isProjected && IsNumeric(EntryType(at))))
            return null;
        if (!copy.IsBorrowed)
            Verdict.Of(copy.Site).AnyEntry = true;
        Fresh(id);
        S.Put(copy with { Id = id, IsMany = false, Whole = copy.Id, IsPartlyReported = false, Version = 0, Range = range, Counted = default });
        TellOfEntry(new ReferenceValue(copy.Id), new ReferenceValue(id));
        return new ReferenceValue(id);
    }

    /// <summary>An entry whose own bytes nothing declares: numbers computed from it are the copy's, but it is not the copy.</summary>
    private bool IsPlainEntry(CopyObject copy) =>
        copy.Whole != 0 && TypeShapes.SequenceElement(copy.Site.Type) is { } element && !Contracts.IsReportable(element);

    /// <summary>What an enumeration or an index brings out; a payload's plain numbers, `foreach (var value in batch.Data.Span)`, are no entries.</summary>
    private static ITypeSymbol? EntryType(IOperation at) => at switch
    {
        IInvocationOperation { TargetMethod.Name: "MoveNext" or "MoveNextAsync", Instance.Type: { } enumerator } => enumerator.GetMembers("Current").OfType<IPropertySymbol>().FirstOrDefault()?.Type,
        IPropertyReferenceOperation or IArrayElementReferenceOperation or IImplicitIndexerReferenceOperation => at.Type,
        _ => null,
    };

    /// <summary>All that a view of a copy's entries shows, as what another collection holds; null where it is none.</summary>
    private Value? EntriesIn(Value view) =>
        Underlying(view) is ReferenceValue reference && S.Object(reference.Id) is CopyObject copy &&
        (TypeShapes.SequenceElement(copy.Site.Type) is { } element ? !IsNumeric(element) : copy.Whole == 0 && view is TermValue && ShowsEntries(copy.Site.Type))
            ? IsWhole(view) ? new TermValue(TermKind.Entries, null, reference) : new TermValue(TermKind.Entries, null, reference, view)
            : null;

    private bool IsOfEntries(Value source) => EntriesIn(source) is not null || HasEntries(Underlying(source));

    /// <summary>What a query makes of each entry of a copy, or of each group of them, besides a delegate's result alone.</summary>
    private enum EntryShape
    {
        /// <summary>A pair of its index and the entry.</summary>
        Indexed,

        /// <summary>The delegate's result for a key and its group: <c>GroupBy(r => r.Term, (term, records) => …)</c></summary>
        Result,

        /// <summary>A group of what a query makes of entries: that query, the second argument, over some of them.</summary>
        Group,

        /// <summary>A row that code has put the entry into: the second argument, in which it is any element.</summary>
        Row,

        /// <summary>A pair of a key and what the delegate adds up for it from the seed, the third argument.</summary>
        Folded,
    }

    private Value Shaped(EntryShape shape, TermValue query, Value entry)
    {
        var key = new UnknownValue(Ids.Of(null, query.Data!, "key"));
        return shape switch
        {
            EntryShape.Indexed => Pair(RoundOf(entry) ?? new TermValue(TermKind.KeyOf, null, entry), entry),
            EntryShape.Group => Over(query[1], entry),
            EntryShape.Row => query[1].Rewrite(part => part.Equals(AnyElement) ? entry : null),
            EntryShape.Result => InvokeClosure(query[1], new[] { key, entry }, null) ?? entry,
            _ => new TermValue(TermKind.Tuple, s_pair, key, InvokeClosure(query[1], new[] { query[2], entry }, null) ?? entry),
        };
    }

    /// <summary><c>SelectMany(group => group)</c>: of an entry, or a group of them, what the delegate shows of it.</summary>
    private Value? FlattenEntries(IOperation at, Value all, Value selector)
    {
        if (S.Object<CopyObject>(Underlying(all)) is not { } copy || EntryOf(copy, Ids.Of(Frame, at.Syntax, "some entry"), at) is not { } entry)
            return null;
        var one = ProjectThrough(all, entry);
        return InvokeClosure(selector, new[] { one }, at) is not { } inner ? null
            : Underlying(inner).Equals(one) ? Over(inner, all)
            : all is TermValue { Data: EntryShape.Group } groups && Underlying(inner).Equals(entry) ? Over(inner, groups[0])
            : S.Object<ContainerObject>(inner) is { IsExact: true, Items: [var only] } && only.Equals(one) ? all : null;
    }

    private static bool IsWhole(Value view) => view is ReferenceValue || (view is TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole } whole && IsWhole(whole[0]));

    private bool HasEntries(Value? collection) => S.Object<ContainerObject>(collection) is { } container && container.AllItems.Any(IsEntries);

    private static bool IsEntries(Value item) => item is TermValue { Kind: TermKind.Entries };

    /// <summary>The item is entries of a page or group: <c>all.AddRange(page)</c>.</summary>
    private static bool IsOfGroup(Value item, Value group) => item is TermValue { Kind: TermKind.Entries } entries && entries[0].Equals(group);

    private static Value ViewOf(TermValue entries) => entries[entries.Arguments.Length - 1];

    /// <summary>What a view makes of each element, of all of them.</summary>
    private static Value Unsliced(Value view) => view switch
    {
        TermValue { Kind: TermKind.Slice } slice => Unsliced(slice[0]),
        TermValue { Kind: TermKind.Projection } projection => new TermValue(projection.Kind, projection.Data, projection.Arguments.SetItem(0, Unsliced(projection[0]))),
        _ => view,
    };

    /// <summary>The same view of another sequence.</summary>
    private static Value Over(Value view, Value sequence) =>
        view is TermValue { Kind: TermKind.Slice or TermKind.Projection } term ? new TermValue(term.Kind, term.Data, term.Arguments.SetItem(0, Over(term[0], sequence))) : sequence;

    /// <summary>A collection in which there is nothing but the entries of one copy is these entries, taken out.</summary>
    private Value AsEntries(Value source) =>
        S.Object<ContainerObject>(Underlying(source)) is { Acquires: null } container && container.Items.Length + container.Keyed.Length == 1 && container.Present.First() is TermValue { Kind: TermKind.Entries } only &&
        S.Object(DrainOf(container.Id)) is null && S.Object(((ReferenceValue)only[0]).Id) is { IsMany: false }
            ? Over(source, ViewOf(only) is ReferenceValue copy ? new TermValue(TermKind.Slice, SliceKind.Whole, copy, Value.True) : ViewOf(only))
            : source;

    /// <summary>Any one of what a collection holds, where that may be the entries of a copy.</summary>
    private Value? OneEntry(Value? item, IOperation at) =>
        item is TermValue { Kind: TermKind.Entries } entries && S.Object<CopyObject>(entries[0]) is { } copy
            ? EntryOf(copy, Ids.Of(Frame, at.Syntax, "some entry"), at) is { } entry ? ProjectThrough(ViewOf(entries), entry) : Unknown(at)
            : item;

    /// <summary>What a collection holds, seen through a view of it: of the entries of copies those that the view shows.</summary>
    private Value[] Seen(ContainerObject container, Value view) =>
        container.AllItems.Select(item => item is TermValue { Kind: TermKind.Entries } entries && view is TermValue ? EntriesIn(Over(view, ViewOf(entries))) ?? item : item).ToArray();

    /// <summary>Methods of lists on a copy's entries: one that only looks at them is a query. Where something is added, the list becomes a collection that holds the entries.</summary>
    private Value? KnownOfEntries(IInvocationOperation call, IMethodSymbol method, ref Value target, Value[] values)
    {
        if (!IsSystem(method.ContainingType))
            return null;
        if (Drained(call, method, target, values) is { } next)
            return next;
        if (!IsAnsweredAnew(method) && (method.Name == "RemoveAt" ? RemovesOne(target, values[0], call) : method.Name == "RemoveRange" && values.Length == 2 && RemovesEnd(target, values, call)))
            return Value.Null;
        if (method.Name == "RemoveAll" && IsOfEntries(target) && !IsAnsweredAnew(method) && IsAlways(false, values[0], call))
            return Value.Zero;
        if (method.Name is "RemoveAt" or "RemoveAll" or "RemoveRange" or "RemoveWhere" or "Remove" or "RemoveFirst" or "RemoveLast" or "SetItem" && IsOfEntries(target))
        {
            if (IsAnsweredAnew(method))
                return new TermValue(TermKind.Slice, SliceKind.Part, AsEntries(target));
            LeaveSome(target, method.Name == "RemoveAll" && IsClosure(values[0]) ? values[0] : null, call);
            return Unknown(call);
        }

        if (AsEntries(target) is not TermValue { Kind: TermKind.Slice or TermKind.Projection } entries || EntriesIn(entries) is null)
            return null;
        switch (method.Name)
        {
            case "GetRange" or "Slice" or "AsSpan" or "AsMemory" when values.Length > 0:
                return SliceOf(entries, values, 0, call);
            case "FindAll" when values.Length == 1:
                return Filtered(entries, values[0], call);
            case "ConvertAll" when values.Length == 1 && IsClosure(values[0]):
                return new TermValue(TermKind.Projection, null, entries, values[0]);
            case "AsReadOnly" or "AsSpan" or "AsMemory" or "ToArray" or "ToList" or "ToImmutable" or "Clone":
                return entries;
            case "Find" or "FindLast" when values.Length == 1 && IsClosure(values[0]):
                return OneOf(call, method, entries, new[] { entries, values[0] }, mayBeMissing: call.Type?.IsReferenceType == true);
            case "GetValueOrDefault" when values.Length >= 1:
                return ElementAt(entries, values[0], call);
            case "TryGetValue" when values.Length >= 1:
                if (!_choices.Either())
                    return Value.False;
                Assign(call.Arguments[call.Arguments.Length - 1].Value, ElementAt(entries, values[0], call), call);
                return Value.True;
            case "CopyTo" when values.Length >= 1:
                AddAll(values[0], entries, call);
                FillAs(values[0], SizeOf(entries));
                return Value.Null;
            case "Sort" or "Reverse" or "TrimExcess" or "EnsureCapacity":
                return Value.Null;
            case "Add" or "AddRange" or "Insert" or "InsertRange" or "Clear":
                target = Changeable(target, call);
                return null;
            default:
                return null;
        }
    }

    private void BeginCopies(IterationObject iteration, Value collection)
    {
        var copies = Ids.Of(null, iteration.Id, "copies");
        Begin(copies, collection, isPart: false, isOfCopies: true);
        S.Put((IterationObject)S.Object(copies)! with { Base = iteration.Source });
        S.Put(iteration with { Copies = copies });
    }

    /// <summary>The next entry of the copy that the iteration is at, or the first of the next copy.</summary>
    private Value MoveThroughCopies(IterationObject iteration, IOperation at, bool isLast)
    {
        var (id, copies) = (iteration.Id, iteration.Copies);

        // Of several copies without entries no more is to be learnt than of one.
        for (var skipped = 0; skipped < 2; skipped++)
        {
            if (S.Object<CopyObject>(Underlying(iteration.Source)) is not null && (MoveOn(iteration, at, isLast).Equals(Value.True) || S.IsDead))
                return Value.True;
            if (!MoveNext(copies, at, isLast).Equals(Value.True) || S.IsDead)
                return Value.False;
            S.RemoveObject(Ids.Of(null, id, "entries done"));
            var (source, current) = S.Object(copies) is IterationObject { Base: { } all, Current: { } next } ? (all, next) : (iteration.Source, Unknown(at));
            if (S.Object(id) is not IterationObject now)
                return Unknown(at);
            iteration = now with { Source = source, Position = 0, Current = null, Done = default, HasPassed = false, Coverage = null, HasKept = false, Gathered = default, Scattered = false };
            if (current is not TermValue { Kind: TermKind.Entries } entries)
            {
                S.Put(iteration with { Current = current, HasPassed = true });
                Project(id);
                return Value.True;
            }

            var view = Over(source, ViewOf(entries));
            S.Put(iteration = iteration with { Source = view, IsPart = IsPartial(view) });
        }

        S.IsDead = true;
        return Value.False;
    }

    /// <summary>Notes which collections the loop has put every entry into so far.</summary>
    private void Gather(int id, int entry)
    {
        var holders = HoldersOf(new ReferenceValue(entry));
        if (S.Object(id) is not IterationObject iteration)
            return;
        var gathered = iteration.Position == 0 ? holders : iteration.Gathered.Where(holders.Contains).ToImmutableArray();
        S.Put(iteration with { Gathered = gathered, Scattered = iteration.Scattered || holders.Length != 1 });
    }

    /// <summary>The collection whose elements are collections of nothing but the entries.</summary>
    private ContainerObject? GroupedIn(ContainerObject[] holders, Value entry)
    {
        var outer = holders.Select(holder => HoldersOf(new ReferenceValue(holder.Id))).ToArray();
        return outer.Length > 0 && outer.All(ids => ids.Length == 1 && ids[0] == outer[0][0]) && holders.All(holder => holder.Present.All(entry.Equals)) && S.Object(outer[0][0]) is ContainerObject groups &&
               groups.AllItems.All(item => item is ReferenceValue group && holders.Any(holder => holder.Id == group.Id))
            ? groups
            : null;
    }

    /// <summary>What the loop has put into other collections entry by entry is all of the copy's entries there, or some.</summary>
    private void PutTogether(IterationObject iteration, CopyObject copy, int passed, Dictionary<int, SliceRange> shares)
    {
        var entry = new ReferenceValue(passed);
        var whole = new ReferenceValue(copy.Id);
        var holders = S.Objects.Values.OfType<ContainerObject>().Where(c => c.Present.Any(IsWithEntry)).ToArray();
        if (!iteration.Scattered && !iteration.IsPart && GroupedIn(holders, entry) is { } groups)
        {
            // Of lists by key, `byTerm[record.Term].Add(record)`, each is a group of entries, as those of a query are.
            S.Put(groups with { Items = ImmutableArray.Create(EntriesIn(whole)!), Keyed = EquatableArray<KeyedItem>.Empty, IsExact = false });
            return;
        }

        foreach (var holder in holders)
        {
            var view = SeenIn(holder);
            S.Put(holder with { Items = holder.Present.Select(i => IsWithEntry(i) ? EntriesIn(InRow(view, i)) ?? i : i).Distinct().ToImmutableArray(), Keyed = EquatableArray<KeyedItem>.Empty, IsExact = false });
        }

        Value SeenIn(ContainerObject holder)
        {
            if (holder.Present.Any(item => IsOfGroup(item, entry) && IsPartial(ViewOf((TermValue)item))))
                return new TermValue(TermKind.Slice, SliceKind.Part, whole);
            if (iteration.Gathered.Contains(holder.Id) && !IsProjected(iteration.Source))
                return Over(iteration.Source, whole);
            if (iteration.Gathered.Contains(holder.Id) && !iteration.IsPart)
                return whole;

            // What is in the one of several is not in the others.
            return shares.TryGetValue(holder.Id, out var share)
                ? new TermValue(TermKind.Slice, SliceKind.Part, whole, share.AsPredicate())
                : new TermValue(TermKind.Slice, SliceKind.Part, whole);
        }

        bool IsWithEntry(Value item) => item.Equals(entry) || IsOfGroup(item, entry) || (item is TermValue { Kind: TermKind.Tuple } row && row.Arguments.Contains(entry));

        Value InRow(Value view, Value item) =>
            item is TermValue { Kind: TermKind.Entries } page ? Over(Unsliced(ViewOf(page)), view)
            : item is TermValue row ? new TermValue(TermKind.Projection, EntryShape.Row, view, row.Rewrite(part => part.Equals(entry) ? AnyElement : null)) : view;
    }

    /// <summary>A loop has found no entries: no later one does, and a number that was reported of them needs no giving back.</summary>
    private void FindWithoutEntries(CopyObject copy)
    {
        var empty = new ReferenceValue(copy.Id);
        if (copy is { IsMany: false, Dangling: PortionStates.ReportedAsNumber, NonDangling: PortionStates.ReportedAsNumber } && (copy.Release & ReleaseStates.AsNumber) == 0)
            S.Put(copy.With(MemoryPortion.All, _ => PortionStates.None));
        Assumptions.BecomeEmpty(S, empty);
        if (copy is { IsMany: false, IsBorrowed: false, Whole: 0 } && SizeOf(empty) is { } size)
            S.Learn(size, S.FactOf(size) with { Minimum = 0, Maximum = 0 });
    }

    private void EndOfCopy(IterationObject iteration, CopyObject copy)
    {
        var range = RangeOf(iteration.Source);
        NoteKinds(iteration, new ReferenceValue(copy.Id));
        if (!iteration.HasPassed)
        {
            if (!iteration.IsPart)
                FindWithoutEntries(copy);
            return;
        }

        var passed = Ids.Of(null, iteration.Id, "entries done");
        if (LeaveLast(ref iteration, copy, passed) is { } counted)
            (iteration, range) = (iteration with { IsPart = true }, counted);
        if (S.Object(passed) is not CopyObject done)
            return;
        var shares = SharesOf(iteration, done);
        PutTogether(iteration, copy, passed, shares);
        Share(passed, shares);
        if (shares.TryGetValue(ReportedAtOnce, out var reported))
            CountQuietly(copy.Id, reported);
        if (!iteration.IsPart)
        {
            var whole = (CopyObject)S.Object(copy.Id)!;
            foreach (var portion in AmountValue.Split(MemoryPortion.All))
            {
                if ((done[portion] & PortionStates.AnyReport) != 0 && (done[portion] & PortionStates.Pending) == 0 && (whole[portion] & PortionStates.Pending) != 0)
                    whole = whole.With(portion, _ => PortionStates.ReportedAsNumber);
            }

            if (whole.IsPending && !iteration.HasKept && AreReported(iteration, passed))
                whole = whole.With(MemoryPortion.All, s => (s & PortionStates.Pending) != 0 ? PortionStates.ReportedAsNumber : s);

            // What was given back entry by entry is given back.
            whole = whole with { Release = whole.Release | (done.Release & ReleaseStates.AsNumber) };
            S.Put(whole.IsPending ? whole : whole with { IsPartlyReported = false });
        }
        else if (range is not null && !iteration.Uncovered && AmountValue.Split(MemoryPortion.All).All(p => (done[p] & PortionStates.AnyReport) != 0 && (done[p] & PortionStates.Pending) == 0))
        {
            CountQuietly(copy.Id, range);
        }

        S.Rewrite(value => value is AmountValue amount && amount.Terms.Any(t => t.Copy == passed)
            ? amount.Map(t => t.Copy == passed
                ? t with { Copy = copy.Id, Version = t.Version < 0 ? t.Version : copy.Version, IsPart = t.IsPart || iteration.IsPart, Range = t.IsPart ? t.Range : iteration.IsPart ? range : null }
                : t)
            : null);
    }
}
