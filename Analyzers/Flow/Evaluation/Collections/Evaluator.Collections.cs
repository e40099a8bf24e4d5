using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What collections hold, and what putting in and taking out does to it.</summary>
internal sealed partial class Evaluator
{
    private const int MaximumKeyedItems = 12;
    private const int MaximumVersion = 5;

    private Value? SizeOf(Value value) => AsEntries(value) is var entries && !ReferenceEquals(entries, value) && OwnSizeOf(entries) is { } ofCopy ? ofCopy : OwnSizeOf(value);

    private Value? OwnSizeOf(Value value)
    {
        switch (value)
        {
            case ReferenceValue reference when S.Object(reference.Id) is ContainerObject container:
                return container.IsExact && !container.Items.Any(i => S.Object(i is ReferenceValue r ? r.Id : 0) is { IsMany: true })
                    ? new ConstantValue((long)(container.Items.Length + container.Keyed.Length))
                    : container.Length ?? (container.IsEmpty == true ? Value.Zero : (Value?)null) ?? new TermValue(TermKind.Size, container.Version, reference);
            case ReferenceValue reference when S.Object(reference.Id) is CopyObject copy:
                return new TermValue(TermKind.Size, copy.Version, reference);
            case TermValue { IsView: true } view when S.Object<CopyObject>(view[0]) is { } viewed && IsOfEntries((IPropertySymbol)view.Data!, viewed):
                return SizeOf(view[0]);
            case TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole or SliceKind.Keys } slice:
                return SizeOf(slice[0]);
            case TermValue { Kind: TermKind.Slice, Data: SliceKind.Part, Arguments: [var all] } when S.Object<ContainerObject>(all) is { Acquires: null, IsExact: false } some:
                return new TermValue(TermKind.Size, some.Version, value);
            case TermValue { Kind: TermKind.Projection } projection:
                return SizeOf(projection[0]);
            default:
                return SizeOfRest(value);
        }
    }

    /// <summary>A span of the copy's entries, as long as the copy; others, of a key or a checksum, are not.</summary>
    private static bool IsOfEntries(IPropertySymbol span, CopyObject copy) =>
        TypeShapes.SequenceElement(copy.Site.Type) is { } entry && span.Type is INamedTypeSymbol { TypeArguments: [var element] } && SymbolEqualityComparer.Default.Equals(element, entry);

    /// <summary>The least or greatest of a sorted set; null where it is empty.</summary>
    private Value Extreme(ContainerObject sorted, IOperation at)
    {
        var isEmpty = sorted.IsExact ? !sorted.AllItems.Any() : sorted.IsEmpty ?? !_choices.Either();
        if (isEmpty)
        {
            Assumptions.BecomeEmpty(S, new ReferenceValue(sorted.Id));
            return Value.Null;
        }

        var found = SomeItem(sorted, null, at) ?? Unknown(at);
        MarkNotNull(found);
        return found;
    }

    private Value ForceLazy(ContainerObject lazy, IOperation at)
    {
        var item = lazy.Items.Length > 0 ? lazy.Items[0] : null;
        if (item is TermValue { Kind: TermKind.Closure } closure)
        {
            var value = InvokeClosure(closure, Array.Empty<Value>(), at) ?? Unknown(at);
            if (!S.IsDead && S.Object(lazy.Id) is ContainerObject now)
            {
                S.Put(now with { Items = ImmutableArray.Create(value) });
                TakeIn(now, value, at);
            }

            return value;
        }

        foreach (var id in item is null ? new List<int>() : ObjectsIn(item))
            S.Put(Recency.Renumber(S.Object(id)!, id, isMany: false));
        return item ?? Unknown(at);
    }

    private Value ReadElement(Value collection, Value[] keys, IOperation at)
    {
        Use(collection, at);
        if (at is IPropertyReferenceOperation { Instance.Type: var type } && HoldsKeys(collection, type))
            return Unknown(at);
        return keys.Length == 1 ? ElementAt(collection, HasKeys(at) ? ByParts(keys[0], at) : keys[0], at) : ElementAt(collection, new TermValue(TermKind.Tuple, "key", keys.ToImmutableArray()), at);
    }

    private Value ReadImplicitIndexer(IImplicitIndexerReferenceOperation operation)
    {
        var instance = Evaluate(operation.Instance);
        if (operation is { IndexerSymbol: { } indexer, Type: { } type } && Contracts.For(indexer).Tracks is { } tracks)
        {
            // A marked `this[int]` or `Slice` makes a copy by `log[^1]` and `log[1..3]` too.
            Evaluate(operation.Argument);
            return Acquire(type, tracks, operation, indexer);
        }

        Use(instance, operation);
        if ((operation.IndexerSymbol as IMethodSymbol ?? (operation.IndexerSymbol as IPropertySymbol)?.GetMethod) is { } reader && IsInlined(reader) && HandsOut(reader) &&
            Inline(reader, operation, instance, [.. reader.Parameters.Select(position => Unknown(operation, position.Name))], []) is { } made)
        {
            return made;
        }

        return IsRange(operation.Argument.Type) ? AsShared(RangeBy(instance, Evaluate(operation.Argument), operation)) : ElementAt(instance, Evaluate(operation.Argument), operation);
    }

    private Value ElementAt(Value collection, Value key, IOperation at, bool isProjected = false)
    {
        if (DrainAhead(collection) is { Current: { } ahead })
            return ahead;
        if (key.Equals(Value.Zero) && RestOf(collection) is { } rest)
            return FrontOf(rest, Value.One);
        key = InRing(collection, InGrid(collection, key));
        if (S.Object<ContainerObject>(collection) is { } sums && RunningSumAt(sums, key, at) is { } sum)
            return sum;
        if (!(key is TermValue { Kind: TermKind.Index, Data: int loop } && S.Object(loop) is IterationObject over && RunsOver(over, collection)))
            collection = AsEntries(collection);
        else if (collection is TermValue { Data: SliceKind.Part } && over is { Current: { } reached } && collection.Equals(over.Base))
            return reached;
        if (collection is TermValue { Kind: TermKind.Slice or TermKind.Projection } view)
            return ProjectThrough(view, ElementAt(Underlying(view), view.Kind == TermKind.Slice && view.Data is not (SliceKind.Whole or SliceKind.Keys) ? Unknown(at, "sliced key") : key, at, IsProjected(view)));
        if (key is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { Current: { } current } iteration &&
            RunsOver(iteration, collection) && !(at is IPropertyReferenceOperation { Instance.Type.Name: "List" or "IList" } && WasTakenOut(iteration)) && (isProjected || !IsNumeric(EntryType(at)) || S.Object<CopyObject>(collection) is null))
        {
            return current;
        }

        if (FromOtherEnd(collection, key, at) is { } fromEnd)
            return fromEnd;
        if (key is TermValue { Kind: TermKind.KeyOf } of && S.Object<CopyObject>(of[0]) is { } placed &&
            (placed.Whole != 0 ? collection.Equals(new ReferenceValue(placed.Whole)) : !HasKeys(at) && S.Object<ContainerObject>(collection)?.Items.Contains(of[0]) == true))
        {
            return of[0];
        }

        if (key is TermValue { Kind: TermKind.Index, Data: int running } && BesideCurrent(running, collection) is { } beside)
            return beside;
        if (S.Object<ContainerObject>(collection) is { } container)
            return OneEntry(NumberInStep(container, key) ?? ItemAt(container, key, at), at)!;
        if (S.Object<CopyObject>(collection) is { } copy &&
            (NextEntry(copy, AsNext(key, out var met), at, isProjected, met) ?? EntryOf(copy, Ids.Of(Frame, at.Syntax, "some entry"), at, RangeOfEntry(copy, key, at), isProjected)) is { } entry)
        {
            return entry;
        }

        return NumberUnder(collection, key) ?? OfView(collection, at.Type, at) ?? FoundElement(collection, key, at) ?? (at.Type is { } type ? Borrow(type, null, at.Syntax, at) : Unknown(at));
    }

    /// <summary>The collection with another content: what was read of its size before is another number, beyond a few changes any.</summary>
    private ContainerObject Changed(ContainerObject container)
    {
        ForgetAnswersOf(new ReferenceValue(container.Id));
        var unmeasured = container.Anonymize(k => k.Key.Contains(part => IsSize(part, container.Id))) with { Count = null, KeysFrom = null };
        S.Put(unmeasured);
        if (ForgetUnkeptSizes(container.Id))
            return unmeasured;
        if (container.Version < MaximumVersion)
            return container with { Version = container.Version + 1, Count = null, KeysFrom = null };
        var size = new TermValue(TermKind.Size, container.Version, new ReferenceValue(container.Id));
        var any = new UnknownValue(Ids.Of(null, size, "earlier size"));
        S.Forget(key => key.Contains(part => part.Equals(any)));
        S.Rewrite(Aged);
        return (ContainerObject)State.RewriteObject(container with { Count = null, KeysFrom = null }, Aged);

        Value? Aged(Value value) => value.Equals(size) ? any : null;
    }

    /// <summary>What is known of the sizes of a collection will not be asked again where nobody has kept one; false where somebody has.</summary>
    private bool ForgetUnkeptSizes(int collection)
    {
        if (S.Holds(value => IsSize(value, collection)))
            return false;
        S.Forget(key => key.Contains(part => IsSize(part, collection)));
        return true;
    }

    private static bool IsSize(Value value, int collection) => value is TermValue { Kind: TermKind.Size, Arguments: [ReferenceValue measured] } && measured.Id == collection;

    private static ContainerObject WithKeyed(ContainerObject container, Value key, Value item)
    {
        var others = container.Keyed.Where(k => !k.Key.Equals(key)).ToImmutableArray();
        var items = container.Items.Items;
        if (others.Length >= MaximumKeyedItems)
        {
            items = items.Add(others[0].Item);
            others = others.RemoveAt(0);
        }

        return container with { Items = items, Keyed = others.Add(new KeyedItem(key, item)), IsEmpty = false };
    }

    private void WriteElement(Value collection, Value[] keys, Value value, IOperation at)
    {
        if (ReplacesEntry(collection, value, at))
            return;
        if (S.Object<ContainerObject>(collection) is not { } container)
        {
            ForgetAnswersOf(collection);
            LeaveToCallers(collection, value);
            PutNumber(collection, keys, value);
            if (keys is [var place])
                PutStruct(collection, place, value, at);
            return;
        }

        var key = keys.Length > 1 ? new TermValue(TermKind.Tuple, "key", keys.ToImmutableArray()) : HasKeys(at) ? ByParts(keys[0], at) : keys[0];
        Store(container, key, value, at);
    }

    private void Store(ContainerObject container, Value key, Value value, IOperation at, bool replaces = true)
    {
        if (StoresRunningSum(container, value, at) || StoresKey(new ReferenceValue(container.Id), key, value, at) || IsTallied(container, value) || MovesToFront(container, value, at) || IsSwappedByHand(container, value, at))
            return;
        value = container.Owner is not null && value is TermValue { Kind: TermKind.Node } ? LooseNode(ElementOf(value)) : WithoutCounts(value, at);
        if (IsInFullArray(container, at) && container.Keyed.Any(k => k.Item.Equals(value) && !MayBeSameKey(k.Key, key)) && IsRepeatable(value, at))
            value = Repeat(value, at);
        var isFilling = IsFilledBy(container, key);
        if (container.Absent.Contains(key))
            container = WithoutKey(container, key);
        key = SettledIndex(container, FromStart(container, InRing(new ReferenceValue(container.Id), InGrid(new ReferenceValue(container.Id), AsCompared(container.Id, key)))));
        key = container.Keyed.FirstOrDefault(k => IsSameKey(k.Key, key) || (key is TermValue { Kind: TermKind.KeyOf } own && own[0].Equals(k.Item))).Key ?? key;
        key = SettleSlot(container, key, value, at);
        if (S.IsDead)
            return;
        if (container.Length is { } length && (key is ConstantValue { Content: long and < 0 } || IsAtLeast(key, length)))
        {
            // There is no such element: it throws.
            S.IsDead = true;
            return;
        }

        Value? old = container.Keyed.FirstOrDefault(k => k.Key.Equals(key)).Item;
        var isThere = KnownAt(container, key) is not null;
        if (container.IsExact && container.Keyed.Length == 0 && key is ConstantValue { Content: long index } && index >= 0 && index < container.Items.Length)
        {
            old = container.Items[(int)index];
            S.Put(Changed(container) with { Items = container.Items.Items.SetItem((int)index, value) });
        }
        else if (key is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { Current: { } current } iteration &&
                 RunsOver(iteration, new ReferenceValue(container.Id)))
        {
            old = current;
            if (value.Equals(current))
                return;
            S.Put(iteration with { Current = value });
            S.Put(container with
            {
                IsEmpty = false,
                Items = container is { IsExact: true, Keyed.Length: 0 } && iteration.Position >= 1 && iteration.Position <= container.Items.Length
                    ? container.Items.Items.SetItem(iteration.Position - 1, value)
                    : container.Items.Select(i => i.Equals(current) ? value : i).Append(value).Distinct().ToImmutableArray(),
            });
        }
        else if (key is TermValue { Kind: TermKind.KeyOf } of && container.Items.Contains(of[0]))
        {
            old = of[0];
            S.Put(container with { Items = container.Items.Select(i => i.Equals(old) ? value : i).Distinct().ToImmutableArray() });
        }
        else if (LetGoAt(container, key) is { } letGo)
        {
            // The slot keeps what it holds, or that has got another slot since.
            if (value.Equals(letGo))
                return;
            S.Remove(LetGoBy(container));
            old = container.Present.Contains(letGo) ? null : letGo;
            foreach (var copy in CopiesIn(letGo).Where(copy => copy.IsPending))
                S.Put(copy with { TakenAt = at.Syntax.GetLocation() });
            if (value is not ConstantValue { IsNull: true })
                S.Put(WithKeyed(Changed(container), key, value));
        }
        else
        {
            // What an owned collection held under a key before is not known to be absent, nor is what an earlier round put into a ring.
            if (old is null && replaces && !container.Absent.Contains(key) && !(container.Length is null && new NewKeys(Frame.Owner.ContainingType).IsUsedBy(at.Syntax) && !EmptiesSlot(at, value)) && (MustReplace(container, key, at) || IsInFullArray(container, at) ||
                (container.Owner is not null ? !container.IsExact && !key.Equals(container.Filled) && !IsRoomOfRing(container, key, value, at) : (SlotWrites.MayComeRound(at.Syntax) || IsUnderSharedKey(key, at)) && _choices.Either())))
            {
                old = SomeItem(container.Whole(), key, at);
            }

            // Where one element takes the place of another there are as many as before.
            if (S.Object(container.Id) is not ContainerObject now)
                return;
            if (old is not null && now is { IsExact: true, Keyed.Length: 0 } && now.Items.Items.IndexOf(old) is >= 0 and var place)
                S.Put(now with { Items = now.Items.Items.SetItem(place, value) });
            else
                S.Put(WithKeyed(old is null ? WithOneMore(now, key, value, at) : now, key, value) with { Absent = now.Absent.Where(a => !a.Equals(key)).ToImmutableArray() });
        }

        if (replaces)
            WriteOverPerhaps(container.Id, key, value, at);
        if (container.Filled is { } filled && S.Object(container.Id) is ContainerObject after)
            S.Put(after with { Filled = filled.Equals(key) ? value is ConstantValue { IsNull: true } ? filled : Arithmetic(BinaryOperatorKind.Add, key, Value.One, at) : isThere || isFilling ? after.Filled : null });
        Unown(old is not null && !old.Equals(value) ? old : null, at);
        TakeIn(container, value, at);
        if (container.Owner is not null && old is not null)
            CollectNow(at);
    }

    private ContainerObject WithOneMore(ContainerObject container, Value key, Value value, IOperation at)
    {
        var keys = KeysAfterAdding(container, key);
        var changed = Changed(container);
        return changed with
        {
            Items = changed.Items.Distinct().ToImmutableArray(),
            IsExact = changed.IsExact && (container.IsTally || !changed.HasEqualData()),
            Count = CountAfterAdding(container, at, isByKeys: keys is not null),
            KeysFrom = keys,
            IsTally = container.IsTally && (value is not AmountValue || !SlotWrites.IsUnderCounter(at.Syntax)),
        };
    }

    /// <summary>A list grows by other means: under an index there is an element already, which a loop that counts through a list of nulls tells by the rounds.</summary>
    private static bool MustReplace(ContainerObject container, Value key, IOperation at) =>
        container is { Length: null, Owner: null } &&
        at is IAssignmentOperation { Target: IPropertyReferenceOperation { Property: { IsIndexer: true, ContainingType.TypeArguments.Length: 1 } } or IImplicitIndexerReferenceOperation } &&
        (key.Contains(part => part is TermValue { Kind: TermKind.Size }) || !Loops.IsInLoop(at.Syntax));

    /// <summary>What is put into an owned collection is its owner's duty.</summary>
    private void TakeIn(ContainerObject container, Value value, IOperation at)
    {
        if (container.Owner is not { } owner)
            return;
        Move(value, owner.Portion, at.Syntax.GetLocation(), place: owner);
        if (S.Object<ContainerObject>(value) is { } inner)
            S.Put(inner with { Owner = owner });
    }

    private void AddItem(Value collection, Value value, IOperation at, bool isLast = false)
    {
        if (S.Object<ContainerObject>(collection) is not { } container)
            return;

        if (JoinsEntries(container, value))
            return;

        // A number of an entry, `keys.Add(entry.Index)`: which entry's it is nobody asks of the collection.
        if (value is TermValue { Kind: TermKind.Member, Subject: { } subject } && S.Object<CopyObject>(subject) is { Whole: not 0 })
            value = Unknown(at, "of an entry");
        value = AsRunningSum(container.Id, AsKey(value), at);
        container = Loosened(container);
        var isExact = container.IsExact && container.Items.Length < MaximumExactItems && !IsEntries(value) && (container.IsTally || !container.HasEqualData()) &&
                      (!container.Items.Contains(value) || (container is { IsTally: true, Items.Length: < MaximumTallies } && value is ConstantValue && !Loops.IsInLoop(at.Syntax)) || ((IsOneCopy(value) || value is TermValue { Kind: TermKind.Closure, Arguments: [var target] } && IsOneCopy(target)) && !IsSet(at) && container.Items.Count(i => i.Equals(value)) == 1));

        // Only a queue is taken from where nothing is added.
        if (at is not IInvocationOperation { TargetMethod: { Name: "Enqueue", ContainingType.Name: "Queue" or "ConcurrentQueue" } })
            container = container.Anonymize(k => k.Key.Equals(at is IInvocationOperation { TargetMethod: { Name: "AddLast", ContainingType.Name: "LinkedList" } } ? s_last : s_next));
        if (!isExact && IsAddedAgain(container, value, at))
            value = Repeat(value, at);
        var count = CountAfterAdding(container, at);
        // What a filter has let through is not all that it would now.
        S.Put(Changed(container) with { IsExact = isExact, IsTally = container.IsTally && value is ConstantValue, IsEmpty = IsEntries(value) && container.IsEmpty != false ? null : false, Count = IsEntries(value) ? null : count, Halves = default });
        var longer = (ContainerObject)S.Object(container.Id)!;
        S.Put(isLast && SizeOf(collection) is TermValue { Kind: TermKind.Size } size
            ? WithKeyed(longer, new TermValue(TermKind.Subtract, null, size, Value.One), value)
            : !isExact && longer.Items.Contains(value) && !IsStoredAgain(longer, value, at) ? longer : longer with { Items = longer.Items.Items.Add(value) });
        if (IsEntries(value) && S.Object(container.Id) is ContainerObject all)
            S.Put(all with { Items = WithSharesJoined([.. all.Items]).ToImmutableArray() });
        TakeIn(container, value, at);
    }

    private bool IsOneCopy(Value value) => S.Object<CopyObject>(value) is { IsMany: false, IsBorrowed: false };

    /// <summary>Takes an item out; the first, the last or any.</summary>
    private Value? TakeItem(ContainerObject container, IOperation at, bool fromEnd)
    {
        if (container.IsExact && container.Keyed.Length == 0)
        {
            if (container.Items.Length == 0)
                return null;
            var index = fromEnd ? container.Items.Length - 1 : 0;
            var item = container.Items[index];
            var rest = container.Items.Items.RemoveAt(index);
            S.Put(Changed(container) with { Items = rest, IsEmpty = rest.IsEmpty, Count = CountAfterTaking(container) });
            Unown(item, at);
            return item;
        }

        var end = at is IInvocationOperation { TargetMethod.Name: "RemoveLast" } ? s_last : s_next;
        if (KnownAt(container, end) is { } next)
        {
            S.Put(Changed(container) with { Keyed = container.Keyed.Where(k => !k.Key.Equals(end)).ToImmutableArray(), IsEmpty = null, Count = CountAfterTaking(container) });
            Unown(next, at);
            return next;
        }

        if (HoldsOthers(container, at))
        {
            S.Put(Changed(container) with { IsEmpty = null, Count = CountAfterTaking(container) });
            return Unknown(at);
        }

        if ((StoodAt(container) ?? StoodAtInSnapshot(container, at)) is not { } one)
        {
            var groups = WithoutNewest(container, Summarize(container), at);
            if (groups.IsEmpty || _choices.From(() => groups) is not { } template)
                return null;
            one = IsSingle(template) ? template : Instantiate(template, Ids.Of(Frame, at.Syntax, "taken"), "item");
            if (!one.Equals(template))
                EnterElsewhere(new ReferenceValue(container.Id), template, one);
        }

        if (S.Object(container.Id) is ContainerObject now)
        {
            S.Forget(key => key.Contains(part => part is TermValue { Kind: TermKind.Size } size && size[0].Equals(new ReferenceValue(now.Id))));
            S.Put(now with { IsEmpty = null, Items = now.Items.Where(i => !i.Equals(one)).ToImmutableArray(), Count = CountAfterTaking(container) });
        }

        Unown(one, at);
        return one;
    }

    private void RemoveItem(ContainerObject container, Func<Value, bool> matches, IOperation at)
    {
        var removed = container.AllItems.Where(matches).ToArray();
        ForgetPositions(container);

        // What is there a second time owes nothing, so that nothing else would lead to it again.
        var changed = Changed(container.Keyed.Any(k => IsRepeat(k.Item)) ? container.Anonymize(k => IsRepeat(k.Item)) : container);
        S.Put(changed with
        {
            Items = changed.Items.Where(i => !matches(i)).ToImmutableArray(),
            Keyed = changed.Keyed.Where(k => !matches(k.Item)).ToImmutableArray(),
            IsEmpty = null,
            KeysFrom = container.KeysFrom,
        });
        foreach (var iteration in S.Objects.Values.OfType<IterationObject>().Where(i => Underlying(i.Source).Equals(new ReferenceValue(container.Id)) && i.Done.Any(matches)).ToArray())
            S.Put(iteration with { Done = iteration.Done.Where(i => !matches(i)).ToImmutableArray() });
        foreach (var item in removed)
            Unown(item, at);
    }

    private void ClearItems(Value? collection, IOperation at)
    {
        if (S.Object<ContainerObject>(collection) is not { } container)
            return;
        var items = container.AllItems.ToArray();
        S.Put(Changed(container) with { Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, Beyond = default, IsExact = true, IsEmpty = true });
        foreach (var item in items)
            Unown(item, at);
        CollectNow(at);
    }

    /// <summary>The sum of what every item counts.</summary>
    private Value SumOf(ContainerObject container, Func<Value, Value> measure) =>
        container.AllItems.Select(measure).OfType<AmountValue>().Aggregate(AmountValue.Empty, (sum, amount) => AmountValue.Plus(sum, amount));
}
