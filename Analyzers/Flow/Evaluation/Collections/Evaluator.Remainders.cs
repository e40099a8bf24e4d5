using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Whether anything stands behind the position at which a collection was cut: <c>if (done &lt; list.Count)</c> after <c>list.Take(done)</c>.</summary>
internal sealed partial class Evaluator
{
    private Value? CompareCut(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (IsLoopCondition(at))
            return null;
        if (right.Equals(Value.Zero) && left is TermValue { Kind: TermKind.Subtract } rest)
            (left, right) = (rest[0], rest[1]);
        var (position, size) = (left, right);
        if (RestBehind(position, size) is not { } items)
        {
            (position, size) = (right, left);
            if (Comparisons.Mirrored(kind) is not { } mirrored || RestBehind(position, size) is not { } others)
                return null;
            (kind, items) = (mirrored, others);
        }

        if (kind is not (BinaryOperatorKind.LessThan or BinaryOperatorKind.NotEquals or BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.Equals))
            return null;
        var isThere = Choose(LessThan(position, size, at));
        if (!isThere && !S.IsDead)
            Assumptions.BecomeEmpty(S, MakeContainer(at.Syntax, items.Items, isExact: false, part: "nothing left"));
        return Value.Boolean(isThere == (kind is BinaryOperatorKind.LessThan or BinaryOperatorKind.NotEquals));
    }

    /// <summary>What stands behind the position, where that is the last at which the collection of that size was cut.</summary>
    private EquatableArray<Value>? RestBehind(Value position, Value size)
    {
        if (position is ConstantValue || size is not TermValue { Kind: TermKind.Size } || !IsFixed(position))
            return null;
        var container = S.Object<ContainerObject>(((TermValue)size)[0]);
        return container is { Acquires: null, Segments.Length: > 1 } && IsSizeOf(size, new ReferenceValue(container.Id)) && AreValid(container) &&
               position.Equals(container.Segments[container.Segments.Length - 2].End) && container.Segments[container.Segments.Length - 1].Items is var items && !items.Any(IsSingle)
            ? items
            : null;
    }
}
