using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What a loop has found out of each element that it treated alike: <c>if (extent.Start &lt; start) trace.Report(extent);</c> leaves those that are
/// reported, and start below, and those that are not. A later loop that asks the same question tells them apart by it.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Of how many conditions the answers keep elements apart: each may double their groups.</summary>
    private const int MaximumTold = 6;

    private readonly Dictionary<SyntaxNode, Dictionary<string, int>> _lastNames = new();
    private readonly Dictionary<Location, SyntaxNode?> _loops = new();

    /// <summary>The duties of an element as part of the identity of those done: what differs in them is kept apart.</summary>
    private string DutiesOf(int id) => S.Object(id) switch
    {
        CopyObject { IsImprecise: false } copy => $" {(int)copy.Dangling}.{(int)copy.NonDangling}.{(int)copy.Release}",
        InstanceObject => string.Concat(S.MembersOf(id).Select(m => S.Object<CopyObject>(m.Value) is { } held ? DutiesOf(held.Id) : string.Empty).OrderBy(duties => duties, StringComparer.Ordinal)),
        _ => string.Empty,
    };

    /// <summary>
    /// What several conditions said of the element, where later code asks for it again: <c>if (batch.Count > 3 &amp;&amp; batch.Term > 1)</c> is not so of those that
    /// are small and of those that are old, and both together tell neither.
    /// </summary>
    private string ToldOf(int id, SyntaxNode? loop)
    {
        var told = S.Facts.Where(fact => Recency.IsAboutOnly(fact.Key, id) && (loop is null || IsAskedAfter(fact.Key, loop))).ToArray();
        return told.Length > MaximumTold ? string.Empty : string.Concat(told
            .Select(fact => $" {Ids.Of(null, Recency.Moved(fact.Key, id, 0), "told")}:{fact.Value.Truth}{fact.Value.IsNull}{fact.Value.Minimum}{fact.Value.Maximum}")
            .OrderBy(text => text, StringComparer.Ordinal));
    }

    private string ToldOf(Value element) => S.Object<CopyObject>(element) is { } copy ? ToldOf(copy.Id, loop: null)
        : S.Object<InstanceObject>(element) is { IsHolder: true } holder ? ToldOf(holder.Id, loop: null)
        : element is TermValue { Kind: TermKind.Tuple } row && row.Arguments.OfType<TermValue>().FirstOrDefault(column => column.Kind == TermKind.Member)?.Subject is ReferenceValue beside && row.Arguments.Contains(beside) ? ToldOf(beside)
        : string.Empty;

    /// <summary>The code that follows the loop, here or where the method that it is in was called, asks about a member that the condition is on.</summary>
    private bool IsAskedAfter(Value condition, SyntaxNode loop)
    {
        var isAsked = IsAskedInMember(condition, loop);
        for (var frame = Frame; !isAsked && frame is { Call: { } call, Caller: { } caller }; frame = caller)
            isAsked = IsAskedInMember(condition, call.Syntax);
        return isAsked;
    }

    private bool IsAskedInMember(Value condition, SyntaxNode place)
    {
        var isAsked = false;
        condition.Visit(part => isAsked |= part switch
        {
            TermValue { Kind: TermKind.Member, Data: ISymbol member } => NamesAfter(place).Contains(member.Name),
            TermValue { Kind: TermKind.Member, Data: Question question } => NamesAfter(place).Contains(question.Name),
            TermValue { Kind: TermKind.Size } => NamesAfter(place).Overlaps(s_sizes),
            TermValue { Kind: TermKind.KeyOf } => true,
            AmountValue when S.Variables.Any(v => v.Key.Owner is ISymbol sizes && IsOneToOne(v.Value) && NamesAfter(place).Contains(sizes.Name)) => true,
            AmountValue amount => amount.Terms.Any(t => S.Object(t.Copy) is CopyObject copy && copy.Site.Type.GetMembers().Any(m => Contracts.For(m).Bytes is not null && NamesAfter(place).Contains(m.Name))),
            _ => false,
        });
        return isAsked || S.Variables.Any(v => v.Key is { Owner: ReferenceValue, Member: ISymbol member } && v.Value is TermValue && NamesAfter(place).Contains(member.Name) && v.Value.Contains(condition.Equals));
    }

    /// <summary>The loop that acquires there round after round.</summary>
    private SyntaxNode? LoopAround(Location place)
    {
        if (place.SourceTree is not { } tree)
            return null;
        if (!_loops.TryGetValue(place, out var loop))
        {
            loop = tree.GetRoot(Context.CancellationToken).FindNode(place.SourceSpan).Ancestors()
                .TakeWhile(n => n is not (MemberDeclarationSyntax or AnonymousFunctionExpressionSyntax))
                .FirstOrDefault(Loops.IsLoop);
            _loops.Add(place, loop);
        }

        return loop;
    }

    private static readonly string[] s_sizes = { "Count", "Length", "IsEmpty" };

    /// <summary>What is named behind the statement.</summary>
    private LaterNames NamesAfter(SyntaxNode place)
    {
        if (place.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member)
            return new([], 0);
        if (!_lastNames.TryGetValue(member, out var last))
            _lastNames.Add(member, last = LaterNames.LastIn(member, Declarations.Of(Frame.Owner.ContainingType).SelectMany(type => type.Members).OfType<MethodDeclarationSyntax>()));
        return new(last, (place.FirstAncestorOrSelf<StatementSyntax>() ?? place).Span.End);
    }

    /// <summary>
    /// In which order a loop met those that it treated alike, and whether it was one or several, tells ways through it apart, but not what is owed.
    /// </summary>
    private static void LoosenElements(State state)
    {
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().Where(c => !c.IsExact && c.Items.Length > 0).ToArray())
        {
            foreach (var element in container.Items.OfType<ReferenceValue>())
            {
                if (state.Object(element.Id) is CopyObject { IsMany: false, Site.IsElement: true } copy && !state.Variables.Values.Any(v => Recency.Mentions(v, copy.Id)))
                    state.Put(copy with { IsMany = true });
            }

            state.Put(container with { Items = InNoOrder(container.Items) });
        }

        // Nor does another collection have them one by one any more.
        foreach (var few in state.Objects.Values.OfType<ContainerObject>().Where(c => c.IsExact && c.Items.Any(item => state.Object<CopyObject>(item) is { IsMany: true })).ToArray())
            state.Put(few with { IsExact = false, Items = InNoOrder(few.Items.Distinct()) });
    }

    /// <summary>The same whichever of them came first.</summary>
    private static ImmutableArray<Value> InNoOrder(IEnumerable<Value> items) =>
        items.OrderBy(item => item is ReferenceValue reference ? reference.Id : int.MaxValue).ToImmutableArray();

    /// <summary>What a loop has passed is met never again where nothing but the loop leads to its elements: it is judged round after round.</summary>
    private void LetGoOfDone(ref IterationObject iteration, Value source, IOperation at)
    {
        var id = iteration.Id;
        if (iteration.Done.Length == 0 || S.Object<ContainerObject>(source) is not { } container || !S.Variables.Values.Any(IsItself))
            return;
        var (reachable, _, _, _, measured) = Reach(S, except: variable => IsItself(variable.Value));
        reachable.UnionWith(measured);
        if (reachable.Contains(container.Id) || iteration.Done.Concat(iteration.ToCome).SelectMany(ObjectsIn).Any(reachable.Contains))
            return;
        S.Put(container with { Items = iteration.ToCome });
        S.Put(iteration with { Done = default });
        CollectNow(at);
        iteration = (IterationObject)S.Object(id)!;

        bool IsItself(Value value) => value is TermValue { Kind: TermKind.Enumerator, Data: int one } && one == id;
    }

    /// <summary>Asks for every element whether it is removed, and removes it.</summary>
    private void RemoveWhere(Value collection, Value isRemoved, IOperation at)
    {
        // What a query has told apart by the condition, `foreach (var page in pages.Where(IsOld)) …`, stays apart.
        if (S.Object<ContainerObject>(collection) is { IsSummarized: true, Halves.Length: > 0 } halved && PredicateOf(isRemoved, at) is { } condition && (halved.Owner is null || !ReadsReleased(condition, collection)) &&
            halved.Halves.Any(half => condition.Equals(half.End) || Not(condition).Equals(half.End)) && HalfOf(halved, condition, at, "removed") is ReferenceValue removed)
        {
            // A predicate that reads a released copy reads it all the same.
            if (ReadsReleased(condition, removed))
                Accumulate(removed, at, Value.Null, (_, element) => InvokeClosure(isRemoved, new[] { element }, at) ?? Value.Null);
            if (!S.IsDead)
                RemoveSlice(collection, removed, at);
        }
        else if (S.Object<ContainerObject>(collection) is { } exact && IteratesExactly(exact))
        {
            foreach (var item in exact.AllItems.ToArray())
                Step(item);
        }
        else
        {
            Accumulate(collection, at, Value.Null, (_, element) =>
            {
                Step(element);
                return Value.Null;
            });
        }

        CollectNow(at);

        void Step(Value element)
        {
            if (S.IsDead || (InvokeClosure(isRemoved, new[] { element }, at) ?? Unknown(at, "is removed")) is var answer && (S.IsDead || !Choose(answer) || S.IsDead))
                return;
            if (S.Object<ContainerObject>(collection) is { } container)
                RemoveItem(container, item => item.Equals(element), at);
        }
    }

    /// <summary>A condition on any element looks at copies of which some are released; one on the number beside the copy in a row does not.</summary>
    private bool ReadsReleased(Value condition, Value collection) => CopiesIn(collection).Any(copy => (copy.Release & ReleaseStates.Released) != 0) &&
        (S.Object<ContainerObject>(collection)!.AllItems.Any(item => S.Object<CopyObject>(item) is not null) ||
         condition.Contains(part => part is TermValue { Kind: TermKind.Member, Data: ISymbol member and (IFieldSymbol or IPropertySymbol) } && Context.Shapes.Of(member.HeldType()).HasCopies));

    /// <summary>
    /// The elements of another list, as a slice, where they are all of this one, or a query took them from its front, or from the start on: <c>var done = log.TakeWhile(IsApplied).ToList(); log.RemoveRange(0, done.Count);</c> Else null.
    /// </summary>
    private ReferenceValue? HeadOf(ContainerObject list, Value start, Value other, IOperation at) =>
        S.Object<ContainerObject>(other) is { Acquires: null } taken && taken.Id != list.Id && taken.AllItems.ToArray() is { Length: > 0 } items &&
        (start.Equals(Value.Zero) ? list.Segments.Take(1).Concat(list.Halves.Where(half => half.End is TermValue { Data: While })).Append(new Segment(null, list.AllItems.ToImmutableArray()))
            : list.Segments.SkipWhile(segment => !start.Equals(segment.End)).Skip(1).Take(1)).Any(front => front.Items.Length == items.Length && items.All(front.Items.Contains))
            ? MakeContainer(at.Syntax, items, isExact: false, "head")
            : null;

    /// <summary>The collections whose count the number is: of a few it is a constant.</summary>
    private Value[] CollectionsCounting(Value count) => count is TermValue { Kind: TermKind.Size } size ? [size[0]]
        : [.. S.Objects.Values.OfType<ContainerObject>().Where(few => few.IsExact).Select(few => new ReferenceValue(few.Id)).Where(few => count.Equals(SizeOf(few)))];

    /// <summary>Removes what stands between two positions.</summary>
    private void RemoveSlice(Value collection, ReferenceValue slice, IOperation at)
    {
        if (slice.Equals(collection))
        {
            ClearItems(collection, at);
            return;
        }

        if (S.Object<ContainerObject>(slice) is not { } cut || S.Object<ContainerObject>(collection) is not { } container)
            return;
        var removed = cut.AllItems.ToImmutableArray();
        S.RemoveObject(cut.Id);
        S.Put(container with { Segments = default });
        RemoveItem((ContainerObject)S.Object(container.Id)!, removed.Contains, at);
        CollectNow(at);
    }

    /// <summary>What a snapshot holds, <c>list.ToArray()</c>, the list holds too: the one that the loop stands at is to be found there.</summary>
    private void EnterElsewhere(Value source, Value group, Value current)
    {
        foreach (var other in OthersWith(source, group))
            S.Put(InEach(other, items => items.Contains(group) ? items.Append(current) : items));

        // A set of the numbers of some, `done.Add(batch.FirstIndex)`, tells those from the others.
        foreach (var numbers in NumbersOf(group))
            S.Put(numbers with { Items = numbers.Items.Concat(numbers.Items.Where(item => IsNumberOf(item, group)).Select(item => Of((TermValue)item, current))).Distinct().ToImmutableArray() });

        static TermValue Of(TermValue number, Value element) => new(number.Kind, number.Data, number.Arguments.SetItem(0, element));
    }

    private ContainerObject[] NumbersOf(Value element) =>
        S.Objects.Values.OfType<ContainerObject>().Where(c => c.Items.Any(item => IsNumberOf(item, element))).ToArray();

    private static bool IsNumberOf(Value item, Value element) => item is TermValue { Subject: { } subject } && subject.Equals(element);

    /// <summary>What a collection holds that a loop stands at, or that was looked up, is entered wherever else it is: the elements of a page in the list that has all pages.</summary>
    private void EnterPage(int place, Value group, string role)
    {
        foreach (var element in OnPage(group))
            EnterElsewhere(group, element, new ReferenceValue(Ids.Derived(place, element.Id, role)));
    }

    /// <summary>The many copies that are in the group's collections, rows or holders.</summary>
    private ReferenceValue[] OnPage(Value group)
    {
        var items = S.Object<ContainerObject>(group) is { Acquires: null } page ? page.Items
            : S.Object<InstanceObject>(group) is { IsHolder: true } holder ? HeldBy(holder)
            : group is TermValue { Kind: TermKind.Tuple } row ? row.Arguments
            : [];
        return items.OfType<ReferenceValue>().Where(item => S.Object(item.Id) is CopyObject { IsMany: true }).ToArray();
    }

    /// <summary>All that a collection held of what the loop has passed was entered there one by one.</summary>
    private void LeaveElsewhere(IterationObject iteration, ContainerObject container)
    {
        foreach (var group in iteration.ToCome)
        {
            foreach (var left in KeyedBy(group).Append(group))
            {
                foreach (var other in OthersWith(new ReferenceValue(container.Id), left))
                    S.Put(InEach(other, items => items.Where(i => !i.Equals(left))));
                foreach (var numbers in NumbersOf(left))
                    S.Put(numbers with { Items = numbers.Items.Where(item => !IsNumberOf(item, left)).ToImmutableArray() });
            }

            foreach (var element in OnPage(group))
            {
                foreach (var other in OthersWith(group, element))
                    S.Put(InEach(other, items => items.Where(i => !i.Equals(element))));
            }
        }
    }

    /// <summary>A list of keys leads to the elements that have them: <c>foreach (var id in stale) pages.Remove(id);</c></summary>
    private void EnterByKey(Value template, Dictionary<int, int> map)
    {
        foreach (var element in KeyedBy(template).Where(e => map.ContainsKey(e.Id)))
        {
            foreach (var holder in OthersWith(Value.Null, element))
                S.Put(InEach(holder, items => items.Append(new ReferenceValue(map[element.Id]))));
        }
    }

    /// <summary>The elements whose keys are in the value.</summary>
    private static List<ReferenceValue> KeyedBy(Value value)
    {
        var found = new List<ReferenceValue>();
        value.Visit(part =>
        {
            if (part is TermValue { Kind: TermKind.KeyOf } key && key[0] is ReferenceValue element && !found.Contains(element))
                found.Add(element);
        });
        return found;
    }

    /// <summary>Changes the items of a collection and of the segments it was cut into.</summary>
    private static ContainerObject InEach(ContainerObject container, Func<IEnumerable<Value>, IEnumerable<Value>> change)
    {
        return container with { Items = change(container.Items).ToImmutableArray(), Segments = Changed(container.Segments), Halves = Changed(container.Halves) };

        EquatableArray<Segment> Changed(EquatableArray<Segment> parts) =>
            parts.Length == 0 ? parts : parts.Select(part => part with { Items = change(part.Items).ToImmutableArray() }).ToImmutableArray();
    }

    private ContainerObject[] OthersWith(Value source, Value group) =>
        S.Objects.Values.OfType<ContainerObject>().Where(c => !(source is ReferenceValue reference && reference.Id == c.Id) && c is { Acquires: null } && c.Items.Contains(group)).ToArray();

    /// <summary>Notes that a predicate on any element holds, or does not, for all that the items stand for.</summary>
    private void TellOfAll(IEnumerable<Value> items, Value predicate, UnknownValue element, bool outcome)
    {
        switch (predicate)
        {
            case TermValue { Kind: TermKind.Not } not:
                TellOfAll(items, not[0], element, !outcome);
                break;
            case TermValue { Kind: TermKind.And or TermKind.Or } both when outcome == (both.Kind == TermKind.And):
                TellOfAll(items, both[0], element, outcome);
                TellOfAll(items, both[1], element, outcome);
                break;
            case TermValue { Kind: TermKind.Less or TermKind.Equal or TermKind.Member } term:
                foreach (var item in items.OfType<ReferenceValue>())
                {
                    var condition = term.Rewrite(part => part.Equals(element) ? item : null);
                    // Groups that are found to be empty hold no copies.
                    if (S.Object<ContainerObject>(item) is not null && condition.Rewrite(part => AsSize(part, item)) is var ofSize && !ofSize.Equals(condition))
                        _ = Assumptions.Assume(S, ofSize, outcome).Count();

                    // Of a number that it has, `batch.FirstIndex > 9`, the bounds tell what later conditions ask.
                    if (condition is TermValue { Kind: not TermKind.Member, Arguments: var sides } && sides.Any(side => side is ConstantValue) && sides.Any(side => side is TermValue { Kind: TermKind.Member }))
                        _ = Assumptions.Assume(S, condition, outcome).Count();
                    if (Assumptions.Decide(S, condition) != outcome)
                        S.Learn(condition, outcome);
                }

                if (term[0].Equals(Value.Zero) && term[1].Equals(element) && outcome == (term.Kind == TermKind.Equal))
                    WaiveMeasured(items);
                break;
        }
    }

    private Value? AsSize(Value part, Value collection) =>
        part is TermValue { Kind: TermKind.Member, Data: ISymbol { Name: "Count" or "Length" }, Subject: { } subject } && subject.Equals(collection) ? SizeOf(collection) : null;

    /// <summary>What is known of a summary is known of each one of it.</summary>
    private void TellOfEach(IReadOnlyDictionary<int, int> map)
    {
        foreach (var pair in map)
        {
            foreach (var fact in S.Facts.Where(f => Recency.IsAboutOnly(f.Key, pair.Key)).ToArray())
                S.Learn(Recency.Moved(fact.Key, pair.Key, pair.Value), fact.Value);
        }
    }
}
