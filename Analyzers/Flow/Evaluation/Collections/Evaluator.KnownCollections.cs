using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Methods of the BCL's collections and channels on collections that the state follows.</summary>
internal sealed partial class Evaluator
{
    private Value? KnownCollection(IInvocationOperation call, IMethodSymbol method, Value? receiver, Passed[] arguments, Value[] values)
    {
        var target = receiver;
        if (target is null && (method.IsExtensionMethod || method.Name == "SetCount") && values.Length > 0)
        {
            target = values[0];
            values = values.Skip(1).ToArray();
        }

        if (target is TermValue { Kind: TermKind.Task or TermKind.Iterator })
            return null;
        if (method.Name is "GetLength" or "GetUpperBound" && target is not null && values is [ConstantValue { Content: long dimension }] && call.Instance?.Type is IArrayTypeSymbol { Rank: > 1 })
            return method.Name == "GetLength" ? DimensionOf(target, (int)dimension) : new TermValue(TermKind.Subtract, null, DimensionOf(target, (int)dimension), Value.One);
        if (values.Length == 1 && method.Name == "ForEach" && IsSystem(method.ContainingType) && target is not null)
            return ForEach(target, values[0], call) ? Value.Null : null;
        if (values.Length == 1 && method.Name == "ConvertAll" && IsSystem(method.ContainingType) && target is UnknownValue or TermValue { Kind: TermKind.Member } && IsClosure(values[0]))
            return Materialize(call, new TermValue(TermKind.Projection, null, target, values[0]));

        if (method is { Name: "OfType", IsStatic: false, TypeArguments: [var wanted], ContainingType.Name: "ImmutableArray" } && HoldsOnly(call, wanted))
            return target;
        if (target is not null && KnownOfEntries(call, method, ref target, values) is { } ofEntries)
            return ofEntries;
        if (method.Name == "Contains" && call.Instance is IPropertyReferenceOperation { Property.Name: "Keys" } && target is TermValue { Data: SliceKind.Keys } keys && values.Length == 1 && S.Object<ContainerObject>(keys[0]) is { Acquires: null } byKey)
            return ContainsKey(byKey, values[0], call);
        if (target is not null && IsOneToOne(target) && KnownOfSizes(call, method, (TermValue)target, arguments, values) is { } ofSizes)
            return ofSizes;
        if (target is TermValue { Kind: TermKind.Slice } part && KnownOfPart(call, method, part, values) is { } ofPart)
            return ofPart;
        if (method.Name == "Clear" && BeginScratch(call, target))
            return Value.Null;
        if (S.Object<ContainerObject>(target) is not { } container)
            return NodeElsewhere(call, method, target, arguments);
        if (container.Acquires is not null)
            return null;
        if (IsAnsweredAnew(method))
            return KnownImmutable(call, method, container, arguments, values);
        return WithQueriesOver(target!, call, () => KnownCollectionCall(call, method, target!, S.Object<ContainerObject>(target) ?? container, arguments, values));
    }

    private Value? KnownCollectionCall(
        IInvocationOperation call, IMethodSymbol method, Value target, ContainerObject container, Passed[] arguments, Value[] values)
    {
        // A queue of tasks gives these as they are.
        var isAwaited = method.OriginalDefinition.ReturnType.Name is "Task" or "ValueTask";
        if (values.Length > 0 && HasKeys(call))
            values = values.Skip(1).Prepend(ByParts(values[0], call)).ToArray();
        if (HoldsKeys(target, method.ContainingType) && KnownByCopies(call, method, container, values) is { } byCopies)
            return byCopies;
        // What is sent somebody else will look at.
        if (method.Name is "WriteAsync" or "TryWrite" or "SetResult" or "TrySetResult" or "Post" or "SendAsync" && container.Owner is null && ReleasedWithin(values.FirstOrDefault()) is { } sent)
            Use(new ReferenceValue(sent.Id), call);
        Value Result(Value value) => isAwaited ? new TermValue(TermKind.Task, null, value) : value;
        switch (method.Name)
        {
            case "DequeueEnqueue" when values.Length >= 1:
                var (mark, next) = (_held, Hold(values[0]));
                var top = Hold(TakeItem(container, call, fromEnd: false) ?? Dead());
                AddItem(target, S.Get(next) ?? Value.Null, call);
                var taken = S.Get(top) ?? Value.Null;
                Drop(mark);
                return taken;
            case "EnqueueDequeue" when values.Length >= 1:
                AddItem(target, values[0], call);
                return S.Object(container.Id) is ContainerObject both && TakeItem(both, call, fromEnd: false) is { } least ? least : Dead();
            case "Add" when method.ReturnType.SpecialType == SpecialType.System_Boolean && values.Length == 1 && MayHoldEqual(container, values[0], call) && _choices.Either():
                return Value.False;
            case "Add" when method.ReturnType.SpecialType == SpecialType.System_Boolean && values.Length == 1 && (IsRepeat(values[0]) || IsHeldAlready(container, values[0], call)):
                return Value.False;
            case "Add" or "Enqueue" or "Push" or "AddLast" or "AddFirst" or "WriteAsync" or "SetResult" or "Append" or "Post" or "SendAsync" or "Prepend" when values.Length >= 1 && !IsKeyed(method):
                AddItem(target, AddedToSet(container, ElementOf(values[0]), call), call, isLast: method.Name == "Add");
                if (method.Name == "SetResult")
                    Complete(target, call);
                if (method.Name is "AddFirst" or "Prepend")
                    Place(target, ElementOf(values[0]), Value.Zero);
                PlaceAtEnd(target, ElementOf(values[0]), method);
                PlaceByPriority(target, values, call);
                if (method.Name is "AddFirst" or "AddLast" && IsLinkedList(method.ContainingType))
                    return NodeOf(target, ElementOf(values[0]));

                // A set refuses a number or a key that it holds; a copy that was just made it cannot hold.
                return Result(isAwaited || (method.ReturnType.SpecialType == SpecialType.System_Boolean && CopiesIn(values[0]).Count > 0) ? Value.True : Unknown(call));
            case "TryAdd" or "TryWrite" or "TrySetResult" when values.Length >= 1 && !IsKeyed(method):
                if (!container.RefusesNothing && !_choices.Either())
                    return Value.False;
                AddItem(target, values[0], call);
                if (method.Name == "TrySetResult")
                    Complete(target, call);
                return Value.True;
            case "Insert" or "AddBefore" or "AddAfter" when values.Length == 2:
                AddItem(target, values[1], call);
                Place(target, values[1], method.Name == "Insert" ? values[0] : null);
                return method.Name == "Insert" ? Value.Null : NodeOf(target, values[1]);
            case "Add" when values.Length == 2:
                Store(WithoutKey(container, values[0]), values[0], values[1], call, replaces: false);
                return Value.Null;
            case "Contains" when values.Length == 1 && IsAmong(container, AsKey(values[0]), call) is { } isAmong:
                return Value.Boolean(isAmong);
            case "Contains" when values.Length == 1 && IsAmongOthers(container, values[0]) is { } isHeld:
                return isHeld;
            case "Contains" when values.Length == 1 && IsAmongConstants(container, values[0]) is { } isOneOf:
                return isOneOf;
            case "SetValue" when values.Length == 2:
                Store(container, values[1], values[0], call);
                return Value.Null;
            case "SetItem" when values.Length == 2:
                Store(container, values[0], values[1], call);
                return Value.Null;
            case "ContainsKey" when values.Length == 1:
                return ContainsKey(container, values[0], call);
            case "IndexOfKey" or "IndexOf" when values.Length == 1 && IsByKey(method.ContainingType):
                return !ContainsKey(container, values[0], call).Equals(Value.True) ? new ConstantValue(-1L) : PlaceOfElement(KnownAt((ContainerObject)S.Object(container.Id)!, values[0]) ?? Unknown(call));
            case "TryAdd" when values.Length == 2 && KnownAt(container, values[0]) is not null:
                return Value.False;
            case "TryAdd" when values.Length == 2:
                // Where nobody else can add meanwhile, a key that was asked for and is not there is not refused.
                if (!new NewKeys(Frame.Owner.ContainingType).IsUsedBy(call.Syntax) && !(container.Absent.Any(absent => IsSameKey(absent, values[0])) && !method.ContainingType.Name.StartsWith("Concurrent", StringComparison.Ordinal)) && !_choices.Either())
                    return Value.False;
                Store(container, values[0], values[1], call, replaces: false);
                return Value.True;
            case "TryUpdate" when values.Length == 3:
                if (!_choices.Either())
                    return Value.False;
                Store(container, values[0], values[1], call);
                return Value.True;
            case "GetOrAdd" or "GetValue" when values.Length >= 2:
                return GetOrAdd(container, values[0], values[1], call, [.. values.Skip(2)]);
            case "AddOrUpdate" when values.Length >= 3:
                return AddOrUpdate(container, values, call);
            case "AddRange" or "UnionWith" or "SymmetricExceptWith" or "PushRange" or "InsertRange" or "EnqueueRange" when values.Length >= 1:
                // A queue by priority is told the one of them all behind them.
                AddAll(target, values[method.Name == "EnqueueRange" ? 0 : values.Length - 1], call);
                if (method.Name == "EnqueueRange" && values.Length == 1 && S.Object(container.Id) is ContainerObject queue)
                    S.Put(queue with { Items = queue.Items.Select(pair => pair is TermValue { Kind: TermKind.Tuple, Arguments: [var element, _] } ? element : pair).ToImmutableArray() });
                return Value.Null;
            case "Dequeue" or "RemoveFirst" or "Take" or "ReadAsync" or "Receive" or "ReceiveAsync" when method.Name != "Take" || values.Length == 0 || method.Parameters.All(p => p.Type.Name == "CancellationToken"):
                return TakeItem(container, call, fromEnd: false) is { } first ? Result(first) : Dead();
            case "Pop" or "RemoveLast":
                return TakeItem(container, call, fromEnd: true) is { } last ? last : Dead();
            case "TryDequeue" or "TryPop" or "TryTake" or "TryRead" or "TryReceive":
                return TryTake(call, container, fromEnd: method.Name == "TryPop");
            case "WaitToReadAsync":
                return WaitToRead(container, target, call);
            case "Peek" or "First" or "Last" or "ElementAt" or "Single" when values.Length == 0:
                return SomeEnd(container, call, isNext: method.Name == "Peek", fromEnd: method.Name is "Last" || (method.Name == "Peek" && method.ContainingType.Name.Contains("Stack")));
            case "TryGetNonEnumeratedCount" when SizeOf(target) is { } count:
                if (!_choices.Either())
                    return Value.False;
                Assign(call.Arguments[call.Arguments.Length - 1].Value, count, call);
                return Value.True;
            case "TryPeek" or "TryGetValue":
                return TryLook(call, method, container, method.Name == "TryGetValue" && values.Length > 0 ? values[0] : null);
            case "GetValueOrDefault" or "get_Item" when values.Length >= 1:
                return ItemOrNull(container, values[0], call);
            case "GetValueAtIndex" or "GetValue" when values.Length == 1:
                return ElementAt(target, values[0], call);
            case "GetAt" when values.Length == 1:
                return AsPair(ElementAt(target, values[0], call), method.ReturnType);
            case "GetKeyAtIndex" when values.Length == 1:
                return new TermValue(TermKind.KeyOf, null, ElementAt(target, values[0], call));
            case "Remove" or "TryRemove" or "RemoveAt":
                return Remove(call, method, container, values);
            case "RemoveAll" or "RemoveWhere" when values is [TermValue { Kind: TermKind.Closure } isRemoved]:
                RemoveWhere(target, isRemoved, call);
                return Unknown(call);
            case "RemoveRange" when values is [var start, var count] && CollectionsCounting(count).Select(other => HeadOf(container, start, other, call)).FirstOrDefault(found => found is not null) is { } head:
                RemoveSlice(target, head, call);
                return Value.Null;
            case "SetCount" when values.Length == 1 && CopiesIn(target).Count > 0 && SliceOf(target, values[0], null, call) is ReferenceValue tail:
                RemoveSlice(target, tail, call);
                return Value.Null;
            case "RemoveRange" when values.Length == 2 && KnownFrom(container, values[0], values[1]) is { } few:
                RemoveItem(container.Anonymize(k => !few.Contains(k.Item) && StepsBetween(k.Key, values[0]) is not > 0), few.Contains, call);
                CollectNow(call);
                return Value.Null;
            case "RemoveRange" when values.Length == 2 && SliceOf(target, values, 0, call) is ReferenceValue removed:
                RemoveSlice(target, removed, call);
                return Value.Null;
            case "ExceptWith" or "RemoveRange" or "Except" when values.Length == 1 && S.Object<ContainerObject>(values[0]) is { Acquires: null } chosen && chosen.AllItems.All(container.AllItems.Contains):
                RemoveItem(container, chosen.AllItems.Contains, call);
                CollectNow(call);
                return Value.Null;
            case "RemoveAll" or "RemoveRange" or "RemoveWhere" or "ExceptWith" or "IntersectWith":
                foreach (var template in Summarize(container))
                {
                    Unown(Instantiate(template, Ids.Of(Frame, call.Syntax, "removed"), "item"), call);
                    if (S.Object(container.Id) is ContainerObject now)
                        S.Put(now with { IsEmpty = null });
                    CollectNow(call);
                }

                return Unknown(call);
            case "Clear":
            case "Fill" when values is [ConstantValue { IsNull: true }]:
                ClearItems(target, call);
                return Value.Null;
            case "Fill" when values.Length == 1 && FillWith(target, values[0], call):
                return Value.Null;
            case "Find" or "FindLast" when values.Length == 1 && IsClosure(values[0]):
                return OneOf(call, method, target, new[] { target, values[0] }, mayBeMissing: true);
            case "Exists" or "TrueForAll" when values.Length == 1 && AnswerOfAll(call, target, values[0]) is { } answer:
                return answer;
            case "FindIndex" or "FindLastIndex" when values.Length > 0 && IsClosure(values[values.Length - 1]):
                return IndexFound(call, target, values[values.Length - 1]);
            case "IndexOf" or "LastIndexOf" when values.Length > 0 && values[0].Equals(Value.Null):
                return IndexFound(call, target, Value.Null);
            case "IndexOf" when values is [var sought] && container.Items.Contains(sought) && CopiesIn(sought) is [{ IsMany: false }]:
                return PlaceOfElement(sought);
            case "Exists" or "TrueForAll" when values.Length > 0 && IsClosure(values[values.Length - 1]):
                return OneByOne(call, target, values[values.Length - 1]);
            case "ConvertAll" when values.Length == 1 && values[0] is TermValue { Kind: TermKind.Closure }:
                return Materialize(call, new TermValue(TermKind.Projection, null, target, values[0]));
            case "GetConsumingEnumerable" or "ReadAllAsync":
                return new TermValue(TermKind.Slice, SliceKind.Drain, target);
            case "ItemRef" when values.Length == 1:
                return ElementAt(target, values[0], call);
            case "Clone":
                return Cloned(container, call);
            case "ToArray" or "ToList" or "AsSpan" or "AsMemory" or "AsReadOnly" when method.Name is not ("AsSpan" or "AsMemory") || values.Length == 0:
                return method.Name is "ToArray" or "ToList" ? Snapshot(container, call) : target;
            // Another list, which keeps what it holds where the first lets it go.
            case "GetRange" or "Slice" when values.Length == 2 && (method.Name == "GetRange" || method.ContainingType.Name == "List"):
                return Detached(SliceOf(target, values, 0, call), call);
            case "Slice" or "GetRange" or "AsSpan" or "AsMemory" when values.Length > 0:
                return SliceOf(target, values, 0, call);
            case "FindAll" when values.Length == 1 && PassingOf(call, target, values[0]) is { } found:
                return found;
            case "FindAll" when values.Length == 1 && Found(target, values[0], call) is { } passing:
                return passing;
            case "FindAll" or "GetViewBetween":
                return new TermValue(TermKind.Slice, SliceKind.Part, target);
            case "ToImmutable":
                return Snapshot(container, call);
            case "DrainToImmutable" or "MoveToImmutable":
                var moved = Hold(Snapshot(container, call));
                ClearItems(target, call);
                return S.Get(moved);
            case "CopyTo" when values.Length is 1 or 2 && !method.ContainingType.Name.Contains("Stack") && CopiesFew(container, values[0], values.ElementAtOrDefault(1) ?? Value.Zero, call):
                return Value.Null;
            case "CopyTo" when values is [var start, var array, _, var length] && CopiesIn(target).Count > 0:
                AddAll(array, SliceOf(target, [start, length], 0, call), call);
                FillAs(array, length);
                return Value.Null;
            case "CopyTo" when values.Length >= 1:
                if (container.AllItems.All(Assumptions.IsPlain))
                    ForgetNumbersIn(values[0], call);
                AddAll(values[0], target, call);
                FillAs(values[0], container.Filled ?? SizeOf(target));
                return Value.Null;
            case "Reverse" or "Sort" when method.ReturnsVoid:
                LetCall(values.Where(IsClosure), call);
                Reorder(target, isReversed: method.Name == "Reverse" && values.Length == 0);
                return Value.Null;
            case "TrimExcess" or "Complete" or "TryComplete" or "CompleteAdding" or "EnsureCapacity":
                Complete(target, call);
                return Value.Null;
            default:
                return null;
        }

        Value Dead()
        {
            // Taking from an empty collection throws.
            S.IsDead = true;
            return Value.Null;
        }
    }

    private TermValue PlaceOfElement(Value element)
    {
        var position = new TermValue(TermKind.KeyOf, null, element);
        S.Learn(position, S.FactOf(position) with { Minimum = 0 });
        return position;
    }

    /// <summary>Stands for the place that is taken from next: what was looked at there is what is taken.</summary>
    private static readonly ConstantValue s_next = new("next");

    /// <summary>The elements stand elsewhere from here on.</summary>
    private void Reorder(Value? target, bool isReversed)
    {
        if (target is not null)
            ForgetAnswersOf(target);
        if (S.Object<ContainerObject>(target) is not { } container)
            return;
        var isKnown = isReversed && container is { IsExact: true, Keyed.Length: 0 };
        if (!isKnown)
            container = Loosened(container);
        S.Put(container with
        {
            Items = (isKnown ? container.Items.Reverse() : container.AllItems.Distinct()).ToImmutableArray(), IsExact = isKnown,
            Keyed = EquatableArray<KeyedItem>.Empty, Segments = default, IsEmpty = container.IsExact ? !container.AllItems.Any() : container.IsEmpty,
        });
    }

    /// <summary>What was added last stands at an index, or anywhere; those behind it have moved on.</summary>
    private void Place(Value collection, Value added, Value? index)
    {
        if (S.Object<ContainerObject>(collection) is not { } container)
            return;
        ForgetPositions(container);
        var last = container.Items.Length - 1;
        if (container is { IsExact: true, Keyed.Length: 0 } && index is ConstantValue { Content: long and >= 0 and var at } && at <= last && container.Items[last].Equals(added))
            S.Put(container with { Items = container.Items.Items.RemoveAt(last).Insert((int)at, added) });
        else
            S.Put(container.Anonymize(k => !k.Key.Equals(s_last) && !k.Key.Equals(s_next)) with { IsExact = container.IsExact && index is not null && index.Equals(new ConstantValue((long)last)) });
    }

    /// <summary>A key that is there already is refused with an exception: what seems to stand under this one, <c>all.Add(cache.FirstIndex, cache.Take())</c> in a loop, stands under another.</summary>
    private ContainerObject WithoutKey(ContainerObject container, Value key)
    {
        if (container.Keyed.Any(k => IsSameKey(k.Key, key)))
            S.Put(container = container.Anonymize(k => IsSameKey(k.Key, key)) with { IsExact = false });
        return container;
    }

    private static bool IsKeyed(IMethodSymbol method) =>
        (method.Parameters.Length >= 3 && method.ContainingType.Name == "ImmutableInterlocked") || method.Parameters.Length >= 2 && (IsByKey(method.ContainingType) || method.ContainingType.Name == "CollectionExtensions") && method.ContainingType.Name != "PriorityQueue";

    /// <param name="state">What the factory is passed beside the key.</param>
    private Value GetOrAdd(ContainerObject container, Value key, Value value, IOperation at, params Value[] state)
    {
        if (KnownAt(container, key) is null && _choices.Either())
        {
            var added = value is TermValue { Kind: TermKind.Closure } ? InvokeClosure(value, [key, .. state], at) ?? Unknown(at) : value;
            if (!S.IsDead && S.Object(container.Id) is ContainerObject now)
                Store(now, key, added, at, replaces: false);
            MarkNotNull(added);
            return added;
        }

        var existing = container.IsEmpty == true && container.IsExact
            ? Impossible()
            : container.AllItems.Any() ? ItemAt(container, key, at) : at.Type is { } type ? Borrow(type, null, at.Syntax, at) : Unknown(at);
        MarkNotNull(existing);
        return existing;
    }

    private Value AddOrUpdate(ContainerObject container, Value[] values, IOperation at)
    {
        if (KnownAt(container, values[0]) is null && _choices.Either())
        {
            var added = values[1] is TermValue { Kind: TermKind.Closure } factory ? InvokeClosure(factory, [values[0], .. values.Skip(3)], at) ?? Unknown(at) : values[1];
            if (!S.IsDead && S.Object(container.Id) is ContainerObject now)
                Store(now, values[0], added, at, replaces: false);
            return added;
        }

        if (container.IsExact && container.IsEmpty == true)
            return Impossible();
        var old = container.AllItems.Any() ? ItemAt(container, values[0], at) : Unknown(at);
        var updated = InvokeClosure(values[2], [values[0], old, .. values.Skip(3)], at) ?? Unknown(at);
        if (!S.IsDead && S.Object(container.Id) is ContainerObject after)
            Store(after, values[0], updated, at);
        return updated;
    }

    private Value Impossible()
    {
        S.IsDead = true;
        return Value.Null;
    }

    private Value TryTake(IInvocationOperation call, ContainerObject container, bool fromEnd)
    {
        var output = call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out);
        var isExact = container.IsExact && container.Keyed.Length == 0;
        var canTake = isExact ? container.Items.Length > 0 : container.IsEmpty != true && (container.AllItems.Any() || HoldsOthers(container, call));
        var canFail = isExact ? container.Items.Length == 0 : container.IsEmpty != false;
        if (canTake && (!canFail || _choices.Either()))
        {
            var item = TakeItem(container, call, fromEnd);
            if (output is not null)
                Assign(output.Value, item ?? Unknown(call), call);
            MarkNotNull(item);
            return Value.True;
        }

        Assumptions.BecomeEmpty(S, new ReferenceValue(container.Id));
        if (output is not null)
            Assign(output.Value, Value.Null, call);
        return Value.False;
    }

    private void MarkNotNull(Value? value)
    {
        if (value is ReferenceValue reference && S.Object(reference.Id) is { IsNotNull: false } item)
            S.Put(item with { IsNotNull = true });
        else if (value is UnknownValue)
            S.Learn(value, S.FactOf(value) with { IsNull = false });
    }

    private Value WaitToRead(ContainerObject container, Value target, IOperation at)
    {
        if (container.IsEmpty != true && (container.AllItems.Any() || HoldsOthers(container, at)) && _choices.Either())
            return new TermValue(TermKind.Task, null, Value.True);
        if (container is { IsExact: true, Items.Length: > 0 })
            return Impossible();
        Assumptions.BecomeEmpty(S, target);
        return new TermValue(TermKind.Task, null, Value.False);
    }

    private Value SomeEnd(ContainerObject container, IOperation at, bool fromEnd, bool isNext = false)
    {
        if (container.IsExact && container.Keyed.Length == 0 && container.Items.Length > 0)
            return container.Items[fromEnd ? container.Items.Length - 1 : 0];
        if (isNext && KnownAt(container, s_next) is { } next)
            return next;
        return OneEntry(SomeItem(container, isNext ? s_next : null, at), at) ?? (at.Type is { } type ? Borrow(type, null, at.Syntax, at) : Unknown(at));
    }

    private Value TryLook(IInvocationOperation call, IMethodSymbol method, ContainerObject container, Value? key)
    {
        var output = call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out);
        if (key is not null && container is { Owner: not null, Absent.Length: > 0 } && method.ContainingType.Name == "ConcurrentDictionary")
            S.Put(container = container with { Absent = default });
        var known = key is null ? null : KnownAt(container, key) ?? UnderOwnKey(container, key, call);
        var canFind = known is not null || (key is null ? container.IsEmpty != true && (!container.IsExact || container.AllItems.Any()) : !IsAbsent(container, key));
        var canFail = known is null && (key is not null || container.IsEmpty != false);
        if (canFind && (!canFail || _choices.Either()))
        {
            var item = known ?? (key is null ? SomeEnd(container, call, fromEnd: method.ContainingType.Name.Contains("Stack"), isNext: true) : ItemAt(container, key, call));
            if (output is not null)
                Assign(output.Value, item, call);
            MarkNotNull(item);
            return Value.True;
        }

        if (key is null && method.Name == "TryPeek")
            Assumptions.BecomeEmpty(S, new ReferenceValue(container.Id));
        MarkAbsent(container.Id, key);
        if (output is not null)
            Assign(output.Value, NothingOf(output.Value.Type, call), call);
        return Value.False;
    }
}
