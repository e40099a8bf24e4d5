using Microsoft.CodeAnalysis;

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

    /// <summary><c>Math.Min(a, b) == b</c> is <c>a >= b</c>; null of any other equality.</summary>
    private Value? IsPicked(Value picked, Value number) =>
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
