using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Dictionaries that a loop empties key by key, <c>foreach (var id in ids) if (pages.Remove(id, out var page)) trace.Report(page);</c>: where all their keys are among those, nothing is left.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The loop over the sequence has come to its end.</summary>
    private void EmptyByKeys(Value sequence, IOperation at)
    {
        if (EachLoopAt(at) is not { } loop)
            return;
        foreach (var filled in S.Objects.Values.OfType<ContainerObject>().Where(c => c.KeysFrom is TermValue keys && keys[0].Equals(sequence) && IsRemovedEachRound(c.Id, keys[1], loop)).ToArray())
        {
            if (filled.IsExact && filled.AllItems.Any())
                S.IsDead = true;
            else
                Assumptions.BecomeEmpty(S, new ReferenceValue(filled.Id));
        }
    }

    /// <summary>Each round removes the key of its element, whatever else it does.</summary>
    private bool IsRemovedEachRound(int dictionary, Value key, EachLoop loop)
    {
        var model = Context.Graphs.ModelOf(loop.Body.SyntaxTree);
        var steps = loop.Body.Parts.TakeWhile(step => !MayEndRound(step) || Removes(step));
        return steps.Any(Removes);

        bool Removes(StatementSyntax step) =>
            (step switch { IfStatementSyntax condition => condition.Condition, ExpressionStatementSyntax statement => statement.Expression, _ => null }) is { } asked &&
            FirstAsked(asked) is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Remove" or "TryRemove" } call, ArgumentList.Arguments: [{ Expression: var removed }, ..] } &&
            IsKeyOfRound(removed, key, loop) && Indexed(call.Expression, model) is ReferenceValue emptied && emptied.Id == dictionary;
    }

    private static bool MayEndRound(StatementSyntax step) => step.DescendantNodesAndSelf().Any(node => node is ContinueStatementSyntax or GotoStatementSyntax);

    /// <summary>What is surely evaluated: of <c>a &amp;&amp; b</c> the first.</summary>
    private static ExpressionSyntax FirstAsked(ExpressionSyntax condition) => condition.Meant switch
    {
        BinaryExpressionSyntax both => FirstAsked(both.Left),
        PrefixUnaryExpressionSyntax not => FirstAsked(not.Operand),
        var asked => asked,
    };

    /// <summary>The loop's element, or that member of it of which the dictionary has got its keys.</summary>
    private bool IsKeyOfRound(ExpressionSyntax removed, Value key, EachLoop loop) => (removed.Meant, key) switch
    {
        _ when key.Equals(AnyElement) => loop.IsElement(removed),
        (MemberAccessExpressionSyntax member, TermValue { Kind: TermKind.Member, Data: ISymbol { Name: var asked }, Subject: { } subject }) when subject.Equals(AnyElement) =>
            loop.IsElement(member.Expression) && member.Name.Identifier.ValueText == asked,
        _ => false,
    };

    /// <summary>A loop over the distinct ones of a sequence comes to each of its values, and so to each key that was made of one.</summary>
    private Value? AsLoopedOver(IInvocationOperation call, Value source) =>
        call is { TargetMethod.Name: "Distinct", Arguments.Length: 1, Syntax.Parent: CommonForEachStatementSyntax } && source is UnknownValue or TermValue { Kind: TermKind.Member } && !Context.Shapes.Of(call.TargetMethod.ReturnType).HasCopies ? source : null;
}
