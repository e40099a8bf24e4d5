using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Collections that give back what they hold in an order of their own: <c>queue.Enqueue(batch, priority)</c>. Of a few elements each order is followed.</summary>
internal sealed partial class Evaluator
{
    private const int MaximumOrdered = 3;

    /// <summary>Puts what was just added where it will come out.</summary>
    private void PlaceByPriority(Value collection, Value[] values, IInvocationOperation add)
    {
        if (add.TargetMethod.ContainingType.Name is not ("PriorityQueue" or "ConcurrentBag") || Loops.IsInLoop(add.Syntax) ||
            S.Object<ContainerObject>(collection) is not { IsExact: true, Keyed.Length: 0, Items: { Length: <= MaximumOrdered } items } || items.Length == 0 || !items[items.Length - 1].Equals(ElementOf(values[0])))
        {
            return;
        }

        var added = items[items.Length - 1];
        var priority = values.Length > 1 ? values[1] : null;
        if (priority is ConstantValue known)
            S.Learn(PriorityOf(collection, added), Fact.Nothing with { Exactly = known });
        for (var i = 0; i < items.Length - 1; i++)
        {
            if (!(ComesFirst(priority, S.FactOf(PriorityOf(collection, items[i])).Exactly, add) ?? _choices.Either()))
                continue;
            Place(collection, added, new ConstantValue((long)i));
            return;
        }
    }

    /// <summary>Any of a few may be the first: <c>Task.WhenEach(left, right)</c></summary>
    private Value InAnyOrder(Value few, IOperation at)
    {
        if (S.Object<ContainerObject>(few) is not { IsExact: true, Keyed.Length: 0, Items: { Length: > 1 and <= MaximumOrdered } items })
            return few;
        for (var i = 0; i < items.Length - 1; i++)
        {
            if (_choices.Either())
                return i == 0 ? few : MakeContainer(at.Syntax, items.Items.RemoveAt(i).Insert(0, items[i]), part: "in any order");
        }

        return MakeContainer(at.Syntax, items.Items.RemoveAt(items.Length - 1).Insert(0, items[items.Length - 1]), part: "in any order");
    }

    /// <summary>The lower number comes out first; null where they are not known, or equal.</summary>
    private bool? ComesFirst(Value? priority, Value? other, IOperation at) =>
        priority is ConstantValue && other is ConstantValue && !priority.Equals(other) ? Assumptions.Decide(S, LessThan(priority, other, at)) : null;

    private static TermValue PriorityOf(Value collection, Value element) => new(TermKind.Operator, "priority", collection, element);
}
