using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Variables that are set from what they hold: <c>i++</c>, <c>i += 1</c> and <c>i = i + 1</c> go the same way.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateCompound(ICompoundAssignmentOperation compound)
    {
        var (old, operand) = EvaluateBoth(compound.Target, compound.Value);
        if (compound.IsLifted && IsSumWithNull(compound, old, operand))
        {
            Assign(compound.Target, Value.Null, compound);
            return Value.Null;
        }

        if (CallOperator(compound.OperatorMethod, compound, (old, compound.Target), (operand, compound.Value)) is not { } result)
            return Apply(compound, compound.OperatorKind, old, operand, compound.Value.Type, compound.IsChecked);
        if (!compound.OperatorMethod!.IsStatic)
            return old;
        Assign(compound.Target, result, compound);
        return result;
    }

    /// <summary><c>sum = sum + size</c>, of numbers; null of any other assignment.</summary>
    private Value? EvaluateSpelledOut(ISimpleAssignmentOperation assignment)
    {
        if (assignment is not { Value: IBinaryOperation { OperatorMethod: null, IsLifted: false } sum, Syntax.Increment.Target: var target } || !IsNumeric(sum.Type) || target.DescendantNodes().Any(node => node is InvocationExpressionSyntax || node.Increment is not null))
            return null;
        var (left, right) = EvaluateBoth(sum.LeftOperand, sum.RightOperand);
        return ((BinaryExpressionSyntax)sum.Syntax).Left.IsSameAs(target)
            ? Apply(assignment, sum.OperatorKind, left, right, sum.Type, sum.IsChecked)
            : Apply(assignment, sum.OperatorKind, right, left, sum.Type, sum.IsChecked);
    }

    /// <param name="type">The type of the operand.</param>
    private Value Apply(IAssignmentOperation assignment, BinaryOperatorKind kind, Value old, Value operand, ITypeSymbol? type, bool isChecked)
    {
        MayOverflow(assignment, isChecked);
        if (assignment.Syntax.Increment is { Amount: null, IsUp: var isUp } && operand.Equals(Value.One))
            return StepByOne(assignment.Target, old, isUp, assignment);
        operand = ShareByStep(assignment.Syntax, old, operand) ?? operand;
        var result = Narrow(Combine(kind, old, operand, assignment, isChecked), type, assignment.Target.Type, isChecked);
        Assign(assignment.Target, result, assignment);
        NoteCounted(assignment.Target, operand, assignment);
        return result;
    }

    private Value EvaluateIncrement(IIncrementOrDecrementOperation increment)
    {
        var old = Evaluate(increment.Target);
        var next = increment.OperatorMethod is { IsStatic: true } method ? CallOperator(method, increment, (old, increment.Target)) : null;
        if (next is not null)
            Assign(increment.Target, next, increment);
        next ??= StepByOne(increment.Target, old, increment.Kind == OperationKind.Increment, increment);
        return increment.IsPostfix ? old : next;
    }

    private Value StepByOne(IOperation target, Value old, bool isUp, IOperation at)
    {
        // An index that begins with the count, `for (var i = _count; i-- > 0;)`, leaves that as it is.
        var isIndex = target is ILocalReferenceOperation && IsAskedFirst(at);
        var result = (isUp || isIndex ? null : Lower(old, at)) ?? Arithmetic(isUp ? BinaryOperatorKind.Add : BinaryOperatorKind.Subtract, old, Value.One, at);
        if (isUp)
            StayBelow(old, result, IsKeptUpTo(at.Syntax));
        Assign(target, result, at);
        NoteCounted(target, Value.One, at);
        return result;
    }

    /// <summary>One more than what is below a limit is not above it.</summary>
    private void StayBelow(Value number, Value next, bool isInclusive)
    {
        if (number is not (UnknownValue or TermValue { Kind: TermKind.Add }) || next is not TermValue { Kind: TermKind.Add })
            return;
        foreach (var limit in S.Facts.Keys.OfType<TermValue>().Where(key => key.Kind is TermKind.Less or TermKind.Equal && key.Arguments.Contains(number)).Select(key => key[0].Equals(number) ? key[1] : key[0]).Distinct().ToArray())
        {
            if (limit is ConstantValue)
                continue;
            if (Assumptions.Decide(S, new TermValue(TermKind.Less, null, number, limit)) == true)
                S.Learn(new TermValue(TermKind.Less, null, limit, next), Fact.Nothing with { Truth = false });
            else if (isInclusive && Assumptions.Decide(S, new TermValue(TermKind.Less, null, limit, number)) == false)
                S.Learn(new TermValue(TermKind.Less, null, new TermValue(TermKind.Add, null, limit, Value.One), next), Fact.Nothing with { Truth = false });
        }
    }

    /// <summary><c>for (…; i &lt;= last; i++)</c></summary>
    private static bool IsKeptUpTo(SyntaxNode step) =>
        step.Ancestors().Select(Loops.ConditionOf).FirstOrDefault(condition => condition is not null) is BinaryExpressionSyntax { Relation: SyntaxKind.LessThanOrEqualExpression };
}
