using Microsoft.CodeAnalysis;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Nodes that lead from one to the next, of which an owned field holds the first: <c>[OwnsMemory] Node? _head</c>. That one stands for all that were there; a node that is linked in is the field's.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The copies in a node that was made here and in those that it leads to, where the field holds the first of a chain: <c>_head = new Node(batch) { Next = _head };</c> Null of any other value.</summary>
    private TermValue? ChainFrom(Value value, OwnedPlace place) =>
        S.Object<InstanceObject>(value) is not null && Context.Shapes.IsChain(place.Symbol.HeldType())
            ? new TermValue(TermKind.Several, null, [.. CopiesInMembers(value).Select(copy => (Value)new ReferenceValue(copy.Id))])
            : null;

    /// <summary>A new node behind one that was there before, <c>_tail.Next = node;</c>, is in the chain that the type owns of their kind.</summary>
    private void LinkToOwned(Value? instance, ISymbol member, Value value, IOperation at)
    {
        if (S.Object<InstanceObject>(value) is not { Type: { } node } || instance is null || S.Object<InstanceObject>(instance) is not null || !SymbolEqualityComparer.Default.Equals(node, member.ContainingType) ||
            Frame.Root.Owner.ContainingType is not { } owner || OwnedFieldsOf(owner).FirstOrDefault(field => SymbolEqualityComparer.Default.Equals(field.Type, node)) is not { } first)
        {
            return;
        }

        var place = new OwnedPlace(Storing(first), Contracts.For(Storing(first)).Owns!.Value.Portion);
        Move(ChainFrom(value, place), place.Portion, at.Syntax.GetLocation(), place: place);
    }

    /// <summary>A chain is empty where its other end was found to be null: <c>if (_tail is null) _head = node;</c></summary>
    private bool HasNoTail(Value? instance, ISymbol head) => instance is not null && Context.Shapes.IsChain(head.HeldType()) && Contracts.FillFields.ChainEndsOf(head).Any(end =>
        Contracts.For(end).Owns is null && S.Get(Variable.Of(instance, end)) is null && Assumptions.DecideNull(S, AsFound(instance, end)) == true);
}
