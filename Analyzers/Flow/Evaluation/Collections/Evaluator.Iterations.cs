using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Loops over collections and over a copy's entries. What a loop does to one element it does to all; where the loop runs to its end,
/// all elements are in the state that the loop's body leaves one in.
/// </summary>
internal sealed partial class Evaluator
{
    private const int MaximumExactItems = 8;

    /// <summary>Marks a projection whose results are lazy sequences, and their elements its own: <c>SelectMany</c>.</summary>
    private const string Flattened = "flattened";

    /// <summary>Marks a projection whose results were written down, <c>batches.Select(b => b.TotalBytes).ToList()</c>.</summary>
    private const string Written = "written";

    /// <summary>The same, where the copies have changed since.</summary>
    private const string Outdated = "outdated";

    private Value BeginEnumeration(Value source, IOperation at)
    {
        Use(source, at);
        if (RemovesLookedUp(at))
            source = MakeContainer(at.Syntax, [], part: "removed at once");
        StopDrain(source, at);
        source = FewOfRange(ReadFirst(AsEntries(source), at), at);
        var id = Ids.Of(Frame, at.Syntax, "iteration");
        if (!BeginSteps(id, source, at))
            Begin(id, source = Force(source, at), isPart: false);
        BeginByKeys(id, source, at);
        BeginCounted(id, Underlying(source), at);
        BeginCountDown(id, source, at);
        return new TermValue(TermKind.Enumerator, id, source);
    }

    /// <param name="isOfCopies">Where the collection holds entries of copies, copy after copy is gone to, not entry after entry.</param>
    private void Begin(int id, Value source, bool isPart, bool isUpToFilled = false, bool isOfCopies = false)
    {
        Finish(id);
        S.Put(new IterationObject(id, source, IsPart: isPart || IsPartial(source)));
        if (S.Object(id) is not IterationObject iteration)
            return;
        var inner = Underlying(source);
        if (!isOfCopies && HasEntries(inner))
            BeginCopies(iteration, inner);
        else if (S.Object<ContainerObject>(inner) is { Acquires: null } container && (!IteratesExactly(container) || TakesOut(source)))
        {
            if (!isUpToFilled)
                S.Put(container = IsFull(container) ? container with { Beyond = default } : container.Whole());
            var groups = Summarize(container, staysInLoop: true);

            // What an earlier run of the loop has done is not what this run has done.
            // Making room collects, and no variable may lead to the iteration yet, nor to the slice that it is over.
            var mark = _held;
            Hold(new TermValue(TermKind.Enumerator, id, source));
            foreach (var done in groups.SelectMany(ObjectsIn).Distinct().SelectMany(item => Ids.AllDone(id, item)).ToArray())
                Fresh(done);
            Drop(mark);
            S.Put(iteration with { ToCome = groups.IsEmpty ? groups : ((ContainerObject)S.Object(container.Id)!).Items, HasGroups = !groups.IsEmpty });
        }
    }

    /// <summary>An earlier run of the same loop is over: its elements are ordinary ones again.</summary>
    private void Finish(int id)
    {
        if (S.Object(id) is not IterationObject finished)
            return;
        Finish(finished.Copies);
        S.RemoveObject(id);
        S.Rewrite(value => value is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int data } && data == id
            ? new UnknownValue(Ids.Of(null, id, "old index"))
            : null);
    }

    private static bool IteratesExactly(ContainerObject container) =>
        container.IsExact && container.Items.Length + container.Keyed.Length <= MaximumExactItems;

    /// <summary>The array is filled to its end: what it held before is written over.</summary>
    private bool IsFull(ContainerObject array) =>
        array is { Filled: { } filled, Length: { } length } && IsAtLeast(filled, length);

    private bool IsAtLeast(Value number, Value least) =>
        Assumptions.Decide(S, new TermValue(TermKind.Less, null, number, least)) == false;

    public static bool IsPartial(Value source) => source is TermValue term && term.Kind switch
    {
        TermKind.Slice => term.Data is not (SliceKind.Whole or SliceKind.Drain or SliceKind.Keys or SliceKind.Ordered) || IsPartial(term[0]),
        TermKind.Projection => IsPartial(term[0]),
        _ => false,
    };

    /// <summary>A view of some elements that no contract says to stand for all of them: <c>pages.Skip(1)</c>.</summary>
    private static bool IsPartView(Value? value) => value is TermValue { Kind: TermKind.Slice or TermKind.Projection } view &&
        (view is { Kind: TermKind.Slice, Data: SliceKind.Part or SliceKind.Prefix or SliceKind.Filter } or { Kind: TermKind.Slice, Data: SliceKind.Range, Arguments.Length: 3 } || IsPartView(view[0]));

    /// <summary>A slice of a copy by its own contract, or by the language, is another name for the copy.</summary>
    private Value AsShared(Value slice) => slice switch
    {
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Part } part when S.Object<CopyObject>(Underlying(part)) is not null => new TermValue(TermKind.Slice, SliceKind.Shared, part.Arguments),
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Range, Arguments.Length: 3 } range => new TermValue(TermKind.Slice, SliceKind.Range, range.Arguments.Add(Value.True)),
        _ => slice,
    };

    private static Value Underlying(Value source) =>
        source is TermValue { Kind: TermKind.Slice or TermKind.Projection } term ? Underlying(term[0]) : source;

    /// <summary>The next element: true where there is one. Both are followed where both can be.</summary>
    private Value MoveNext(int id, IOperation at, bool isLast = false)
    {
        if (S.Object(id) is not IterationObject iteration)
            return Unknown(at);
        if (iteration.Resume is { } resume)
            return Step(iteration, resume, at);
        return iteration.Copies != 0 ? MoveThroughCopies(iteration, at, isLast) : MoveOn(iteration, at, isLast);
    }

    private Value MoveOn(IterationObject iteration, IOperation at, bool isLast)
    {
        var inner = Underlying(iteration.Source);
        if (S.Object<ContainerObject>(inner) is { Acquires: null } exact && IteratesExactly(exact) && !iteration.HasGroups && !TakesOut(iteration.Source))
            return MoveNextExact(iteration, exact);
        FoldCurrent(ref iteration, inner, at.Syntax);
        LetGoOfDone(ref iteration, inner, at);
        var canEnd = iteration.HasNext != true && (iteration.HasPassed || iteration.IsPart || !IsKnownNonEmpty(inner)) && (iteration.IsPart || !iteration.ToCome.Any(IsSingle));
        if (iteration is { HasPassed: false, IsPart: false, HasNext: null } && AskedSizeOf(inner, at) is { } size)
        {
            iteration = iteration with { HasNext = Choose(LessThan(Value.Zero, size, at)) };
            canEnd &= iteration.HasNext == false;
        }

        var goesOn = iteration.HasNext != false && CanGoOn(iteration, inner) && (!canEnd || (!isLast && _choices.Either()));
        if (!goesOn && !canEnd)
        {
            S.IsDead = true;
            return Value.False;
        }

        CountRound(iteration, inner, at, isOver: !goesOn);
        if (goesOn)
            Enter(iteration, inner, at, isLast);
        else
            End(iteration, inner);
        if (!goesOn && !iteration.IsPart)
            EmptyByKeys(inner, at);
        return Value.Boolean(goesOn);
    }

    private Value MoveNextExact(IterationObject iteration, ContainerObject container)
    {
        var items = container.AllItems.ToArray();

        // From behind, `pages.RemoveAt(i)` leaves those to come where they are.
        if (iteration is { Position: > 0, Current: { } removed } && (iteration.IsDown || iteration.IsFromPast) && !items.Contains(removed))
            iteration = iteration with { Position = iteration.Position - 1 };
        if (iteration.Position >= items.Length)
        {
            S.Put(iteration with { Current = null });
            return Value.False;
        }

        ForgetKeysOfRound(iteration.Id);
        S.Put(iteration with { Position = iteration.Position + 1, Current = items[iteration.Position], HasPassed = true });
        Project(iteration.Id);
        return Value.True;
    }

    /// <remarks>An entry that is gone through is a group of them, which has at least one.</remarks>
    private bool IsKnownNonEmpty(Value source) =>
        S.Object<ContainerObject>(source)?.IsEmpty == false || S.Object<CopyObject>(source) is { Whole: not 0 } || S.FactOf(source).Excluded.Contains(Assumptions.EmptyText) || (SizeOf(source) is { } size && Assumptions.Bounds(S, size).Minimum >= 1);

    private bool CanGoOn(IterationObject iteration, Value source) =>
        iteration.HasGroups ? iteration.ToCome.Length > 0
            : S.Object<ContainerObject>(source) is not { IsEmpty: true } && (S.Object<CopyObject>(source) is null || (Assumptions.Bounds(S, SizeOf(source)!).Maximum > 0 && ShowsAny(iteration.Source) != false));

    /// <param name="isLast">Only those that surely are still to come are entered.</param>
    private void Enter(IterationObject iteration, Value source, IOperation at, bool isLast)
    {
        Value? current = null;
        if (S.Object<ContainerObject>(source) is { Acquires: { } lazy })
        {
            if (IsFiltered(iteration.Source) && _choices.Either())
            {
                // The filter passes one over: it was made all the same.
                PassOver(iteration.Source, AcquireElement(lazy));
                CollectNow(at);
                if (S.IsDead)
                    return;
            }

            current = AcquireElement(lazy);
        }
        else if (iteration.ToCome.Length > 0 && _choices.From(() => isLast ? iteration.ToCome.Where(IsSingle).ToImmutableArray() : iteration.ToCome.Items) is { } group)
        {
            var isSingle = IsSingle(group);
            if (!isSingle)
                group = Settle(group, iteration.Id, Identities.Current);
            current = isSingle ? group : Instantiate(group, iteration.Id, Identities.Current);
            if (!isSingle)
            {
                EnterElsewhere(source, group, current);
                EnterPage(iteration.Id, group, Identities.Current);
            }

            iteration = (IterationObject)S.Object(iteration.Id)!;
            iteration = iteration with { Group = group, ToCome = isSingle ? iteration.ToCome.Where(g => !g.Equals(group)).ToImmutableArray() : iteration.ToCome };
        }
        else if (S.Object<CopyObject>(source) is { } copy)
        {
            current = AsLeftIn(iteration.Source, EntryOf(copy, Ids.Of(null, iteration.Id, "entry"), at, isProjected: IsProjected(iteration.Source) || IsOfKeys(iteration.Source)));
        }

        else if (source is UnknownValue or TermValue { Kind: TermKind.Member } && IsFiltered(iteration.Source) && _choices.Either())
        {
            PassOver(iteration.Source, UnknownElement(source, at));
            CollectNow(at);
            if (S.IsDead)
                return;
        }

        var element = current ?? UnknownElement(source, at);
        NoteNumber(iteration, source, element, at.Syntax);
        S.Put(iteration with { Current = element, HasPassed = true, IsFirst = !iteration.HasPassed, HasNext = null });
        if (IsDraining(iteration.Source) && current is not null && S.Object<ContainerObject>(source) is { } drained)
        {
            S.Put(drained with { IsEmpty = null, Items = iteration.ToCome.Items, Count = null });
            Unown(current, at);
            if (IsFiltered(iteration.Source) && _choices.Either())
            {
                DropDrained(iteration, current, at);
                return;
            }
        }
        else if (S.Object<ContainerObject>(source) is { Acquires: null } container && current is not null)
        {
            S.Put(container with
            {
                IsEmpty = false, Items = ButKept(container, iteration.Id, iteration.Done).Append(current).Concat(iteration.ToCome).Distinct().ToImmutableArray(),
            });
        }

        Project(iteration.Id);
    }

    /// <summary>What a filter passes over was taken out all the same. That is judged here; the loop goes on where it has let one through.</summary>
    private void DropDrained(IterationObject iteration, Value element, IOperation at)
    {
        PassOver(iteration.Source, element);
        if (!S.IsDead && S.Object(iteration.Id) is IterationObject now)
            S.Put(now with { Current = null });
        CollectNow(at);
        S.IsDead = true;
    }

    private static bool IsDraining(Value source) =>
        source is TermValue { Kind: TermKind.Slice or TermKind.Projection } view && (view.Data is SliceKind.Drain || IsDraining(view[0]));

    /// <summary>Elements may leave the collection on the way: each as it is reached, or by its key.</summary>
    private static bool TakesOut(Value source) => IsDraining(source) || IsOfKeys(source);

    private static bool IsOfKeys(Value source) =>
        source is TermValue { Kind: TermKind.Slice or TermKind.Projection } view && (view.Data is SliceKind.Keys || IsOfKeys(view[0]));

    private static bool IsFiltered(Value source) => source is TermValue term && term.Kind switch
    {
        TermKind.Slice => term.Data is SliceKind.Part or SliceKind.Filter || IsFiltered(term[0]),
        TermKind.Projection => IsFiltered(term[0]),
        _ => false,
    };

    private Value UnknownElement(Value source, IOperation at)
    {
        var type = at is IInvocationOperation { Instance.Type: { } enumerator } ? TypeShapes.SequenceElement(enumerator) : null;
        return OfView(source, type, at) ?? (type is null ? Unknown(at, "element") : Borrow(type, null, at.Syntax, at));
    }

    /// <summary>An element of what a copy shows of itself, <c>copy.Records[0]</c>: numbers computed from it are of that copy.</summary>
    private Value? OfView(Value source, ITypeSymbol? type, IOperation at)
    {
        if (source is not TermValue { Kind: TermKind.Member, Data: ISymbol shown })
            return null;
        type ??= shown switch
        {
            IPropertySymbol property => TypeShapes.SequenceElement(property.Type),
            IFieldSymbol field => TypeShapes.SequenceElement(field.Type),
            _ => null,
        };
        if (type is null || IsNumeric(type) || Context.Shapes.Of(type).HasCopies)
            return null;
        var copies = OwnCopiesOf(source);
        return copies.IsEmpty ? null : Anew(new TermValue(TermKind.Derived, Ids.Of(Frame, at.Syntax, "element"), copies));
    }

    private Value AcquireElement(LazyAcquisition lazy) => AcquireFrom(lazy, "element", isMany: false);

    /// <summary>Elements of a lazy sequence are acquired by the call that made it, wherever it is enumerated.</summary>
    private Value AcquireFrom(LazyAcquisition lazy, string part, bool isMany)
    {
        var frame = Frame;
        if (IsWithin(frame, lazy.Frame))
            Frame = lazy.Frame;
        var source = new Source(SiteKind.Expression, lazy.Call.Syntax, lazy.Call.Syntax.GetLocation(), lazy.Origin, lazy.Contract);
        var made = Make(Context.Shapes.OfMarked(lazy.ElementType), source, part, isMany);
        Frame = frame;
        return made;
    }

    private void Project(int id)
    {
        if (S.Object(id) is not IterationObject { Current: { } current } iteration)
            return;
        ClearFlags(current);
        var value = ProjectThrough(iteration.Source, current);
        if (!S.IsDead && S.Object(id) is IterationObject after)
            S.Put(after with { Current = value });
    }

    private Value ProjectThrough(Value source, Value element) => source switch
    {
        TermValue { Kind: TermKind.Projection } projection => Projected(projection, ProjectThrough(projection[0], element)),
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Filter } filter => LetThrough(filter, element),
        TermValue { Kind: TermKind.Slice, Data: SliceKind.Keys } keys => new TermValue(TermKind.KeyOf, null, ProjectThrough(keys[0], element)),
        TermValue { Kind: TermKind.Slice } slice => ProjectThrough(slice[0], element),
        _ => element,
    };

    private Value Projected(TermValue projection, Value element) => projection.Data switch
    {
        IInvocationOperation query => NextOf(projection, query, element),
        EntryShape shape => Shaped(shape, projection, element),
        Flattened => InvokeClosure(projection[1], new[] { element }, null) is { } inner && S.Object<ContainerObject>(inner) is { Acquires: { } lazy } ? AcquireElement(lazy) : element,
        Outdated => InvokeClosure(projection[1], new[] { element }, null) is { } size ? size is AmountValue number ? number.Map(t => t with { Version = -1 }) : size : element,
        _ => InvokeClosure(projection[1], new[] { element }, null) ?? element,
    };

    private void FoldCurrent(ref IterationObject iteration, Value source, SyntaxNode loop)
    {
        if (iteration.Current is null)
            return;
        var id = iteration.Id;
        var inner = (source as ReferenceValue)?.Id ?? 0;
        S.Forget(key => IsOfRound(key, id));
        S.RemoveMembersOf(owner => IsOfRound(owner, id));

        ForgetKeysOfRound(id);
        PutBack(iteration, source, loop);
        if (iteration.Group is { } left && !IsDraining(iteration.Source) && S.Object<ContainerObject>(source) is { } remaining && (IsReplaced(iteration, left) || !remaining.AllItems.Contains(CurrentOf(left, id))))
        {
            // It was taken out, or replaced.
            var others = iteration.Done.Concat(iteration.ToCome).ToArray();
            var replacements = remaining.Items.Where(i => i is not ConstantValue && !others.Contains(i)).ToArray();
            iteration = iteration with { Done = iteration.Done.Concat(replacements).Distinct().ToImmutableArray(), Current = null, Group = null };
        }
        else if (iteration.Group is { } group)
        {
            var done = group;

            // The collections in an element that was picked for later are not those of the others.
            var mark = CurrentOf(group, id) is var holder && HoldsCollection(holder) && IsPicked(holder, inner) ? " picked" : string.Empty;
            foreach (var item in Rows.IsNumber(group) ? new() : ObjectsIn(group))
            {
                // One that a loop around this one stands at, or has passed, stays itself.
                if (group.Equals(iteration.Current) && S.Objects.Values.Any(around => around is IterationObject { Current: { } stands } outer && around.Id != id && (stands.Equals(group) || outer.Done.Contains(group))))
                    continue;
                var instance = Ids.Derived(id, item, Identities.Current);
                var current = S.Object(instance) is null && S.Object(item) is { IsMany: false } ? item : instance;
                var passed = DoneBy(id, item, current, inner, loop, mark);
                var kept = Ids.Derived(id, item, "kept");
                var isRemembered = S.Object(current) is not null && (IsNamed(current) || IsUnderKept(current, id));
                if (S.Object(kept) is not null && (isRemembered || (!IsNamed(kept) && !IsUnderKept(kept, id))))
                    Recency.Fold(S, kept, DoneBy(id, item, kept, inner, loop, mark), condition => IsAskedAfter(condition, loop));
                if (isRemembered)
                {
                    // The loop remembers it, `previous = batch;`: it stays itself as long as it is the only one.
                    Recency.Rename(S, current, kept);
                    passed = kept;
                }
                else if (S.Object(current) is not null)
                {
                    Recency.Fold(S, current, passed, condition => IsAskedAfter(condition, loop));
                }

                for (var occurrence = 2; S.Object(Ids.Derived(id, item, RoleOf(Identities.Current, occurrence))) is { } another; occurrence++)
                    Recency.Fold(S, another.Id, passed);
                done = Recency.Moved(done, item, passed);
            }

            iteration = (IterationObject)S.Object(id)!;
            iteration = iteration with { Done = InNoOrder(iteration.Done.Append(done).Distinct()), Current = null, Group = null };
        }
        else if (S.Object<CopyObject>(source) is not null)
        {
            var (current, passed) = (Ids.Of(null, id, "entry"), Ids.Of(null, id, "entries done"));
            if (S.Object(current) is not null)
                FoldEntry(id, current, passed, source);
            iteration = (IterationObject)S.Object(id)!;
            iteration = iteration with { Current = null, Done = ImmutableArray.Create<Value>(new ReferenceValue(passed)) };
        }
        else
        {
            iteration = iteration with { Current = null };
        }

        S.Put(iteration);
    }

    private static bool IsOfRound(Value value, int loop) => value.Contains(v => v is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int data } && data == loop);

    /// <summary>What stands under the index is known until the index is another one.</summary>
    private void ForgetKeysOfRound(int loop)
    {
        foreach (var container in S.Objects.Values.OfType<ContainerObject>().Where(c => c.IsUnder(key => IsOfRound(key, loop))).ToArray())
            S.Put(container.WithoutKeys(key => IsOfRound(key, loop)));
    }

    /// <summary>
    /// The summary of the elements done that one belongs to: those that the same collections hold, of which the same is left to do, and which the same numbers count.
    /// </summary>
    private int DoneBy(int iteration, int group, int element, int source, SyntaxNode loop, string mark)
    {
        var passed = Of(element);
        MakeRoom(passed, held => S.Object(held) is CopyObject { IsImprecise: false } or InstanceObject ? Of(held) : held);
        return passed;

        int Of(int id) => Ids.Done(iteration, group, MembershipOf(id, source) + DutiesOf(id) + FlagsOf(id) + ToldOf(id, loop) + mark, CountsOf(id));
    }

    /// <summary>A variable refers to the object itself.</summary>
    private bool IsNamed(int id) => S.Variables.Any(variable => IsAbout(variable.Value, id) && !IsOfUnnamed(variable.Key));

    /// <summary>A member of an object that no variable refers to: one that a collection holds.</summary>
    private bool IsOfUnnamed(Variable variable) =>
        variable.Owner is ReferenceValue owner && S.Object(owner.Id) is InstanceObject && !S.Variables.Any(v => v.Key.Owner is not ReferenceValue && IsAbout(v.Value, owner.Id));

    private static bool IsAbout(Value value, int id) => value.Contains(part => part is ReferenceValue reference && reference.Id == id);

    /// <summary>Another object was stored where the one of the group stood, which nothing leads to any more.</summary>
    private bool IsReplaced(IterationObject iteration, Value group) =>
        iteration.Source is ReferenceValue && iteration.Current is ReferenceValue now && group is ReferenceValue && ObjectsIn(group).All(item =>
            S.Object(item) is { IsMany: true } && Ids.Derived(iteration.Id, item, Identities.Current) is var current && current != now.Id && S.Object(current) is null);

    /// <summary>The one of the group that the iteration stands at.</summary>
    private Value CurrentOf(Value group, int iteration) =>
        NumberOccurrences(group, (id, occurrence) => S.Object(Ids.Derived(iteration, id, RoleOf(Identities.Current, occurrence))) is { } one ? one.Id : id);

    private void End(IterationObject iteration, Value source)
    {
        S.Put(iteration with { Current = null, IsFirst = null, HasNext = null });
        if (S.Object<ContainerObject>(source) is { Acquires: null } container)
            EndOfContainer(iteration, container);
        else if (S.Object<CopyObject>(source) is { } copy)
            EndOfCopy(iteration, copy);
    }

    private void EndOfContainer(IterationObject iteration, ContainerObject container)
    {
        if (iteration.IsPart)
        {
            S.Put(container with { Items = ButKept(container, iteration.Id, iteration.Done).Concat(iteration.ToCome).Distinct().ToImmutableArray() });
            return;
        }

        if (!iteration.HasPassed)
        {
            Assumptions.BecomeEmpty(S, new ReferenceValue(container.Id));
            return;
        }

        // Nothing is left to come: every name for an element now means one that is done.
        LeaveElsewhere(iteration, container);
        foreach (var item in iteration.ToCome.SelectMany(ObjectsIn).Distinct().ToArray())
        {
            var passed = Ids.AllDone(iteration.Id, item).Append(Ids.Derived(iteration.Id, item, "kept")).Where(done => S.Object(done) is not null).ToArray();
            Recency.Remove(S, item);
            Uncount(item, passed);
            if (passed.Length > 1)
                Recency.Split(S, item, passed);
            else if (passed.Length == 1 && S.Objects.Values.Any(around => around is IterationObject { Current: not null } outer && outer.Id != iteration.Id && outer.Done.Concat(outer.ToCome).Any(group => Recency.Mentions(group, item))))
                Recency.Rename(S, passed[0], item);
            else if (passed.Length == 1)
                Recency.Rename(S, item, passed[0]);
            else
                ForgetGroup(item);
        }

        if (S.Object(container.Id) is ContainerObject now && (iteration.HasGroups || iteration.Done.Length > 0))
        {
            var done = ((IterationObject)S.Object(iteration.Id)!).Done;
            S.Put(IsDraining(iteration.Source)
                ? now with { Items = EquatableArray<Value>.Empty, IsExact = true, IsEmpty = true }
                : now with { Items = ButKept(now, iteration.Id, done).Where(v => v is not ConstantValue).ToImmutableArray(), IsExact = false });
        }
    }
}
