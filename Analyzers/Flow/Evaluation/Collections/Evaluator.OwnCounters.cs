using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Counters of its own that a <c>foreach</c> raises once a round, <c>foreach (var page in pages) { …; at++; }</c>: as long as they keep in step they are the index of
/// the element, in that collection and in others that are as long.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, ILocalSymbol[]> _ownCounters = new();

    /// <summary>Other collections that the loop takes elements of by its counter are gone through side by side with the source.</summary>
    private void BeginCounted(int id, Value source, IOperation at)
    {
        if (EachLoopAt(at) is not { } loop)
            return;
        foreach (var counter in OwnCountersOf(loop).Select(Variable.Of).Where(counter => Value.Zero.Equals(S.Get(counter))))
        {
            foreach (var other in IndexedIn(counter, at).OfType<ReferenceValue>().Where(other => !other.Equals(source) && CopiesIn(other).Count > 0 && (AreAsLong(source, other) || IsCounted(other, LengthOf(source, at)))))
                BeginBeside(id, other);
        }
    }

    private Value MoveCounted(int id, IOperation at)
    {
        if (EachLoopAt(at) is not { } loop || OwnCountersOf(loop) is not { Length: > 0 } counters || S.Object(id) is not IterationObject iteration)
            return MoveAbreast(id, at);
        var source = Underlying(iteration.Source);
        var isFirst = !iteration.HasPassed;
        if (isFirst && S.Object<ContainerObject>(source) is { Acquires: null } exact && IteratesExactly(exact) && !iteration.HasGroups)
            return MoveAbreast(id, at);
        var inStep = counters.Select(Variable.Of).Where(counter => S.Get(counter) is { } value && (isFirst ? value.Equals(Value.Zero) : value is TermValue { Kind: TermKind.NextIndex, Arguments.Length: 0, Data: int own } && own == id)).ToArray();
        var isThere = MoveAbreast(id, at);
        if (S.IsDead)
            return isThere;
        foreach (var counter in counters.Select(Variable.Of))
        {
            if (inStep.Contains(counter))
                S.Set(counter, isThere.Equals(Value.True) ? new TermValue(TermKind.Index, id) : isFirst ? Value.Zero : SizeOf(source) ?? LengthOf(source, at));
            else if (S.Get(counter) is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int own } && own == id)
                S.Set(counter, Unknown(at, "counter"));
        }

        return isThere;
    }

    /// <summary>Locals that each round raises by one, and by which the code takes elements, or goes on behind those that the loop has passed.</summary>
    private ILocalSymbol[] OwnCountersOf(EachLoop each)
    {
        var loop = each.Loop;
        if (_ownCounters.TryGetValue(loop, out var counters))
            return counters;
        var model = Context.Graphs.ModelOf(loop.SyntaxTree);
        var writes = each.Body.DescendantNodes().OfType<IdentifierNameSyntax>().Where(Writes.IsTarget).ToArray();
        var found = writes.Where(name => IsRaised(name) && writes.Count(other => other.Identifier.ValueText == name.Identifier.ValueText) == 1 && IsPosition(name.Identifier.ValueText))
            .Select(name => model.GetSymbolInfo(name).Symbol).OfType<ILocalSymbol>().ToArray();
        return _ownCounters[loop] = found;

        // Each round comes to it, or ends before with `continue`, which the counter's value tells.
        bool IsRaised(IdentifierNameSyntax name) =>
            name.Parent!.Increment?.By == 1 &&
            name.FirstAncestorOrSelf<StatementSyntax>() is { } statement and (ExpressionStatementSyntax or LocalDeclarationStatementSyntax or IfStatementSyntax) && statement.Holder == loop &&
            !name.Ancestors().TakeWhile(node => node != statement).Any(node => node is ConditionalExpressionSyntax or AnonymousFunctionExpressionSyntax or ConditionalAccessExpressionSyntax or
                BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression or (int)SyntaxKind.LogicalOrExpression or (int)SyntaxKind.CoalesceExpression });

        bool IsPosition(string counter)
        {
            var uses = (loop.Parent!.Parent as TryStatementSyntax ?? loop.Parent).DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == counter).ToArray();
            var taken = uses.Where(name => loop.Span.Contains(name.Span)).Select(TakenBy).OfType<ElementAccessExpressionSyntax>().ToArray();
            return !taken.Any(IsStored) && (taken.Length > 0 || uses.Any(IsAsked) || uses.Any(name => name.SpanStart > loop.Span.End && IsStartAt(name)));
        }

        static ElementAccessExpressionSyntax? TakenBy(IdentifierNameSyntax name) =>
            (name.Parent is PostfixUnaryExpressionSyntax raised ? raised.Parent : name.Parent) is ArgumentSyntax { Parent.Parent: ElementAccessExpressionSyntax access } ? access : null;

        // `if (++i == pages.Length)`
        static bool IsAsked(IdentifierNameSyntax name) => (name.Parent is PrefixUnaryExpressionSyntax or PostfixUnaryExpressionSyntax ? name.Parent.Parent : name.Parent) is BinaryExpressionSyntax
        {
            Relation: SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression or SyntaxKind.LessThanExpression or SyntaxKind.GreaterThanOrEqualExpression,
            Bound: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length" } or BinaryExpressionSyntax,
        };

        static bool IsStored(ElementAccessExpressionSyntax access) => access.Parent is AssignmentExpressionSyntax assignment && assignment.Left == access;
    }
}
