using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Sums that run on in an array, <c>ends[i + 1] = ends[i] + entry.Size</c> or <c>ends[i] = sum += entry.Size</c>: each has in it what was there before, so that the last one is the sum of all.
/// </summary>
internal sealed partial class Evaluator
{
    private const string SoFar = "so far";

    private readonly Dictionary<SyntaxNode, ElementAccessExpressionSyntax?> _runningSums = new();

    private static Variable SumIn(int array) => new(new ReferenceValue(array), SoFar);

    private bool StoresRunningSum(ContainerObject array, Value sum, IOperation at)
    {
        if (sum is AmountValue && array.Length is not null && at.Syntax is AssignmentExpressionSyntax write && IsRunningSum(write))
        {
            S.Set(SumIn(array.Id), sum);
            return true;
        }

        S.Remove(SumIn(array.Id));
        return false;
    }

    /// <summary><c>ends.Add(sum += entry.Size)</c>: the list has a number more, of which nothing else is to be known than that it is the latest sum.</summary>
    private Value AsRunningSum(int list, Value sum, IOperation at)
    {
        if (sum is not AmountValue || at.Syntax is not InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: var added }] } || !Loops.IsInLoop(at.Syntax) || !IsSumSoFar(added))
            return sum;
        S.Set(SumIn(list), sum);
        return Unknown(at, SoFar);
    }

    /// <summary>What such an array has under the index; null of any other.</summary>
    private Value? RunningSumAt(ContainerObject array, Value key, IOperation at)
    {
        if (S.Get(SumIn(array.Id)) is not AmountValue sum)
            return null;
        key = FromStart(array, key);
        var isLast = key is TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.Hat } fromEnd && fromEnd[0].Equals(Value.One) || IsLastPosition(key, array) || Arithmetic(BinaryOperatorKind.Add, key, Value.One, at).Equals(array.Length) || at.Syntax.FirstAncestorOrSelf<AssignmentExpressionSyntax>() is { } write && IsRunningSum(write);
        return isLast ? sum : sum.AsPart();
    }

    private bool IsRunningSum(AssignmentExpressionSyntax write)
    {
        if (!_runningSums.TryGetValue(write, out var slot))
            _runningSums.Add(write, slot = SlotOfSum(write));
        return slot is not null;
    }

    private static ElementAccessExpressionSyntax? SlotOfSum(AssignmentExpressionSyntax write) =>
        write is { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Left: ElementAccessExpressionSyntax { ArgumentList.Arguments: [var index] } slot } && Loops.IsInLoop(write) && write.Right switch
        {
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum => sum.DescendantNodes().OfType<ElementAccessExpressionSyntax>()
                .Any(before => SyntaxFactory.AreEquivalent(before.Expression, slot.Expression) && before.ArgumentList.Arguments is [var other] && IsNext(other.Expression, index.Expression)),
            var total => IsSumSoFar(total),
        } ? slot : null;

    private static bool IsSumSoFar(ExpressionSyntax total) => total switch
    {
        { Increment: { IsUp: true, Target: IdentifierNameSyntax raised } } => IsOnlyRaised(raised),
        IdentifierNameSyntax local => IsOnlyRaised(local),
        _ => false,
    };

    /// <summary><c>i</c> and <c>i + 1</c>, or <c>i - 1</c> and <c>i</c>.</summary>
    private static bool IsNext(ExpressionSyntax index, ExpressionSyntax next) =>
        IsOneFrom(next, SyntaxKind.AddExpression, index) || IsOneFrom(index, SyntaxKind.SubtractExpression, next);

    private static bool IsOneFrom(ExpressionSyntax computed, SyntaxKind kind, ExpressionSyntax index) =>
        computed is BinaryExpressionSyntax { Right: LiteralExpressionSyntax { Token.Value: 1 } } step && step.IsKind(kind) && SyntaxFactory.AreEquivalent(step.Left, index);

    /// <summary>The loop adds to the local, and never begins it anew.</summary>
    private static bool IsOnlyRaised(IdentifierNameSyntax total) =>
        Loops.Around(total) is { } loop &&
        Writes.In(loop, total.Identifier.ValueText).ToArray() is { Length: > 0 } writes && writes.All(raise => raise.Node.Increment is { IsUp: true }) &&
        !loop.DescendantNodes().OfType<VariableDeclaratorSyntax>().Any(local => local.Identifier.ValueText == total.Identifier.ValueText);
}
