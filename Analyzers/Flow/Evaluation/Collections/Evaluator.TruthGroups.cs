using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Elements that are grouped by a truth value: those for which the condition holds, and the others, are all there are.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>ToLookup(batch => batch.IsEmpty)</c>, and <c>GroupBy(batch => batch.IsEmpty)</c> where a dictionary is made of the groups.</summary>
    /// <param name="source">What is grouped; one that makes its elements has made them from here on.</param>
    private Value? Parted(IInvocationOperation call, ref Value source, Value condition)
    {
        if (call.TargetMethod.TypeArguments is not [_, { SpecialType: SpecialType.System_Boolean }] || !IsClosure(condition) || (call.TargetMethod.Name == "GroupBy" && !IsKeyedByGroup(call)))
            return null;
        if (source is not ReferenceValue || IsAcquiring(source))
            source = Enumerate(source, call);
        if (IsFew(source))
            return PartedOneByOne(call, source, condition);
        var mark = _held;
        Hold(source);
        var parts = PartedByCondition(call, source, condition);
        Drop(mark);
        return parts;
    }

    private ReferenceValue? PartedByCondition(IInvocationOperation call, Value source, Value condition)
    {
        if (S.Object<ContainerObject>(source) is not { Acquires: null, IsExact: false } || PredicateOf(condition, call) is not { } predicate || Filtered(source, condition, call) is not ReferenceValue passing)
            return null;
        Hold(passing);
        var others = Filtered(source, condition, call, Not);
        Hold(others);
        if (AsksWhetherThere(predicate))
        {
            AnswerEach(passing, isPassing: true);
            AnswerEach(others, isPassing: false);
        }

        return others is not ReferenceValue || S.IsDead ? null : ByTruth(call, passing, others);

        // What is empty owes nothing.
        void AnswerEach(Value group, bool isPassing) => Accumulate(group, call, Value.Null, (_, element) =>
        {
            if (!S.IsDead && InvokeClosure(condition, new[] { element }, call) is { } answer && !S.IsDead && Choose(answer) != isPassing)
                S.IsDead = true;
            return Value.Null;
        });
    }

    /// <summary>The entries of one copy, <c>batch.ToLookup(entry => entry.Term > 3, entry => entry.Size)</c>: two parts that are all of them together.</summary>
    private ReferenceValue? EntriesByTruth(IInvocationOperation call, Value source, Value[] values)
    {
        if (call.TargetMethod.TypeArguments is not [_, { SpecialType: SpecialType.System_Boolean }, ..] || S.Object<CopyObject>(Underlying(source)) is not { IsBorrowed: false } || (values.Length == 3 && !Takes(call, 2, "elementSelector")))
            return null;
        return Filtered(source, values[1], call) is TermValue { Arguments.Length: 2 } passing && Filtered(source, values[1], call, Not) is TermValue { Arguments.Length: 2 } others ? ByTruth(call, Shown(passing), Shown(others)) : null;

        TermValue Shown(TermValue part) => values.Length == 3 ? new TermValue(TermKind.Projection, null, part, values[2]) : part;
    }

    /// <summary>Few elements are asked one by one.</summary>
    private ReferenceValue PartedOneByOne(IInvocationOperation call, Value source, Value condition)
    {
        var mark = _held;
        var (passing, others) = (new List<Variable>(), new List<Variable>());
        foreach (var held in S.Object<ContainerObject>(source)!.Present.Select(Hold).ToArray())
        {
            var passes = InvokeClosure(condition, new[] { S.Get(held) ?? Value.Null }, call) is { } answer ? Choose(answer) : _choices.Either();
            (passes ? passing : others).Add(held);
        }

        var first = Hold(GroupOf(passing, "passing"));
        var second = Hold(GroupOf(others, "others"));
        var parts = ByTruth(call, S.Get(first)!, S.Get(second)!);
        Drop(mark);
        return parts;

        Value GroupOf(List<Variable> held, string part) => MakeContainer(call.Syntax, held.Select(one => S.Get(one) ?? Value.Null).ToArray(), part: part);
    }

    private ReferenceValue ByTruth(IInvocationOperation call, Value passing, Value others)
    {
        var parts = MakeContainer(call.Syntax, Enumerable.Empty<Value>(), part: "parted");
        S.Put(((ContainerObject)S.Object(parts.Id)!) with { IsEmpty = null, Keyed = ImmutableArray.Create(new KeyedItem(Value.True, passing), new KeyedItem(Value.False, others)) });
        return parts;
    }

    /// <summary><c>GroupBy(…).ToDictionary(group => group.Key, …)</c></summary>
    private static bool IsKeyedByGroup(IInvocationOperation call) =>
        call.Syntax.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ToDictionary" or "ToImmutableDictionary" or "ToFrozenDictionary", Parent: InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: LambdaExpressionSyntax { Result: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Key" } } }, ..] } };

    /// <param name="selector">What is kept of each element; null where that is the element.</param>
    private Value? DictionaryOf(IInvocationOperation call, Value source, Value? selector)
    {
        if (DictionaryOfParts(call, source, selector) is { } ofParts)
            return ofParts;
        var kept = selector is null ? source : new TermValue(TermKind.Projection, null, source, selector);
        return selector is not null && IsOfNumbers(kept, call) ? Enumerate(kept, call) : Materialize(call, kept);
    }

    /// <summary>The dictionary of both groups, or of the one that there is where no element is in the other; null where they are other groups.</summary>
    private Value? DictionaryOfParts(IInvocationOperation call, Value source, Value? selector)
    {
        if (S.Object<ContainerObject>(source) is not { Items.Length: 0, Keyed: { Length: 2 } parts } || !parts.Any(part => part.Key.Equals(Value.True)) || !parts.Any(part => part.Key.Equals(Value.False)))
            return null;
        var mark = _held;
        var groups = parts.Select(part => (part.Key, Held: Hold(part.Item))).ToArray();
        var (present, absent) = (new List<(Value Key, Variable Held)>(), new List<Value>());
        foreach (var (key, held) in groups)
        {
            var group = S.Get(held)!;
            if (IsThere(group))
                present.Add((key, selector is null ? held : Hold(InvokeClosure(selector, new[] { group }, call) ?? group)));
            else
                absent.Add(key);
        }

        var made = MakeContainer(call.Syntax, Enumerable.Empty<Value>(), part: "by truth");
        S.Put(((ContainerObject)S.Object(made.Id)!) with
        {
            IsEmpty = present.Count == 0,
            Keyed = present.Select(one => new KeyedItem(one.Key, S.Get(one.Held) ?? Value.Null)).ToImmutableArray(),
            Absent = absent.ToImmutableArray(),
        });
        Drop(mark);
        return made;
    }

    /// <summary>There is no group without elements.</summary>
    private bool IsThere(Value group)
    {
        if (S.Object<ContainerObject>(group) is not { } elements)
            return true;
        if (elements.IsExact)
            return elements.AllItems.Any();
        if (_choices.Either())
        {
            S.Put(elements with { IsEmpty = false });
            return true;
        }

        Assumptions.BecomeEmpty(S, group);
        return false;
    }
}
