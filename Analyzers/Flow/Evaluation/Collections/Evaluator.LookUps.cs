using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What stands under a key, or does not, and what is removed by it.</summary>
internal sealed partial class Evaluator
{
    private Value ContainsKey(ContainerObject container, Value key, IOperation at)
    {
        if ((KnownAt(container, key) ?? UnderOwnKey(container, key, at)) is not null)
            return Value.True;
        var isAmong = key is TermValue { Kind: TermKind.Member } ? IsAmong(container, key, at) : null;
        if (isAmong == true)
            return Value.True;
        if (isAmong == false || IsAbsent(container, key))
        {
            MarkAbsent(container.Id, key);
            return Value.False;
        }

        if (_choices.Either())
        {
            if (container.AllItems.Any())
                ItemAt(container, key, at);
            return Value.True;
        }

        MarkAbsent(container.Id, key);
        return Value.False;
    }

    /// <summary>The item under the key; null where there is none.</summary>
    private Value ItemOrNull(ContainerObject container, Value key, IOperation at)
    {
        if ((KnownAt(container, key) ?? UnderOwnKey(container, key, at)) is { } known)
            return known;
        if (!IsAbsent(container, key) && _choices.Either())
            return ItemAt(container, key, at);
        MarkAbsent(container.Id, key);
        return NothingOf(at.Type, at);
    }

    /// <summary>What a look-up gives that finds nothing: the columns of a pair are numbers to count on from.</summary>
    private Value NothingOf(ITypeSymbol? type, IOperation at) => type is { IsTupleType: true } or { IsValueType: true, IsRecord: true } ? DefaultOf(type, at, "nothing") : Value.Null;

    private bool IsAbsent(ContainerObject container, Value key) =>
        container.IsEmpty == true || (container.IsExact && !container.AllItems.Any()) || container.Absent.Any(absent => IsSameKey(absent, AsCompared(container.Id, key)));

    /// <summary>What was moved to another place, <c>list[i] = list[^1];</c>, stays there when its old place is removed.</summary>
    private bool RemovesPlaceOnly(int id, Value key, Value item)
    {
        if (S.Object(id) is not ContainerObject list || list.Present.Count(other => other.Equals(item)) < 2)
            return false;
        if (list is { IsExact: true, Keyed.Length: 0 } && key is ConstantValue { Content: long index } && index >= 0 && index < list.Items.Length)
            S.Put(Changed(list with { Items = list.Items.Items.RemoveAt((int)index) }));
        else if (list.Keyed.Any(k => k.Key.Equals(key) && k.Item.Equals(item)))
            S.Put(Changed(list with { Keyed = list.Keyed.Where(k => !k.Key.Equals(key)).ToImmutableArray() }));
        else
            return false;
        return true;
    }

    private void MarkAbsent(int id, Value? key)
    {
        if (key is not null && S.Object(id) is ContainerObject container)
            S.Put(container with { Absent = container.Absent.Append(AsCompared(id, key)).Distinct().ToImmutableArray() });
    }

    private Value Remove(IInvocationOperation call, IMethodSymbol method, ContainerObject container, Value[] values)
    {
        var output = call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out);
        var key = values.Length == 0 ? Value.Null : ElementOf(values[0]);
        if (key is TermValue { Kind: TermKind.Tuple, Arguments: [_, var paired] } && TakesPair(method) && !container.AllItems.Contains(key))
        {
            // A key with its element: removed where that is what is there.
            if (!container.AllItems.Contains(paired) || !_choices.Either())
                return Value.False;
            RemoveItem(container, item => item.Equals(paired), call);
            CollectNow(call);
            return Value.True;
        }

        if (!IsByKey(method.ContainingType) && method.Name == "Remove" && output is null)
        {
            var isThere = container.AllItems.Contains(key);
            if (!isThere && RemoveAsked(container, key, call) is { } wasThere)
                return wasThere;
            var isSurely = isThere && IsSingle(key) && !Rows.IsNumber(key);
            if (isThere)
                RemoveItem(container, item => item.Equals(key), call);
            else
                RemoveByValue(container, call);

            // It may equal one that is there.
            if (!isThere && S.Object(container.Id) is ContainerObject data && data.Items.Any(item => Assumptions.IsPlain(item) ? item is not ConstantValue || key is not ConstantValue : item is TermValue { Kind: TermKind.Tuple }) && CopiesIn(new ReferenceValue(data.Id)).Count == 0)
                S.Put(Changed(data) with { IsExact = false, IsEmpty = null, Count = null });
            CollectNow(call);
            return isSurely ? Value.True : Unknown(call);
        }

        key = FromStart(container, key);
        var known = KnownAt(container, key) ?? UnderOwnKey(container, key, call);
        if (method.Name == "RemoveAt" && container is { IsExact: true, Keyed.Length: 0 } && key is ConstantValue { Content: long index } && index >= 0 && index < container.Items.Length)
            known = container.Items[(int)index];
        if (known is null && IsAbsent(container, key))
        {
            if (output is not null)
                Assign(output.Value, Value.Null, call);
            return Value.False;
        }

        if (known is not null || _choices.Either())
        {
            var item = known ?? (container.AllItems.Any() ? ItemAt(container, key, call) : Unknown(call));
            var staysElsewhere = RemovesPlaceOnly(container.Id, key, item);
            if (staysElsewhere && method.Name == "RemoveAt")
                return Value.Null;
            if (!staysElsewhere && S.Object(container.Id) is ContainerObject now)
                RemoveItem(now, other => other.Equals(item), call);
            Unown(item, call);
            if (known is null && output is null or { Value: IDiscardOperation })
                BecomeRemoved(key, item, call);
            if (method.Name != "RemoveAt")
                MarkAbsent(container.Id, key);
            else
                MoveUp(container.Id, key, call);
            if (output is not null)
                Assign(output.Value, item, call);
            MarkNotNull(item);
            CollectNow(call);
            return method.ReturnsVoid ? Value.Null : Value.True;
        }

        if (method.Name == "RemoveAt")
            return Impossible();
        MarkAbsent(container.Id, key);
        if (output is not null)
            Assign(output.Value, Value.Null, call);
        return Value.False;
    }

    /// <summary>Those behind the one that was removed are known under the index before theirs.</summary>
    private void MoveUp(int list, Value removed, IOperation at)
    {
        if (S.Object(list) is ContainerObject { Keyed.Length: > 0 } now)
            S.Put(now with { Keyed = now.Keyed.Select(k => StepsBetween(removed, k.Key) > 0 ? k with { Key = Arithmetic(BinaryOperatorKind.Subtract, k.Key, Value.One, at) } : k).ToImmutableArray() });
    }

    /// <summary>The elements from an index on, where each of so many is known by its own; else null.</summary>
    private Value[]? KnownFrom(ContainerObject list, Value index, Value count) =>
        count is ConstantValue { Content: long and > 0 and var length } && list.Keyed.Where(k => StepsBetween(index, k.Key) is { } steps && steps >= 0 && steps < length).Select(k => k.Item).ToArray() is var known && known.Length == length ? known : null;
}
