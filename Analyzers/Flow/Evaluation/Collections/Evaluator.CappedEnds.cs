using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Elements up to a number, or all where there are fewer: <c>pages.RemoveRange(0, Math.Min(done, pages.Count))</c></summary>
internal sealed partial class Evaluator
{
    /// <summary>The lesser of a number and how many of a few known elements there are, or are left: each is followed by itself. Null of other numbers.</summary>
    private Value? AmongFew(IOperation at, Value one, Value other)
    {
        var (count, number) = one is ConstantValue ? (one, other) : (other, one);
        if (count is not ConstantValue { Content: long and >= 0 and <= MaximumGroups and var few } || number is ConstantValue || !Assumptions.IsPlain(number) ||
            at.Syntax.DescendantNodes().Any(node => node is LiteralExpressionSyntax) || !S.Objects.Values.Any(IsOfFew) || Choose(LessThan(number, Value.Zero, at)))
        {
            return null;
        }

        var lesser = SettledPosition(number, (int)few);
        if (!lesser.Equals(count) && number is UnknownValue)
            S.Rewrite(value => value.Equals(number) ? lesser : null);
        return lesser;

        bool IsOfFew(AbstractObject item) => item is ContainerObject { IsExact: true } list && list.Present.Any(held => Rows.IsNumber(held) || CopiesWithin(held).Any());
    }

    /// <summary>The lesser of the two, each followed by itself; null where it is no such end.</summary>
    private Value? CappedEnd(IInvocationOperation call, Value one, Value other)
    {
        if (call.Syntax.Parent is not ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "RemoveRange" } } })
            return null;
        var (size, number) = one is TermValue { Kind: TermKind.Size } ? (one, other) : (other, one);
        if (size is not TermValue { Kind: TermKind.Size } || number is AmountValue or TermValue { Kind: TermKind.Size or TermKind.Subtract })
            return null;
        return number is TermValue { Kind: TermKind.Index } ? number : Choose(Combine(BinaryOperatorKind.LessThanOrEqual, size, number, call, isChecked: false)) ? size : number;
    }
}
