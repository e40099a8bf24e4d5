using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers that the framework's functions make, and what the type of a number says of it.</summary>
internal sealed partial class Evaluator
{
    /// <summary>A number that a function makes of others; where these are sizes, one of which only its bounds are known.</summary>
    private Value? ComputedBy(IMethodSymbol function, Value[] values, IOperation at)
    {
        if (function.Name is "Min" or "Max" && values is [ConstantValue { Content: long one }, ConstantValue { Content: long other }])
            return new ConstantValue(function.Name == "Min" ? Math.Min(one, other) : Math.Max(one, other));
        if (Term(function, values, at) is { } term)
            return term;
        if (!values.All(value => value is TermValue { Kind: TermKind.Size } || Assumptions.IsPlain(value)))
            return null;

        // A loop up to the smaller of a number and a collection's size asks which they were.
        if (function.Name == "Min" && values is [TermValue { Kind: TermKind.Size }, not TermValue { Kind: TermKind.Size }] or [not TermValue { Kind: TermKind.Size }, TermValue { Kind: TermKind.Size }])
            return new TermValue(TermKind.Operator, function, values.ToImmutableArray());
        var (minimum, maximum) = Assumptions.Bounds(S, new TermValue(TermKind.Operator, function, values.ToImmutableArray()));
        var result = Unknown(at);
        S.Learn(result, Fact.Nothing with { Minimum = minimum, Maximum = maximum });
        return result;
    }

    /// <summary>No number of bytes is above it: it limits none.</summary>
    private static readonly ConstantValue s_greatest = new(long.MaxValue);

    /// <summary><c>Evict(int.MaxValue)</c> sets no limit: what is counted, <c>evicted &lt; most</c>, never comes to it.</summary>
    private static ConstantValue? BelowGreatest(BinaryOperatorKind kind, Value left, Value right, IOperation at) =>
        at is not IBinaryOperation { LeftOperand.Type.SpecialType: var type, Bound.ConstantValue.HasValue: false } || left is ConstantValue { Content: not 0L } ? null
        : kind == BinaryOperatorKind.LessThan && IsGreatest(right, type) ? Value.True
        : kind == BinaryOperatorKind.GreaterThanOrEqual && IsGreatest(right, type) ? Value.False
        : null;

    private static bool IsGreatest(Value value, SpecialType type) => value is ConstantValue { Content: long number } && (type == SpecialType.System_Int32 ? number == int.MaxValue : type == SpecialType.System_Int64 && number == long.MaxValue);

    private static Value? KnownNumber(IMethodSymbol method, Value[] values)
    {
        var amounts = values.OfType<AmountValue>().ToArray();
        if (amounts.Length == 0)
            return null;
        switch (method.Name)
        {
            case "Max" when values.Length == 2 && values.Contains(Value.Zero):
            case "Min" when values.Length == 2 && values.Contains(s_greatest):
            case "Clamp" when values is [AmountValue, ConstantValue { Content: long and <= 0 }, var most] && most.Equals(s_greatest):
            case "Abs":
            case "ToInt64" or "ToUInt64" or "ToInt32" or "ToUInt32" or "ToDouble" or "ToDecimal":
                return amounts[0];
            case "DivRem" when values.Length == 2:
                return new TermValue(TermKind.Tuple, null, values.Select(_ => (Value)amounts[0].With(AmountFaults.Estimate | AmountFaults.Coarse)).ToImmutableArray());
            default:
                return amounts.Aggregate((sum, amount) => AmountValue.Plus(sum, amount)).With(AmountFaults.Estimate | (IsCoarse(method.Name, values) ? AmountFaults.Coarse : AmountFaults.None));
        }
    }

    /// <summary>
    /// Some of the bytes, <c>var half = bytes / 2;</c>, where the code also takes the rest, <c>bytes - half</c>: a part of them. Code that goes on with the rest, <c>while (left > 0)</c>, takes
    /// no more than there is.
    /// </summary>
    private AmountValue? AsShare(Value[] values, SyntaxNode at)
    {
        if (values.OfType<AmountValue>().ToArray() is not [{ IsWrong: false } bytes] || !(IsDivided(at) || IsSteppedBy(at)))
            return null;
        var share = SliceRange.Where(new UnknownValue(Ids.Of(Frame, at.ToString(), "share")));
        if (bytes.Terms.All(t => t is { IsPart: false, Factor: 1 }))
            return bytes.AsPart(share);
        return bytes.Terms.All(t => t.Range is { } range && SliceRange.Whole.Without(share)!.Contains(range)) ? AmountValue.Empty : null;
    }

    /// <summary>The code passes on both what the expression gives and what that leaves.</summary>
    private bool IsDivided(SyntaxNode share)
    {
        if (share.Parent is CastExpressionSyntax cast)
            share = cast;
        var name = share.Parent switch
        {
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable } => variable.Identifier.ValueText,
            AssignmentExpressionSyntax { Left: IdentifierNameSyntax variable } => variable.Identifier.ValueText,
            _ => share.ToString(),
        };
        var uses = share.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<ExpressionSyntax>().Where(node => node.ToString() == name).ToArray();
        return uses?.Any(use => use.Used.Parent is ArgumentSyntax) == true && uses.Any(use => use.Parent switch
        {
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression } rest => rest.Right == use && !IsQuota(rest.Left),
            { Increment: { IsUp: false } rest } => rest.Amount == use && !IsQuota(rest.Target),
            _ => false,
        });
    }

    /// <summary>What the share is taken from has a value that counts no copy, <c>_quota -= share</c>: that leaves nothing of the bytes.</summary>
    private bool IsQuota(ExpressionSyntax from) =>
        MemberNames.WrittenIn(from) is not null && Context.Graphs.ModelOf(from.SyntaxTree).GetSymbolInfo(from, Context.CancellationToken).Symbol switch
        {
            { Field: not null } field => S.Get(Variable.Of(field.IsStatic ? null : ThisValue(), field)) is not AmountValue,
            ILocalSymbol local => S.Get(Variable.Of(local)) is not (null or AmountValue),
            IParameterSymbol parameter => S.Get(Variable.Of(parameter)) is not (null or AmountValue),
            _ => false,
        };

    /// <summary>Of <c>Math.Sign(n)</c> the number <c>n</c>; null of anything else.</summary>
    private static Value? SignedBy(Value value) => value is TermValue { Data: Question { Name: "Math.Sign" }, Arguments: [var number] } ? number : null;

    /// <summary>What its type says of a number that an operator takes: one without a sign is not negative, a byte not above 255.</summary>
    private void NoteSign(Value value, IOperation operand)
    {
        while (operand is IConversionOperation { IsImplicit: true, OperatorMethod: null } widened)
            operand = widened.Operand;
        if (value is not ConstantValue && IsUnsigned(operand.Type) && Assumptions.IsPlain(value) && Assumptions.Bounds(S, value).Minimum < 0)
            S.Learn(value, S.FactOf(value) with { Minimum = 0, Maximum = operand.Type?.SpecialType == SpecialType.System_Byte ? Math.Min(byte.MaxValue, S.FactOf(value).Maximum) : S.FactOf(value).Maximum });
    }

    /// <summary>Read without a sign, a negative number is above all others: <c>(uint)index &lt; (uint)length</c> asks for both ends.</summary>
    private Value? LessWithoutSign(Value left, Value right, IOperation at)
    {
        if (left is not TermValue { Kind: TermKind.Unsigned } && right is not TermValue { Kind: TermKind.Unsigned })
            return null;
        if (at is IBinaryOperation { LeftOperand: IConversionOperation { Operand.Type: { } one }, RightOperand: IConversionOperation { Operand.Type: { } other } } compared && !IsUnsigned(one) && !IsUnsigned(other))
        {
            // Of two numbers that are both read so the first is asked for, and the second is the length, which is not negative.
            return compared.Relation is BinaryOperatorKind.LessThan or BinaryOperatorKind.GreaterThanOrEqual ? IsWithin(Signed(left), Signed(right)) : IsBeyond(Signed(left), Signed(right));
        }

        return left is TermValue { Kind: TermKind.Unsigned } index ? IsWithin(index[0], right) : IsBeyond(left, Signed(right));

        Value IsWithin(Value index, Value length) => And(Not(LessThan(index, Value.Zero, at)), LessThan(index, length, at));
        Value IsBeyond(Value length, Value index) => Or(LessThan(index, Value.Zero, at), LessThan(length, index, at));
        static Value Signed(Value value) => value is TermValue { Kind: TermKind.Unsigned } read ? read[0] : value;
    }

    /// <summary>Nothing is above the greatest number of its type, <c>index &lt;= int.MaxValue</c>, nor below the least.</summary>
    private static bool IsAtEndOfType(Value left, Value right, IBinaryOperation compared)
    {
        if (left is not ConstantValue { Content: long } && right is not ConstantValue { Content: long })
            return false;
        var (one, other) = (EndsOf(compared.LeftOperand), EndsOf(compared.RightOperand));
        return (left is ConstantValue { Content: long most } && most >= Math.Max(one.Greatest, other.Greatest)) ||
               (right is ConstantValue { Content: long few } && few <= Math.Min(one.Least, other.Least));

        static (decimal Least, decimal Greatest) EndsOf(IOperation operand)
        {
            while (operand is IConversionOperation { IsImplicit: true, OperatorMethod: null } widened)
                operand = widened.Operand;
            return operand.Type?.SpecialType switch
            {
                SpecialType.System_Int32 => (int.MinValue, int.MaxValue),
                SpecialType.System_Int64 => (long.MinValue, long.MaxValue),
                _ => (decimal.MinValue, decimal.MaxValue),
            };
        }
    }

    /// <summary><c>(int)Math.Min(left, 65536)</c> loses nothing by its cast.</summary>
    private static bool IsCapped(IConversionOperation cast) =>
        cast is { Operand: IInvocationOperation { TargetMethod.Name: "Min", Arguments: { Length: 2 } sides }, Type: { } narrow } &&
        sides.Any(side => side.Value is IConversionOperation { Operand.Type: { } cap } && Width(cap) <= Width(narrow));

    /// <summary>The code has asked, <c>if (bytes &lt;= int.MaxValue)</c>, whether the narrower type can hold the number.</summary>
    private bool IsWithin(AmountValue amount, ITypeSymbol type, int width) =>
        width < 64 && type.SpecialType != SpecialType.System_Single && Assumptions.Bounds(S, amount).Maximum < 1L << (IsUnsigned(type) ? width : width - 1);

    private static bool IsUnsigned(ITypeSymbol? type) =>
        type?.SpecialType is SpecialType.System_Byte or SpecialType.System_UInt16 or SpecialType.System_UInt32 or SpecialType.System_UInt64 or SpecialType.System_UIntPtr or SpecialType.System_Char;
}
