using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The two ends of queues, stacks and linked lists: which element is taken where one was just put in.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What was put in at an end is what is taken there next.</summary>
    private void PlaceAtEnd(Value collection, Value added, IMethodSymbol method)
    {
        var end = method switch
        {
            { Name: "Push", ContainingType.Name: "Stack" or "ConcurrentStack" } or { Name: "AddFirst" } => s_next,
            { Name: "AddLast" } => s_last,
            _ => null,
        };
        if (end is not null && S.Object<ContainerObject>(collection) is { IsExact: false } container && IsOneCopy(added) && container.Items.Contains(added))
            S.Put(WithKeyed(container with { Items = container.Items.Items.Remove(added) }, end, added));
    }

    /// <summary>
    /// Where code keeps a queue below a limit, <c>while (_recent.Count > most) _recent.Dequeue().Dispose();</c>, what it has just put in at one end is not
    /// what it takes out at the other.
    /// </summary>
    private ImmutableArray<Value> WithoutNewest(ContainerObject queue, ImmutableArray<Value> groups, IOperation at)
    {
        var type = (at as IInvocationOperation)?.TargetMethod.ContainingType ?? (at as IPropertyReferenceOperation)?.Property.ContainingType;
        if (type is not { Name: "Queue" or "ConcurrentQueue" or "LinkedList" or "ChannelReader" } || !IsAboveLimit(queue))
            return groups;
        var elders = groups.Where(g => !ObjectsIn(g).Any(id => IsInHand(new ReferenceValue(id)))).ToImmutableArray();
        return elders.IsEmpty ? groups : elders;
    }

    /// <summary>The code has asked whether there are more than some number of elements, other than none, and there are.</summary>
    private bool IsAboveLimit(ContainerObject collection) =>
        SizeOf(new ReferenceValue(collection.Id)) is TermValue size && S.Facts.Any(fact => fact.Key is TermValue { Kind: TermKind.Less } less &&
            ((fact.Value.Truth == true && less[1].Equals(size) && less[0] is not ConstantValue { Content: <= 0L }) ||
             (fact.Value.Truth == false && less[0].Equals(size) && less[1] is not ConstantValue { Content: <= 1L })));

    /// <summary>The element that a loop to the collection's count has come to, <c>for (var left = queue.Count; left > 0; left--)</c>: it is taken out next, whatever is put back behind it.</summary>
    private Value? StoodAt(ContainerObject collection) =>
        S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i is { Base: not null, Current: not null } && RunsOver(i, new ReferenceValue(collection.Id)) && collection.Items.Contains(i.Current!))?.Current;

    /// <summary>The same of a loop over a snapshot, <c>foreach (var page in queue.ToArray())</c>, which has them in the order in which they are taken.</summary>
    private Value? StoodAtInSnapshot(ContainerObject queue, IOperation take) =>
        take is IInvocationOperation { Instance.Syntax: ExpressionSyntax named } && Loops.AsEach(Loops.Around(take.Syntax))?.Sequence.Meant is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ToArray" or "ToList" } copied } &&
        (copied.Expression is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Take" or "TakeWhile" } first } ? first : copied).Expression.IsSameAs(named) && !PathCondition.Of(take.Syntax).Any()
            ? S.Objects.Values.OfType<IterationObject>().Select(loop => loop.Current).FirstOrDefault(current => current is not null && queue.Items.Contains(current))
            : null;

    /// <summary><c>i &lt; queue.Count</c>: the end comes nearer with each one that is taken, and half of them stay.</summary>
    private static bool AsksCountAnew(IOperation condition) =>
        condition is IBinaryOperation { Bound: IPropertyReferenceOperation } && condition.Syntax.Parent?.DescendantTokens().Any(token => token.Text is "Enqueue" or "Push") == false;

    /// <summary>The loop takes out whatever comes next: it passes none over.</summary>
    private static bool TakesNext(SyntaxNode? loop) =>
        loop?.DescendantTokens().Any(token => token.Text is "Dequeue" or "TryDequeue" or "Pop" or "TryPop") == true;
}
