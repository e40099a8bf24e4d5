using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>One element that a loop sets apart by its index: <c>if (i != keep) trace.Report(pages[i]);</c> leaves <c>pages[keep]</c>.</summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, string[]> _remembered = new();

    /// <summary>Whether the loop stands at the element under the other index, as a condition on its element; null where nothing else asks for that one.</summary>
    private Value? StandsUnder(Value index, Value position, IOperation at)
    {
        if (ElementUnder(index) is not { } element)
            return ElementUnder(position) is null ? null : StandsUnder(position, index, at);
        if (!IsPosition(position))
            return null;
        var isUnder = IsUnder(element, position);
        if (S.FactOf(isUnder).Truth is { } isKnown)
            return Value.Boolean(isKnown);
        if (Assumptions.Decide(S, IsBelowAll(position)) == true)
            return Value.False;

        // Where another stands there, this one does not.
        if (!S.Facts.Any(fact => fact.Value.Truth == true && IsUnderOf(fact.Key, position) is { } other && AreTogether(element, other)))
            return IsNamedBeyondLoop(at) ? Simplify(And(Not(IsBelowAll(position)), isUnder)) : null;
        S.Learn(isUnder, false);
        return Value.False;
    }

    /// <summary>What a search in vain gives, <c>-1</c>, is no element's index.</summary>
    private static TermValue IsBelowAll(Value position) => new(TermKind.Less, null, position, Value.Zero);

    /// <summary>An index that no loop moves on.</summary>
    private static bool IsPosition(Value index) => index is not ConstantValue && IsFixed(index);

    private static TermValue IsUnder(Value element, Value position) => Assumptions.EqualTerm(new TermValue(TermKind.KeyOf, null, element), position);

    /// <summary>The element that the condition says to stand under the index.</summary>
    private static Value? IsUnderOf(Value condition, Value position) =>
        condition is TermValue { Kind: TermKind.Equal } equal && equal.Arguments.Contains(position) && equal.Arguments.FirstOrDefault(a => a is TermValue { Kind: TermKind.KeyOf }) is TermValue key ? key[0] : null;

    /// <summary>One collection holds both.</summary>
    private bool AreTogether(Value one, Value other) => S.Objects.Values.OfType<ContainerObject>().Any(c => c.AllItems.Contains(one) && c.AllItems.Contains(other));

    /// <summary>Where one is put in or taken out, those behind it move on.</summary>
    private void ForgetPositions(ContainerObject container) => S.Forget(condition =>
        condition is TermValue { Kind: TermKind.Equal } equal && equal.Arguments.Any(a => a is TermValue { Kind: TermKind.KeyOf } key && container.AllItems.Contains(key[0])));

    /// <summary>Code behind the loop names the index again.</summary>
    private bool IsNamedBeyondLoop(IOperation at) =>
        at is IBinaryOperation binary && LoopAround(at) is { } loop &&
        new[] { binary.LeftOperand, binary.RightOperand }.Any(operand => operand.Syntax is IdentifierNameSyntax { Identifier.ValueText: var name } && NamesAfter(loop).Contains(name) && !IsLoopsOwn(name, loop));

    private static bool IsLoopsOwn(string name, SyntaxNode loop) =>
        loop is ForStatementSyntax { Declaration.Variables: var counted } && counted.Any(v => v.Identifier.ValueText == name);

    /// <summary>What the loop remembers of an earlier round, <c>if (pages[i].Count > pages[best].Count) best = i;</c>, is another index once it goes on.</summary>
    private void KeepIndexes(int loop, IOperation at)
    {
        var current = new TermValue(TermKind.Index, loop);
        var remembering = S.Variables.Where(v => v.Value.Equals(current) && IsSetInLoop(v.Key)).Select(v => v.Key).ToArray();
        if (remembering.Length == 0)
            return;
        var (kept, before) = (KeptIndex(loop), new UnknownValue(Ids.Of(null, loop, "index kept before")));
        foreach (var container in S.Objects.Values.OfType<ContainerObject>().Where(c => c.IsUnder(IsKept)).ToArray())
        {
            // The one that stood there is one of those that the loop has done with.
            if (S.Object(loop) is IterationObject { HasGroups: true } running && running.Source.Equals(new ReferenceValue(container.Id)))
                S.Put(running with { Done = running.Done.Concat(container.Keyed.Where(k => IsKept(k.Key) && !k.Item.Equals(running.Current)).Select(k => k.Item)).Distinct().ToImmutableArray() });
            S.Put(container.WithoutKeys(IsKept));
        }

        S.Forget(key => key.Contains(IsKept));
        S.Rewrite(value => value.Equals(kept) ? before : null);
        foreach (var variable in remembering)
            S.Set(variable, kept);

        // The one that the loop stands at is now found there.
        if (S.Object(loop) is IterationObject { HasGroups: true, Current: ReferenceValue stands } passing && S.Object<ContainerObject>(passing.Base ?? passing.Source) is { IsExact: false } all && all.Items.Contains(stands))
            S.Put(WithKeyed(all with { Items = all.Items.Where(item => !item.Equals(stands)).ToImmutableArray() }, kept, stands));
        S.Learn(IsBelowAll(kept), false);

        bool IsKept(Value value) => value.Equals(kept) || value.Equals(before);

        bool IsSetInLoop(Variable variable) => LoopAround(at)?.DescendantNodes().OfType<AssignmentExpressionSyntax>()
            .Any(set => set.IsKind(SyntaxKind.SimpleAssignmentExpression) && IsNamed(set.Left, variable.Owner)) == true;
    }

    /// <summary>The index that the loop has kept, whichever it is by now.</summary>
    private UnknownValue KeptIndex(int loop) => new(Ids.Of(null, loop, "kept index"));

    /// <summary>The loop has kept the index of the element, <c>best = i;</c>.</summary>
    private bool IsUnderKept(int element, int loop) =>
        KeptIndex(loop) is var kept && S.Objects.Values.OfType<ContainerObject>().Any(c => c.Keyed.Any(k => k.Key.Equals(kept) && k.Item is ReferenceValue item && item.Id == element));

    /// <summary>The one under the kept index is in the collection there, and not once more among the others.</summary>
    private IEnumerable<Value> ButKept(ContainerObject container, int loop, IEnumerable<Value> done) =>
        container.Keyed.Length == 0 ? done : done.Except(container.Keyed.Where(k => k.Key.Equals(KeptIndex(loop)) && !IsMany(k.Item)).Select(k => k.Item));

    /// <summary>Where the loop has kept what it began with, <c>var best = 0;</c>, that is the index of one element, whichever, as in all other ways through it.</summary>
    private void EndRemembering(int loop, Value source, IOperation at)
    {
        if (S.Object<ContainerObject>(source) is not { IsExact: false } || LoopAround(at) is not { } around || CountingLoop.StepOf(around) is not { } step || IndexesRememberedIn(around, step) is not { Length: > 0 } names)
            return;
        var kept = KeptIndex(loop);
        foreach (var (variable, first) in S.Variables.Where(v => v.Value is ConstantValue { Content: long and >= 0 } && v.Key.Owner is ILocalSymbol local && names.Contains(local.Name)).Select(v => (v.Key, v.Value)).ToArray())
        {
            S.Set(variable, kept);
            S.Learn(IsBelowAll(kept), false);
            if (S.Object<ContainerObject>(source) is { } container && container.Keyed.Any(k => k.Key.Equals(first)))
                S.Put(container with { Keyed = container.Keyed.Select(k => k.Key.Equals(first) ? new KeyedItem(kept, k.Item) : k).ToImmutableArray() });
        }
    }

    /// <summary>The variables that the loop sets to its counter, and that elements are taken by.</summary>
    private string[] IndexesRememberedIn(SyntaxNode loop, Increment step)
    {
        if (!_remembered.TryGetValue(loop, out var names))
        {
            var counter = step.Target.Text;
            names = loop.DescendantNodes().OfType<AssignmentExpressionSyntax>()
                .Where(set => set is { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Left: IdentifierNameSyntax, Right: IdentifierNameSyntax { Identifier.ValueText: var value } } && value == counter)
                .Select(set => ((IdentifierNameSyntax)set.Left).Identifier.ValueText).Distinct().ToArray();
            if (names.Length > 0 && loop.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } member)
                names = names.Intersect(member.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Select(access => (access.ArgumentList.Arguments[0].Expression as IdentifierNameSyntax)?.Identifier.ValueText ?? string.Empty)).ToArray();
            _remembered.Add(loop, names);
        }

        return names;
    }

    /// <summary>What was taken from under an index before the loop is known to stand there.</summary>
    private void TellPositions(Value source, Variable counter, IOperation at)
    {
        if (S.Object<ContainerObject>(source) is not { IsExact: false, Keyed.Length: > 0 } container || !IsComparedInLoop())
            return;
        foreach (var keyed in container.Keyed.Where(k => IsPosition(k.Key) && S.Object<CopyObject>(k.Item) is { IsMany: false }))
            S.Learn(IsUnder(keyed.Item, keyed.Key), true);

        bool IsComparedInLoop() => LoopAround(at)?.DescendantNodes().OfType<BinaryExpressionSyntax>()
            .Any(asked => asked.RawKind is (int)SyntaxKind.EqualsExpression or (int)SyntaxKind.NotEqualsExpression && (IsNamed(asked.Left, counter.Owner) || IsNamed(asked.Right, counter.Owner))) == true;
    }

    private static SyntaxNode? LoopAround(IOperation at) => at.Syntax.Ancestors().FirstOrDefault(node => Loops.ConditionOf(node) is not null);

    private static bool IsNamed(ExpressionSyntax expression, object owner) =>
        owner is ILocalSymbol local && expression is IdentifierNameSyntax { Identifier.ValueText: var name } && name == local.Name;

    /// <summary><c>if (i == 0) trace.Report(pages[0]);</c>: the element that the loop stands at, where that is the first.</summary>
    private Value? FirstUnder(ContainerObject container, Value key) => key.Equals(Value.Zero) && !container.IsExact
        ? S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i is { IsFirst: true, IsDown: false, IsPart: false, HasGroups: true, Width: null } && Value.Zero.Equals(i.From) && i.Source.Equals(new ReferenceValue(container.Id)))?.Current
        : null;

    /// <summary>Of the groups those in which the element under the index may be.</summary>
    private ImmutableArray<Value> PossiblyUnder(ImmutableArray<Value> groups, Value? key)
    {
        if (key is null || !IsPosition(key))
            return groups;
        if (Assumptions.Decide(S, IsBelowAll(key)) == true)
            return ImmutableArray<Value>.Empty;
        var told = groups.Where(group => S.FactOf(IsUnder(group, key)).Truth == true).ToImmutableArray();
        if (told.IsEmpty)
            return groups.Where(group => S.FactOf(IsUnder(group, key)).Truth != false).ToImmutableArray();

        // There is one.
        foreach (var copy in told.Select(group => S.Object<CopyObject>(group)).OfType<CopyObject>().Where(copy => copy.IsMany))
            S.Put(copy with { IsMany = false });
        return told;
    }
}
