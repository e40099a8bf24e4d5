using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Operators, conversions and patterns.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateBinary(IBinaryOperation binary)
    {
        if ((MoveByIndex(binary) ?? CountDown(binary) ?? AskSlotsInUse(binary)) is { } isLeft)
            return isLeft;
        var (left, right) = EvaluateBoth(binary.LeftOperand, binary.RightOperand);
        NoteSign(left, binary.LeftOperand);
        NoteSign(right, binary.RightOperand);
        (left, right) = (ZeroBeside(right, left), ZeroBeside(left, right));
        if (AsksForType(binary, left, right) is { } isOfType)
            return isOfType;
        if (CallOperator(binary.OperatorMethod, binary, (left, binary.LeftOperand), (right, binary.RightOperand)) is { } called)
            return called;
        Use(left is ReferenceValue && !IsComparison(binary) ? left : null, binary);
        Use(right is ReferenceValue && !IsComparison(binary) ? right : null, binary);
        if (IsComparison(binary) && EqualContents(binary.OperatorMethod?.ContainingType, left, right) is { } areEqual)
            return binary.OperatorKind == BinaryOperatorKind.Equals ? areEqual : Not(areEqual);

        // `version == new Version(1, 0)`: an operator may find two objects equal.
        if (IsComparison(binary) && binary.OperatorMethod is { IsImplicitlyDeclared: false } && !left.Equals(right) && S.Object<InstanceObject>(left) is not null && S.Object<InstanceObject>(right) is not null)
            return Unknown(binary);
        if (IsComparison(binary) && (IsNullable(binary.LeftOperand) || IsNullable(binary.RightOperand)))
        {
            // A nullable flag is true, false or neither.
            var equality = right is ConstantValue { IsNull: true } ? IsNull(left) : left is ConstantValue { IsNull: true } ? IsNull(right)
                : right is ConstantValue known ? IsFlag(left, known) : left is ConstantValue asked ? IsFlag(right, asked)
                : Simplify(new TermValue(TermKind.Equal, null, left, right));
            return binary.OperatorKind == BinaryOperatorKind.Equals ? equality : Not(equality);
        }

        if (binary.IsLifted && IsSumWithNull(binary, left, right))
            return Value.Null;
        MayOverflow(binary, binary.IsChecked);
        var combined = binary.IsTurned ? Combine(binary.Relation, right, left, binary, binary.IsChecked) : Combine(binary.OperatorKind, left, right, binary, binary.IsChecked);

        // Null is neither below nor above a number.
        return binary is { IsLifted: true, Type.SpecialType: SpecialType.System_Boolean } && !IsComparison(binary)
            ? And(And(IsThere(binary.LeftOperand, left), IsThere(binary.RightOperand, right)), combined)
            : combined;

        Value IsThere(IOperation operand, Value value) => operand.Type?.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T ? Not(IsNull(value)) : Value.True;
    }

    /// <summary>A sum of which one part is null is null, whatever the other is. Truth values are not summed: <c>null | true</c> is true.</summary>
    private static bool IsSumWithNull(IOperation sum, Value left, Value right) =>
        sum.Type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [{ SpecialType: not SpecialType.System_Boolean }] } &&
        (left is ConstantValue { IsNull: true } || right is ConstantValue { IsNull: true });

    /// <summary><c>message.GetType() == typeof(Applied)</c> says that <c>message is Applied</c>, and of a sealed type no more.</summary>
    private Value? AsksForType(IBinaryOperation binary, Value left, Value right)
    {
        if (!IsComparison(binary) || binary.Subject is not IInvocationOperation { TargetMethod: { Name: "GetType", ContainingType.SpecialType: SpecialType.System_Object }, Instance: { } asked } || binary.Bound is not ITypeOfOperation { TypeOperand: var type } || PlaceOf(asked) is not { } place || S.Get(place) is not { } value)
            return null;
        var isOfType = IsType(value, type, asked.Type, negated: false);
        var isExactly = type.IsSealed || type.IsValueType ? isOfType : And(isOfType, Equality(left, right));
        return binary.OperatorKind == BinaryOperatorKind.Equals ? isExactly : Not(isExactly);
    }

    /// <summary>What a user-defined operator does by its contract, or its body where it is private; null for any other.</summary>
    private Value? CallOperator(IMethodSymbol? method, IOperation at, params (Value Value, IOperation Operand)[] operands)
    {
        if (method is null or { IsImplicitlyDeclared: true })
            return null;

        // The compound operators of an instance change it in place.
        var instance = method.IsStatic ? null : operands[0].Value;
        var passed = operands.Skip(method.IsStatic ? 0 : 1).ToArray();
        if (Contracts.For(method) != MemberContract.None)
            return CallByContract(method, at, instance, passed.Select((p, i) => new Passed(i, p.Value, p.Operand)).ToArray(), at.Type!);
        if (IsInlined(method))
            return Inline(method, at, instance, passed.Select(p => p.Value).ToImmutableArray(), default) ?? Unknown(at);

        // An operator is taken for a computation, unless it is seen to throw.
        if (!IsSystem(method.ContainingType) && AnyCallMayFail && Context.Graphs.MayThrow(method, Context.CancellationToken))
            MayThrow(at);
        return null;
    }

    /// <summary>A nullable flag as a condition, which does not hold where there is no flag; any other value as it is.</summary>
    private Value FlagOf(Value nullable, ITypeSymbol type) => type.SpecialType == SpecialType.System_Boolean ? IsFlag(nullable, Value.True) : nullable;

    /// <summary>A nullable flag is the constant; one that is always there is a condition itself.</summary>
    private Value IsFlag(Value nullable, Value constant) =>
        Assumptions.IsCondition(nullable) ? Equality(nullable, constant) : Simplify(new TermValue(TermKind.Equal, null, nullable, constant));

    private static bool IsNullable(IOperation operand) =>
        operand.Type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [{ SpecialType: SpecialType.System_Boolean }] };

    private static bool IsComparison(IBinaryOperation binary) =>
        binary.OperatorKind is BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals;

    private Value Combine(BinaryOperatorKind kind, Value left, Value right, IOperation at, bool isChecked)
    {
        if ((BelowGreatest(kind, left, right, at) ?? ChoosesPage(kind, left, right, at) ?? CompareEnds(kind, left, right, at) ?? ComparePosition(kind, left, right, at) ?? CompareCut(kind, left, right, at) ?? AdvanceByIndex(kind, left, right, at)) is { } advanced)
            return advanced;
        switch (kind)
        {
            case BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals when left is not ConstantValue && right is not ConstantValue && at is IBinaryOperation { LeftOperand.Type.SpecialType: SpecialType.System_Boolean }:
                var differ = Bounded(new TermValue(TermKind.ExclusiveOr, null, left, right), at);
                return kind == BinaryOperatorKind.Equals ? Not(differ) : differ;
            case BinaryOperatorKind.Equals:
                return StandsUnder(left, right, at) ?? IsUnderEven(left, right) ?? Equality(left, right);
            case BinaryOperatorKind.NotEquals:
                return Not(StandsUnder(left, right, at) ?? IsUnderEven(left, right) ?? Equality(left, right));
            case BinaryOperatorKind.LessThan:
                return LessThan(left, right, at);
            case BinaryOperatorKind.GreaterThan:
                return LessThan(right, left, at);
            case BinaryOperatorKind.LessThanOrEqual:
                return Not(LessThan(right, left, at));
            case BinaryOperatorKind.GreaterThanOrEqual:
                return Not(LessThan(left, right, at));
            case BinaryOperatorKind.And or BinaryOperatorKind.ConditionalAnd when at.Type?.SpecialType == SpecialType.System_Boolean:
                return Bounded(And(left, right), at);
            case BinaryOperatorKind.Or or BinaryOperatorKind.ConditionalOr when at.Type?.SpecialType == SpecialType.System_Boolean:
                return Bounded(Or(left, right), at);
            case BinaryOperatorKind.ExclusiveOr when at.Type?.SpecialType == SpecialType.System_Boolean:
                return Bounded(new TermValue(TermKind.ExclusiveOr, null, left, right), at);
            default:
                return Arithmetic(kind, left, right, at);
        }
    }

    /// <summary>Conditions that grow in a loop are cut early: each part may double the ways in which they hold.</summary>
    private Value Bounded(Value condition, IOperation at) => condition is TermValue { Depth: > 5 } ? Unknown(at) : Simplify(condition);

    private Value Equality(Value left, Value right)
    {
        if (right is ConstantValue { IsNull: true })
            return IsNull(left);
        if (left is ConstantValue { IsNull: true })
            return IsNull(right);
        if (right is ConstantValue { Content: bool truth })
            return truth ? left : Not(left);
        if (left is ConstantValue { Content: bool mirrored })
            return mirrored ? right : Not(right);
        if (right is ConstantValue { Content: long sign } && SignedBy(left) is { } signed)
        {
            return sign == 0 ? Equality(signed, Value.Zero)
                : sign is not (1 or -1) ? Value.False
                : Simplify(sign > 0 ? new TermValue(TermKind.Less, null, Value.Zero, signed) : new TermValue(TermKind.Less, null, signed, Value.Zero));
        }

        if ((IsPicked(left, right) ?? IsPicked(right, left)) is { } isPicked)
            return isPicked;
        if ((SizeAbove(left, right) ?? SizeAbove(right, left)) is { } size)
            return Equality(size, Value.Zero);
        if (right.Equals(Value.Zero) && left is TermValue { Kind: TermKind.Subtract } difference && difference[1] is not ConstantValue)
            return Equality(difference[0], difference[1]);
        if (right is ConstantValue { Content: long to } && Assumptions.IsPlain(left) && Value.StepsFrom(left) is { Distance: not 0 } steps)
            return Equality(steps.Origin, new ConstantValue(to - steps.Distance));
        if (Value.OneAbove(right) is { } end and not TermValue { Kind: TermKind.Size } && Assumptions.IsPlain(left))
            (left, right) = (left is ConstantValue { Content: long number } ? new ConstantValue(number + 1) : Value.OneAbove(left) ?? new TermValue(TermKind.Add, null, left, Value.One), end);
        var ordered = Assumptions.EqualTerm(left, right);
        return ordered.IsTooDeep ? ordered[0] : Simplify(ordered);
    }

    /// <summary>Of <c>first + batch.Count</c> and <c>first</c> that count; null of any other two.</summary>
    private Value? SizeAbove(Value end, Value first) =>
        end is TermValue { Kind: TermKind.Add } sum && sum.Arguments.Contains(first) && sum[sum[0].Equals(first) ? 1 : 0] is TermValue { Kind: TermKind.Size } size && S.Object<CopyObject>(size[0]) is not null ? size : null;

    /// <summary>Tuples are equal where each of their elements is; null where it is not known which these are.</summary>
    private Value? TupleEquality(Value left, Value right)
    {
        if (left is not TermValue { Kind: TermKind.Tuple } one || right is not TermValue { Kind: TermKind.Tuple } other || one.Arguments.Length != other.Arguments.Length)
            return null;
        return one.Arguments.Zip(other.Arguments, EqualityOfParts).Aggregate((Value)Value.True, And);
    }

    private Value LessThan(Value left, Value right, IOperation at)
    {
        if (at is IBinaryOperation { LeftOperand.Type.SpecialType: >= SpecialType.System_SByte and <= SpecialType.System_UInt64 } whole)
        {
            if (IsAtEndOfType(left, right, whole))
                return Value.False;

            // Of whole numbers these are one condition: i + 1 > n and i >= n, i < n - 1 and i + 1 < n.
            if (Value.OneBelow(right) is { } before)
                return Not(LessThan(before, left, at));
            if (Value.OneAbove(left) is { } next)
                return Not(LessThan(right, next, at));
            if (Value.OneAbove(right) is { } end)
                return LessThan(Arithmetic(BinaryOperatorKind.Add, left, Value.One, at), end, at);
        }

        if ((left.Equals(Value.Zero) || right.Equals(Value.Zero)) && (SignedBy(left) ?? SignedBy(right)) is { } signed)
            return left.Equals(Value.Zero) ? LessThan(left, signed, at) : LessThan(signed, right, at);
        if (SizeAbove(right, left) is { } size)
            return LessThan(Value.Zero, size, at);
        if ((LessWithoutSign(left, right, at) ?? IsFarFromZero(left, right, at)) is { } restated)
            return restated;
        var term = new TermValue(TermKind.Less, null, AsKey(left, right), AsKey(right, left));
        return term.IsTooDeep ? Unknown(at) : Simplify(term);
    }

    private Value Arithmetic(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (left is ConstantValue { Content: long a } && right is ConstantValue { Content: long b} && Fold(kind, a, b) is { } folded)
            return new ConstantValue(folded);
        if (left is ConstantValue { Content: string x } && right is ConstantValue { Content: string y } && kind == BinaryOperatorKind.Add)
            return new ConstantValue(x + y);
        if (IsDelegate(left) || IsDelegate(right))
            return CombineDelegates(kind, left, right, at);
        var (amount, other) = (AsAmount(left), AsAmount(right));
        if (left is AmountValue || right is AmountValue)
        {
            switch (kind)
            {
                case BinaryOperatorKind.Add when IsCountOf(left, amount, other) || IsCountOf(right, amount, other):
                    return Summed(amount, other).With(AmountFaults.Estimate);
                case BinaryOperatorKind.Add:
                    return Summed(amount, other);
                case BinaryOperatorKind.Subtract when right is ConstantValue { Content: long and > 0 } && IsAccountedApart(at.Syntax):
                    return amount;
                case BinaryOperatorKind.Subtract:
                    return Difference(left, right, at);
                case BinaryOperatorKind.Multiply when left is ConstantValue { Content: 1L } || right is ConstantValue { Content: 1L }:
                case BinaryOperatorKind.Divide when right is ConstantValue { Content: 1L }:
                    return left is AmountValue ? left : right;
                case BinaryOperatorKind.Multiply when left is ConstantValue { Content: -1L } || right is ConstantValue { Content: -1L }:
                    return (left as AmountValue ?? (AmountValue)right).Negate();
                case BinaryOperatorKind.Divide when AsShare(new[] { left, right }, at.Syntax) is { } share:
                    return share;
                default:
                    return AmountValue.Plus(amount, other).With(AmountFaults.Estimate | (IsCoarse(kind, at) ? AmountFaults.Coarse : AmountFaults.None));
            }
        }

        if ((OfPageNumber(kind, left, right, at) ?? (kind == BinaryOperatorKind.Add ? InPage(left, right) ?? InPage(right, left) : null)) is { } ofPage)
            return ofPage;
        switch (kind)
        {
            case BinaryOperatorKind.Subtract when right is ConstantValue { Content: long and > 0 and var down } && IsPast(left):
                var current = (TermValue)((TermValue)left)[0];
                return down == 1 ? current : new TermValue(TermKind.NextIndex, current.Data, right);
            case BinaryOperatorKind.Add when right.Equals(Value.One) && IsPast(left) && ((TermValue)left)[0] is TermValue { Data: int counted } && S.Object(counted) is IterationObject { IsFromPast: false }:
                return new TermValue(TermKind.NextIndex, counted);
            case BinaryOperatorKind.Add when left is TermValue { Kind: TermKind.Subtract } lowered && lowered[1].Equals(right):
                return lowered[0];
            case BinaryOperatorKind.Add when right is TermValue { Kind: TermKind.Subtract } rest && rest[1].Equals(left) && PagedBy(left) is null:
                return rest[0];
            case BinaryOperatorKind.Subtract when left is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { IsDown: false, IsFromPast: false }:
                break;
            case BinaryOperatorKind.Add when left is TermValue { Kind: TermKind.Index } first && PagedBy(left) is { Width: { } width } paged && IsWidthOf(paged, right):
                return new TermValue(TermKind.NextIndex, first.Data, width);
            case BinaryOperatorKind.Add when Step(left, right) is { } next:
                return next;
            case BinaryOperatorKind.Subtract when Step(left, right) is { } previous:
                return previous;
            case BinaryOperatorKind.Add when right.Equals(Value.Zero):
            case BinaryOperatorKind.Subtract when right.Equals(Value.Zero):
                return left;
            case BinaryOperatorKind.Add when left.Equals(Value.Zero):
                return right;
            case BinaryOperatorKind.And when UnderMask(left, right, at) is { } masked:
                return masked;
            case BinaryOperatorKind.And when right.Equals(Value.Zero):
                return Value.Zero;
        }

        var term = kind switch
        {
            BinaryOperatorKind.Add => new TermValue(TermKind.Add, null, left, right),
            BinaryOperatorKind.Subtract => new TermValue(TermKind.Subtract, null, left, right),
            BinaryOperatorKind.Multiply => new TermValue(TermKind.Multiply, null, left, right),
            _ => new TermValue(TermKind.Operator, kind, left, right),
        };
        return EstimateOf(left, right, at) ?? (term.IsTooDeep ? Unknown(at) : term);
    }

    /// <summary>How many entries a copy has is no number of its bytes, and adds nothing to it: <c>batch.TotalBytes + batch.Count</c></summary>
    private bool IsCountOf(Value count, AmountValue left, AmountValue right) =>
        count is TermValue { Kind: TermKind.Size } size && S.Object<CopyObject>(size[0]) is { } copy && left.Terms.Concat(right.Terms).Any(term => term.Copy == copy.Id);

    /// <summary>
    /// Numbers of several entries together, <c>sum += entry.Data.Length;</c>, are one number of the copy, another one with each entry; and so is what a loop sums up of several copies,
    /// <c>rows += batch.Rows;</c>, in whichever order it comes to them.
    /// </summary>
    private Value? EstimateOf(Value left, Value right, IOperation at)
    {
        var isSum = at.Syntax.Increment is not null && Loops.IsInLoop(at.Syntax) && MentionedCopies(left).Any() && MentionedCopies(right).Any();
        if (!isSum && (!IsOfEntry(left) || !IsOfEntry(right)))
            return null;
        var copies = MentionedCopies(left).Concat(MentionedCopies(right))
            .Select(id => S.Object(id) is CopyObject { Whole: not 0 and var whole } ? whole : id)
            .Distinct().OrderBy(id => id).Select(id => (Value)new ReferenceValue(id)).ToImmutableArray();
        return (at.Syntax.Increment is { IsUp: true } ? SummedCounts(left, right, at) : null) ?? Anew(new TermValue(TermKind.Derived, Ids.Of(Frame, at.Syntax, "estimate"), copies));
    }

    /// <summary>How many entries several copies have together; null where the numbers are others.</summary>
    private Value? SummedCounts(Value left, Value right, IOperation at) =>
        new[] { left, right }.All(count => count is TermValue { Data: EntriesOfAll } || (count is TermValue { Kind: TermKind.Size } size && S.Object<CopyObject>(size[0]) is { Whole: 0 }))
            ? Anew(new TermValue(TermKind.Derived, new EntriesOfAll(Ids.Of(Frame, at.Syntax, "estimate")), [.. MentionedCopies(left).Union(MentionedCopies(right)).OrderBy(id => id).Select(id => (Value)new ReferenceValue(id))]))
            : null;

    private bool IsOfEntry(Value value) => value.Contains(part => part switch
    {
        ReferenceValue reference => S.Object(reference.Id) is CopyObject { Whole: not 0 },
        TermValue term => term.Kind == TermKind.Derived,
        _ => false,
    });

    /// <summary>What was known of the value that the same place computed before is not known of this one.</summary>
    private Value Anew(Value value)
    {
        S.Forget(key => key.Contains(part => part.Equals(value)));
        return value;
    }

    private AmountValue Summed(AmountValue sum, AmountValue summand)
    {
        foreach (var id in sum.Terms.Concat(summand.Terms).Select(t => t.Copy).Distinct())
        {
            if (S.Object(id) is CopyObject { IsCounted: false } copy)
                S.Put(copy with { IsCounted = true });
        }

        return AmountValue.Plus(sum, summand);
    }

    private static Value? Step(Value left, Value right) =>
        left is TermValue { Kind: TermKind.Index } index && right is ConstantValue { Content: 1L } ? new TermValue(TermKind.NextIndex, index.Data) :
        left is TermValue { Kind: TermKind.Index } wide && right is ConstantValue { Content: long and > 1 } ? new TermValue(TermKind.NextIndex, wide.Data, right) :
        // Raised again in the same round, `if (isPair) i++;`, it passes one over.
        left is TermValue { Kind: TermKind.NextIndex, Arguments: [] or [ConstantValue { Content: long and > 1 }] } raised && right is ConstantValue { Content: long and > 0 and var more }
            ? new TermValue(TermKind.NextIndex, raised.Data, new ConstantValue((raised.Arguments is [ConstantValue { Content: long passed }] ? passed : 1) + more)) :
        right is TermValue { Kind: TermKind.Index } other && left is ConstantValue { Content: 1L } ? new TermValue(TermKind.NextIndex, other.Data) : null;

    private static long? Fold(BinaryOperatorKind kind, long a, long b) => kind switch
    {
        BinaryOperatorKind.Add => unchecked(a + b),
        BinaryOperatorKind.Subtract => unchecked(a - b),
        BinaryOperatorKind.Multiply => unchecked(a * b),
        BinaryOperatorKind.Divide when b is not 0 and not -1 => a / b,
        BinaryOperatorKind.Remainder when b is not 0 and not -1 => a % b,
        BinaryOperatorKind.And => a & b,
        BinaryOperatorKind.Or => a | b,
        BinaryOperatorKind.ExclusiveOr => a ^ b,
        _ => null,
    };

    private static AmountValue AsAmount(Value value) => value as AmountValue ?? AmountValue.Empty;

    private Value EvaluateUnary(IUnaryOperation unary)
    {
        var operand = Evaluate(unary.Operand);
        if (CallOperator(unary.OperatorMethod, unary, (operand, unary.Operand)) is { } called)
            return called;
        switch (unary.OperatorKind)
        {
            case UnaryOperatorKind.Not:
                return Not(operand);
            case UnaryOperatorKind.Plus:
                return operand;
            case UnaryOperatorKind.Minus:
                return operand switch
                {
                    AmountValue amount => amount.Negate().With(amount.Terms.All(t => t.Factor > 0) ? AmountFaults.Negated : AmountFaults.None),
                    ConstantValue { Content: long number } => new ConstantValue(-number),
                    _ => new TermValue(TermKind.Operator, unary.OperatorKind, operand) is { IsTooDeep: false } term ? term : Unknown(unary),
                };
            case UnaryOperatorKind.True:
                return operand;
            case UnaryOperatorKind.Hat:
                return new TermValue(TermKind.Operator, unary.OperatorKind, operand);
            default:
                return new TermValue(TermKind.Operator, unary.OperatorKind, operand) is { IsTooDeep: false } other ? other : Unknown(unary);
        }
    }

    private Value EvaluateConversion(IConversionOperation conversion)
    {
        if (conversion.OperatorMethod is { } method && !(IsNumeric(conversion.Type) && IsNumeric(conversion.Operand.Type)))
        {
            var operand = Evaluate(conversion.Operand);
            if (CallOperator(method, conversion, (operand, conversion.Operand)) is { } called)
                return called;
            Use(operand, conversion);

            // Span, memory and the like: the same elements under another type.
            return operand is ConstantValue { Content: string } or ReferenceValue or TermValue { Kind: TermKind.Slice } or TermValue { IsView: true } && method.ContainingNamespace?.Name is "System" or "Channels" ? operand : Unknown(conversion);
        }

        var value = Evaluate(conversion.Operand);
        if (conversion.IsTryCast && (value is ReferenceValue or UnknownValue || MadeAs(value) is not null) && conversion.Operand.Type is { } from && conversion.Type is { } to &&
            !Context.Compilation.ClassifyCommonConversion(from, to).IsImplicit)
        {
            // `x as T`: null where the type is another.
            return Choose(IsType(value, to, from, negated: false)) ? value : Value.Null;
        }

        if (AsSequence(value, conversion) is { } sequence)
            return sequence;
        if (IsNullable(conversion.Operand) && conversion.Type is { } plain)
            return FlagOf(value, plain);

        // The elements of an array come out of its enumerator as objects.
        if (conversion is { Operand.Type.SpecialType: SpecialType.System_Object, Type: { IsValueType: true } element })
            return AsPair(value, element);
        if (IsUnsigned(conversion.Type) && IsNumeric(conversion.Operand.Type) && !IsUnsigned(conversion.Operand.Type) && Assumptions.IsPlain(value) && Assumptions.Bounds(S, value).Minimum < 0)
            return new TermValue(TermKind.Unsigned, null, value) is { IsTooDeep: false } unsigned ? unsigned : Unknown(conversion);

        // A plain value in a nullable variable is there, also once the member that it came from has another.
        if (conversion is { Type.OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, Operand.Type: { IsValueType: true, OriginalDefinition.SpecialType: not SpecialType.System_Nullable_T } } &&
            (Assumptions.DecideNull(S, value) is null || value is TermValue { Kind: TermKind.Member }))
        {
            S.Learn(value, S.FactOf(value) with { IsNull = false });
        }

        KeepType(value, conversion);
        MayOverflow(conversion, conversion.IsChecked && conversion.Operand.Type is { } wide && conversion.Type is { } narrow && Width(narrow) < Width(wide));
        return Narrow(WithoutFraction(value, conversion), conversion.Operand.Type, conversion.Type, conversion.IsChecked || IsCapped(conversion));
    }

    private Value Narrow(Value value, ITypeSymbol? from, ITypeSymbol? to, bool isChecked)
    {
        if (value is not AmountValue amount || isChecked || from is null || to is null)
            return value;
        return IsNumeric(from) && Width(to) is { } target && Width(from) is { } source && target < source && !IsWithin(amount, to, target) ? amount.With(AmountFaults.Narrowed) : value;
    }

    private static int? Width(ITypeSymbol type) => type.SpecialType switch
    {
        SpecialType.System_Byte or SpecialType.System_SByte => 8,
        SpecialType.System_Int16 or SpecialType.System_UInt16 or SpecialType.System_Char => 16,
        SpecialType.System_Int32 or SpecialType.System_UInt32 or SpecialType.System_Single => 32,
        SpecialType.System_Int64 or SpecialType.System_UInt64 or SpecialType.System_Double or SpecialType.System_Decimal => 64,
        SpecialType.System_IntPtr or SpecialType.System_UIntPtr => 64,
        _ => null,
    };
}
