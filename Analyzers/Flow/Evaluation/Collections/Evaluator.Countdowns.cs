using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Conditions that count down what they ask, <c>while (_count-- > 0)</c>: there is a last element to let go only where the answer is yes.</summary>
internal sealed partial class Evaluator
{
    /// <returns>Null where the condition is no such one, or the field counts nothing that is owned.</returns>
    private Value? CountDown(IBinaryOperation binary)
    {
        if (binary is not { Subject: IIncrementOrDecrementOperation { Target.Stored: { Instance: null or IInstanceReferenceOperation } counter } step } ||
            !IsAskedFirst(step) || Evaluate(counter) is not { } count || CountedBy(count) is not { } array)
        {
            return null;
        }

        var isLeft = _choices.Either();
        if (Assumptions.Assume(S.Clone(), LessThan(Value.Zero, count, binary), isLeft).FirstOrDefault() is not { } narrowed)
        {
            S.IsDead = true;
            return Value.False;
        }

        S = narrowed;
        if (isLeft)
            Assign(counter, Lower(count, step) ?? Unknown(step), step);
        else
            Assign(counter, new ConstantValue(-1L), step);
        if (!isLeft && S.Object(array.Id) is ContainerObject emptied)
            S.Put(emptied with { Filled = Value.Zero });
        return Value.Boolean(isLeft);
    }

    /// <summary><c>i-- > 0</c></summary>
    private static bool IsAskedFirst(IOperation step) =>
        step is IIncrementOrDecrementOperation { Kind: OperationKind.Decrement, IsPostfix: true, Parent: IBinaryOperation { Relation: BinaryOperatorKind.GreaterThan, Bound.ConstantValue: { HasValue: true, Value: 0 } } };
}
