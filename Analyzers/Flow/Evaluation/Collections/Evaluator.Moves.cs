using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements that a loop moves to the front of their own collection, <c>pages[kept++] = pages[i];</c>. What it does not move is written over or cut off: once the loop is over,
/// the collection has the moved ones, and so many of them.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, string?> _movesCountedBy = new();

    /// <summary>Notes it of the element that the loop stands at.</summary>
    private bool MovesToFront(ContainerObject container, Value value, IOperation at)
    {
        if (value is not ReferenceValue element || at.Syntax is not AssignmentExpressionSyntax || LoopAround(at) is not { } loop || !IsPassedWhole(container, element) || CounterOfMoves(loop) is not { } counter)
            return false;
        S.Learn(IsMoved(counter, element), true);
        return true;
    }

    private bool IsPassedWhole(ContainerObject container, Value current) => S.Objects.Values.OfType<IterationObject>().Any(i =>
        i is { HasGroups: true, IsPart: false, IsDown: false, To: null, Width: null } && current.Equals(i.Current) && i.Source.Equals(new ReferenceValue(container.Id)));

    private static TermValue IsMoved(ILocalSymbol counter, Value element) => new(TermKind.Member, counter, element);

    /// <summary>The loop is over: those that it has not moved are in the collection no more.</summary>
    private void DropUnmoved(IterationObject iteration, IOperation at)
    {
        if (iteration is not { HasGroups: true, IsPart: false, IsDown: false, To: null, Width: null } || LoopAround(at) is not { } loop || CounterOfMoves(loop) is not { } counter ||
            S.Object<ContainerObject>(iteration.Source) is not { Acquires: null, IsExact: false } container)
        {
            return;
        }

        // An owner finds what is not cut off.
        var cut = Locals.NamesIn(loop.Parent!, "RemoveRange").FirstOrDefault(name => name.SpanStart > loop.Span.End);
        if (container.Owner is not null && cut is null)
            return;
        var moved = container.AllItems.Where(item => S.FactOf(IsMoved(counter, item)).Truth == true).Distinct().ToImmutableArray();
        S.Put(Changed(container) with { Items = moved, Keyed = default, Segments = default, Halves = default, Beyond = default, Length = null, Filled = null, IsEmpty = moved.IsEmpty });
        foreach (var dropped in container.Owner is null ? [] : container.AllItems.Except(moved))
            Unown(dropped, cut!.Parent!.Parent!.GetLocation());
        if (S.Object(iteration.Id) is IterationObject ended)
            S.Put(ended with { Done = moved });
        S.Set(Variable.Of(counter), SizeOf(iteration.Source) ?? Unknown(at));
        CollectNow(at);
    }

    /// <summary>What counts the elements that the loop moves.</summary>
    private ILocalSymbol? CounterOfMoves(SyntaxNode loop)
    {
        if (!_movesCountedBy.TryGetValue(loop, out var name))
            _movesCountedBy.Add(loop, name = CountingLoop.Of(loop) is { Counter: var index } ? Find(index) : null);
        return name is null ? null : S.Variables.Select(v => v.Key.Owner).OfType<ILocalSymbol>().FirstOrDefault(local => local.Name == name);

        string? Find(string index)
        {
            var writes = loop.DescendantNodes().OfType<AssignmentExpressionSyntax>().Where(write => write.Left is ElementAccessExpressionSyntax).ToArray();
            return writes is [{ RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Left: ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PostIncrementExpression, Operand: IdentifierNameSyntax { Identifier.ValueText: var counter } } }] } slot, Right: var moved }] &&
                   counter != index && IsOwnElement(moved, slot, index) && loop.DescendantNodes().OfType<IdentifierNameSyntax>().Count(used => used.Identifier.ValueText == counter) == 1
                ? counter
                : null;
        }

        // `pages[i]`, or a local that was declared as that.
        bool IsOwnElement(ExpressionSyntax value, ElementAccessExpressionSyntax slot, string index) =>
            value.Meant is ElementAccessExpressionSyntax { ArgumentList.Arguments: [var at] } own && at.Expression.Text == index && own.Expression.IsSameAs(slot.Expression);
    }

    /// <summary>
    /// <c>(pages[i], pages[j]) = (pages[j], pages[i]);</c>: the collection has the elements that it had, and which of them stands where matters only to code that knows one by a name.
    /// </summary>
    private bool OnlySwaps(IDeconstructionAssignmentOperation deconstruction)
    {
        if (deconstruction is not { Target: ITupleOperation { Elements: [var slot, _] }, Syntax: AssignmentExpressionSyntax { Left: TupleExpressionSyntax { Arguments: [var first, var second] }, Right: TupleExpressionSyntax { Arguments: [var one, var other] } } } ||
            !AreSlots(first.Expression, second.Expression) || !first.IsEquivalentTo(other) || !second.IsEquivalentTo(one))
        {
            return false;
        }

        var collection = slot switch
        {
            IArrayElementReferenceOperation element => element.ArrayReference,
            IPropertyReferenceOperation indexer => indexer.Instance,
            _ => null,
        };
        return collection is ILocalReferenceOperation or IParameterReferenceOperation or { Stored: not null } && S.Object<ContainerObject>(Evaluate(collection)) is { Acquires: null, IsExact: false } container &&
               !container.AllItems.OfType<ReferenceValue>().Any(item => S.Variables.Any(v => v.Key.Owner is ILocalSymbol && IsAbout(v.Value, item.Id)));
    }

    /// <summary>The same by hand: <c>var held = pages[i]; pages[i] = pages[j]; pages[j] = held;</c></summary>
    private bool IsSwappedByHand(ContainerObject container, Value value, IOperation at)
    {
        return !container.IsExact && value is ReferenceValue element && at.Syntax is AssignmentExpressionSyntax { Parent: ExpressionStatementSyntax { Parent: BlockSyntax block } statement } &&
               block.Statements.IndexOf(statement) is > 0 and var place && (IsSwap(place) || IsSwap(place - 1)) && S.Variables.Count(v => v.Key.Owner is ILocalSymbol && IsAbout(v.Value, element.Id)) <= 1;

        // The second of the three stands at the place.
        bool IsSwap(int second) =>
            second > 0 && second + 1 < block.Statements.Count &&
            block.Statements[second - 1] is LocalDeclarationStatementSyntax { Declaration.Variables: [{ Identifier.ValueText: var held, Initializer.Value: var kept }] } &&
            block.Statements[second] is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax moved } && AreSlots(moved.Left, moved.Right) && moved.Left.IsEquivalentTo(kept) &&
            block.Statements[second + 1] is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Right: IdentifierNameSyntax { Identifier.ValueText: var back } } last } && back == held && last.Left.IsEquivalentTo(moved.Right);
    }

    /// <summary>Two elements of one collection, not both under numbers.</summary>
    private static bool AreSlots(ExpressionSyntax one, ExpressionSyntax other) =>
        one is ElementAccessExpressionSyntax slot && other is ElementAccessExpressionSyntax another && slot.Expression.IsEquivalentTo(another.Expression) &&
        !(slot.ArgumentList.Arguments[0].Expression is LiteralExpressionSyntax && another.ArgumentList.Arguments[0].Expression is LiteralExpressionSyntax);
}
