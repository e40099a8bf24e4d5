using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Rings and stacks that private types keep in an array, <c>_items[(_head + _count++) % _items.Length] = page;</c>: where the number of slots in use is found to be zero, nothing is in them.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<ISymbol, ISymbol?> _slotsInUse = new(SymbolEqualityComparer.Default);

    /// <returns>The answer; null where no such number is compared with zero.</returns>
    private Value? AskSlotsInUse(IBinaryOperation question)
    {
        if (question is not { Bound.ConstantValue: { HasValue: true, Value: 0 }, Subject: IMemberReferenceOperation { Instance: IInstanceReferenceOperation or ILocalReferenceOperation or { Stored: not null } } count } ||
            question.Relation is not (BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals or BinaryOperatorKind.GreaterThan or BinaryOperatorKind.LessThanOrEqual) ||
            !IsPrivate(count.Member.ContainingType) || SlotsCountedBy(count.Member) is not { } slots || S.Object<ContainerObject>(S.Get(Variable.Of(Evaluate(count.Instance), slots))) is not { Owner: null } array)
        {
            return null;
        }

        var isEmpty = Choose(Equality(Evaluate(count), Value.Zero));
        if (isEmpty && !S.IsDead)
            EmptySlots(array.Id);
        return Value.Boolean(isEmpty == question.Relation is BinaryOperatorKind.Equals or BinaryOperatorKind.LessThanOrEqual);
    }

    private void EmptySlots(int id)
    {
        if (S.Object(id) is not ContainerObject { IsExact: false } array)
            return;
        S.Put(array with { Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, Beyond = default });
        var reachable = Reach(S).Objects;
        foreach (var rest in array.AllItems.SelectMany(ObjectsIn).Distinct().Where(item => !reachable.Contains(item)).ToArray())
            Recency.Remove(S, rest);
    }

    /// <summary>The array whose slots in use the member counts, <c>Count => _count</c> as well, if code that lowers it takes an element out.</summary>
    private ISymbol? SlotsCountedBy(ISymbol member)
    {
        if (_slotsInUse.TryGetValue(member, out var slots))
            return slots;
        var type = member.ContainingType;
        var shown = SyntaxOf(member, Context.CancellationToken) is PropertyDeclarationSyntax { Result: var expression } ? MemberNames.WrittenIn(expression) : null;
        var counter = shown is null ? member : type.GetMembers(shown).FirstOrDefault();
        slots = counter is null ? null : type.Stores.FirstOrDefault(array => array.HeldType() is IArrayTypeSymbol && Contracts.For(array).Owns is null && Counts(array) && TakesOutWhereLowered(array));
        _slotsInUse.Add(member, slots);
        return slots;

        bool Counts(ISymbol array) =>
            SymbolEqualityComparer.Default.Equals(Contracts.FillFields.RingCounterOf(array), counter) || SymbolEqualityComparer.Default.Equals(Contracts.FillFields.CounterOf(array), counter);

        bool TakesOutWhereLowered(ISymbol array) =>
            Writes.Of(type, counter!.Name, Context.CancellationToken).Where(write => write.Kind is not (WriteKind.Raised or WriteKind.Declared)).All(write => write.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } code && IsEmptiedIn(code, array.Name));
    }

    private static bool IsEmptiedIn(SyntaxNode code, string array) => code.DescendantNodes().OfType<AssignmentExpressionSyntax>()
        .Any(write => write.Left is ElementAccessExpressionSyntax slot && MemberNames.WrittenIn(slot.Expression) == array && FlagWrites.IsDefault(write.Right, null));
}
