using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Slots that are perhaps the same: <c>seen[n] = true; if (seen[2]) return;</c> What was written under the one index may be what is read under the other, or what was there before.
/// So it is with elements under two keys that nothing is known of, <c>all[from].Open = false; all[to].Open = true;</c>
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Of how many slots each is followed by itself where the index may be any of them.</summary>
    private const int MaximumSettledSlots = 4;

    /// <summary>Numbers, texts and conditions that count no bytes, pairs of them, and objects without a copy in them.</summary>
    private bool HoldsPlainValues(ContainerObject container) =>
        container is { Acquires: null, Owner: null } && container.AllItems.All(item => Assumptions.IsPlain(item) || item is TermValue { Kind: TermKind.Tuple } row && row.Arguments.All(Assumptions.IsPlain) || IsPlainObject(item));

    private bool IsPlainObject(Value item) => S.Object<InstanceObject>(item) is { Type: { } type } && !Context.Shapes.Of(type).HasCopies && CopiesIn(item).Count == 0;

    /// <summary>The two may be one index or key: nothing says that they are, nor that they are not.</summary>
    private bool MayBeSameKey(Value one, Value other) =>
        one is TermValue { Kind: TermKind.Tuple } cell && other is TermValue { Kind: TermKind.Tuple } asked && cell.Arguments.Length == asked.Arguments.Length ? cell.Arguments.Zip(asked.Arguments, MayBeSameKey).All(isSame => isSame)
        : !IsOtherKey(one, other) && !(IsCompared(one) && IsCompared(other) && Assumptions.Decide(S, Equality(one, other)) == false);

    /// <summary>What stands under an index where something was written under another one that may be the same; null where that is known, or nothing was.</summary>
    private Value? PerhapsWrittenAt(ContainerObject container, Value key, IOperation at)
    {
        if (HasKeys(at) || container.IsExact || container.Items.Length > 0 || container.Keyed.Length == 0 || IsWrittenThroughout(container) || IsOfLoop(key) || !HoldsPlainValues(container))
            return null;
        var possible = container.Keyed.Where(k => MayBeSameKey(k.Key, key)).Select(k => k.Item).Distinct().ToArray();
        var other = Unknown(at, "perhaps written");
        var found = possible.FirstOrDefault(IsPlainObject) is { } written && _choices.Either() ? written : other;
        if (S.Object(container.Id) is ContainerObject now)
            S.Put(WithKeyed(now, key, found));
        return found;
    }

    /// <summary>Every slot of the array was written.</summary>
    private bool IsWrittenThroughout(ContainerObject array) => array.Filled is { } filled && !filled.Equals(Value.Zero) && SizeOf(new ReferenceValue(array.Id)) is { } size && IsSameKey(filled, size);

    /// <summary>A loop stands there, and in the next round at another.</summary>
    private static bool IsOfLoop(Value key) => key.Contains(part => part is TermValue { Kind: TermKind.Index or TermKind.NextIndex or TermKind.KeyOf });

    /// <summary>Which of a few slots is written, where the index may be any of them.</summary>
    private Value SettleSlot(ContainerObject container, Value key, Value value, IOperation at)
    {
        if (HasKeys(at) || container is not { IsExact: true, Keyed.Length: 0, Items.Length: > 1 and <= MaximumSettledSlots } || key is ConstantValue || !IsCompared(key) || IsOfLoop(key) || !Assumptions.IsPlain(value) || !HoldsPlainValues(container))
            return key;
        OneOf(container, key, at);
        return S.IsDead ? key : SettledIndex(container, key);
    }

    /// <summary>What stands under other keys that may be this one is perhaps written over.</summary>
    private void WriteOverPerhaps(int id, Value key, Value value, IOperation at)
    {
        if (S.Object(id) is not ContainerObject { Keyed.Length: > 1 } container || !Assumptions.IsPlain(value) || !HoldsPlainValues(container))
            return;
        var perhaps = container.Keyed.Where(k => !k.Key.Equals(key) && !k.Item.Equals(value) && Assumptions.IsPlain(k.Item) && MayBeSameKey(k.Key, key)).ToArray();
        if (perhaps.Length > 0)
            S.Put(container with { Keyed = container.Keyed.Select((k, i) => perhaps.Contains(k) ? k with { Item = Unknown(at, "perhaps written over " + i) } : k).ToImmutableArray(), IsTally = false });
    }

    /// <summary>What is stored has a key that an element of an earlier round may have as well.</summary>
    private bool IsUnderSharedKey(Value key, IOperation at) =>
        key is TermValue { Kind: TermKind.Member or TermKind.Size } of && S.Object<CopyObject>(of[0]) is { Whole: 0 } && SharedKeys.IsUsedBy(at);

    /// <summary>What was written to an element's member is old where another element, perhaps the same one, gets another value there.</summary>
    private void ForgetPerhapsWritten(Variable written, Value value)
    {
        if (KeyedPlaceOf(written.Instance) is not { } place)
            return;
        foreach (var other in S.Variables.Where(variable => Equals(variable.Key.Member, written.Member) && !variable.Value.Equals(value)).Select(variable => variable.Key).ToArray())
        {
            if (KeyedPlaceOf(other.Instance) is { } beside && beside[0].Equals(place[0]) && !beside[1].Equals(place[1]) && Assumptions.Decide(S, Equality(beside[1], place[1])) != false)
                S.Remove(other);
        }
    }

    private static TermValue? KeyedPlaceOf(Value? instance) => instance as TermValue is { Kind: TermKind.Member, Data: Question, Arguments.Length: 2 } place ? place : null;

    /// <summary>A set that code asks for its size has one element of two equal ones: <c>new HashSet&lt;string> { from, to }</c></summary>
    private bool IsHeldAlready(ContainerObject set, Value value, IInvocationOperation add)
    {
        if (!set.IsExact || set.Items.Length is 0 or > 3 || value is ConstantValue || !Assumptions.IsPlain(value) || !set.Items.All(Assumptions.IsPlain) || Loops.IsInLoop(add.Syntax) || !NamesAfter(add.Syntax).Overlaps(s_sizeQuestions))
            return false;
        foreach (var item in set.Items)
        {
            if (Choose(Equality(item, value)))
                return true;
        }

        return false;
    }
}
