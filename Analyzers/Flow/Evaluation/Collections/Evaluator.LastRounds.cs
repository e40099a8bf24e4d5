using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers that begin with as many as a <c>foreach</c> has elements, and that each round lowers by one: <c>if (--left == 0) trace.Report(batch);</c> asks whether the round is the last.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, HashSet<string>> _countdowns = new();

    /// <summary>The next element; what counts down in step holds as many as are left with it, and zero at the loop's end.</summary>
    private Value MoveCountdowns(int id, IOperation at)
    {
        if (EachLoopAt(at) is not { Loop: var loop } || CountdownsAround(loop) is not { Count: > 0 } names || S.Object(id) is not IterationObject iteration)
            return MoveCounted(id, at);
        var source = Underlying(iteration.Source);
        var all = SizeOf(source) ?? LengthOf(source, at);
        var left = LeftIn(all, new TermValue(TermKind.Index, id));
        var expected = iteration.HasPassed ? Arithmetic(BinaryOperatorKind.Subtract, left, Value.One, at) : all;
        var counters = S.Variables.Where(variable => variable.Key switch
        {
            { Owner: ILocalSymbol local } => names.Contains(local.Name),
            { Member: IPropertySymbol { Name: "CurrentCount" } } => names.Contains(nameof(Signal)),
            _ => false,
        }).ToArray();
        var isThere = MoveCounted(id, at);
        foreach (var counter in counters.Where(_ => !S.IsDead && all is not ConstantValue))
        {
            if (counter.Value.Equals(expected))
                S.Set(counter.Key, isThere.Equals(Value.True) ? left : Value.Zero);
            else if (counter.Value.Contains(part => part.Equals(left)))
                S.Set(counter.Key, Unknown(at, "left"));
        }

        return isThere;
    }

    /// <summary>The elements after the loop's current one are as many as the number tells, and so many more: <c>left</c> before it is lowered counts the current one too.</summary>
    private (IterationObject Iteration, long More)? LeftOf(Value value)
    {
        var lowered = value is TermValue { Kind: TermKind.Subtract } less && less[1] is ConstantValue { Content: long by } ? (less[0], by) : (value, 0L);
        return lowered.Item1 is TermValue { Kind: TermKind.Subtract } left && left[1] is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject iteration
            ? (iteration, lowered.Item2 - 1)
            : null;
    }

    /// <summary>The names of what the member lowers by one somewhere, be it in a delegate.</summary>
    private HashSet<string> CountdownsAround(StatementSyntax loop)
    {
        var member = loop.FirstAncestorOrSelf<MemberDeclarationSyntax>() ?? (SyntaxNode)loop;
        if (_countdowns.TryGetValue(member, out var names))
            return names;
        return _countdowns[member] = new(member.DescendantNodes().Select(Lowered).OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText));

        static ExpressionSyntax? Lowered(SyntaxNode node) => node switch
        {
            { Increment: { IsUp: false } step } => step.Target,
            ArgumentSyntax { RefKindKeyword.RawKind: (int)SyntaxKind.RefKeyword, Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Decrement" } } } argument => argument.Expression,
            MemberAccessExpressionSyntax { Name: IdentifierNameSyntax { Identifier.ValueText: nameof(Signal) } signal } => signal,
            _ => null,
        };
    }
}
