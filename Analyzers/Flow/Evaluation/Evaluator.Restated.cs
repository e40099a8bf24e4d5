using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Questions to the framework that are comparisons under another name: they are asked as these, so that each spelling tells of the other.</summary>
internal sealed partial class Evaluator
{
    /// <summary><c>char.IsAsciiDigit(c)</c> is <c>c is >= '0' and &lt;= '9'</c>; null of any other method.</summary>
    private Value? IsCharacterBetween(IMethodSymbol method, Value[] values, IOperation at)
    {
        Value[]? ends = method.Name switch
        {
            "IsAsciiDigit" => [Constant('0'), Constant('9')],
            "IsAsciiLetterLower" => [Constant('a'), Constant('z')],
            "IsAsciiLetterUpper" => [Constant('A'), Constant('Z')],
            "IsBetween" => [values[1], values[2]],
            _ => null,
        };
        return ends is [var first, var last] ? And(Not(LessThan(values[0], first, at)), Not(LessThan(last, values[0], at))) : null;
    }

    /// <summary><c>int.Min(a, b)</c> is <c>Math.Min(a, b)</c>; null of any other method.</summary>
    private IMethodSymbol? AsOfMath(IMethodSymbol method) => method is { IsStatic: true, Name: "Min" or "Max" or "Clamp" or "Abs" } && IsNumeric(method.ContainingType)
        ? Context.Compilation.GetTypeByMetadataName("System.Math")?.GetMembers(method.Name).OfType<IMethodSymbol>().FirstOrDefault(same => SymbolEqualityComparer.Default.Equals(same.ReturnType, method.ReturnType))
        : null;

    /// <summary><c>n.CompareTo(0) > 0</c> is <c>n > 0</c>, and so with <c>int.IsPositive(n)</c>; null of any other method, and of numbers that may be none.</summary>
    private Value? AskedOfNumber(IInvocationOperation call, Value[] numbers) => call.TargetMethod switch
    {
        { Name: "IsZero", ContainingType.Name: "INumberBase" } => Equality(numbers[0], Value.Zero),
        not { ContainingType.SpecialType: >= SpecialType.System_Int32 and <= SpecialType.System_UInt64 } => null,
        _ when !numbers.All(number => number is AmountValue || Assumptions.IsPlain(number)) => null,
        { Name: "IsNegative" } => LessThan(numbers[0], Value.Zero, call),
        { Name: "IsPositive" } => Not(LessThan(numbers[0], Value.Zero, call)),
        { Name: "CompareTo" } when call.Parent is IBinaryOperation =>
            new ConstantValue(Choose(LessThan(numbers[0], numbers[1], call)) ? -1L : Choose(LessThan(numbers[1], numbers[0], call)) ? 1L : 0L),
        _ => null,
    };

    /// <summary><c>new[] { a, b }.All(flag => flag)</c> is <c>a &amp;&amp; b</c>; null where the values are many, or have to do with copies.</summary>
    private Value? AnswerOfFew(IInvocationOperation call, Value source, Value predicate)
    {
        if (!IsFew(source) || S.Object<ContainerObject>(source)!.Present.ToArray() is var values && !values.All(Assumptions.IsPlain) || !IsOneExpression(predicate))
            return null;
        var isOfAll = call.TargetMethod.Name == "All";
        return Value.Boolean(values.All(value => S.IsDead || Choose(InvokeClosure(predicate, [value], call) ?? Unknown(call)) == isOfAll) == isOfAll);
    }

    /// <summary><c>Math.Min(a, b) == b</c> is <c>a >= b</c>, and <c>Math.Clamp(n, a, b) == n</c> that it is between them; null of any other equality.</summary>
    private Value? IsPicked(Value picked, Value number) =>
        picked is TermValue { Data: IMethodSymbol { ContainingType.Name: "Math", Name: "Clamp" }, Arguments: [var clamped, var least, var most] } && clamped.Equals(number)
            ? And(Not(Simplify(new TermValue(TermKind.Less, null, number, least))), Not(Simplify(new TermValue(TermKind.Less, null, most, number)))) :
        picked is TermValue { Data: IMethodSymbol { ContainingType.Name: "Math", Name: ("Min" or "Max") and var function }, Arguments: [var one, var other] } && number is not ConstantValue && (one.Equals(number) ? other : other.Equals(number) ? one : null) is { } rival
            ? Not(Simplify(function == "Min" ? new TermValue(TermKind.Less, null, rival, number) : new TermValue(TermKind.Less, null, number, rival)))
            : null;

    /// <summary><c>Math.Abs(n) > 3</c> is <c>n > 3 || n &lt; -3</c>; null of any other comparison.</summary>
    private Value? IsFarFromZero(Value left, Value right, IOperation at) => (left, right) switch
    {
        (ConstantValue { Content: long and > 0 and var near }, TermValue { Data: IMethodSymbol { ContainingType.Name: "Math", Name: "Abs" }, Arguments: [var number] }) =>
            Or(LessThan(left, number, at), LessThan(number, new ConstantValue(-near), at)),
        (TermValue { Data: IMethodSymbol { ContainingType.Name: "Math", Name: "Abs" } }, ConstantValue { Content: long and > 1 and var far }) => Not(IsFarFromZero(new ConstantValue(far - 1), left, at)!),
        _ => null,
    };

    /// <summary>Texts that are the same are equal in whichever way they are compared.</summary>
    private Value? AreEqualSomehow(IMethodSymbol method, Value? receiver, Value[] values, IOperation at) =>
        method.Name == "Equals" && (receiver is null ? values : [receiver, .. values]) is [var one, var other, _] && (receiver is null ? Term(method, values, at) : AskedOtherwise(method, receiver, values, at)) is { } answer
            ? Assumptions.Decide(S, Equality(one, other)) == true ? Value.True : answer
            : null;
}
