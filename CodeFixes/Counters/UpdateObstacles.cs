using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Budgets;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Finds what makes a new update at one change unsafe, though <see cref="Pairing"/> misses one there.</summary>
internal sealed class UpdateObstacles(Fault fault, Pairing pairing)
{
    /// <summary>The cause for a refusal to add or subtract at a change, or null.</summary>
    public string? At(CollectionChange change, bool adds, bool subtracts)
    {
        var account = SyntaxFactory.ParseToken(pairing.Account.Name.Text).ValueText;
        if (InactiveCode.Obstacle(Bodies.Member(change.Node), account, change.Store.Name, "await") is { } inactive)
            return inactive;
        if (fault.ChangesOf(change.Store).FirstOrDefault(HasSeveralAdditions) is { } unclear)
            return $"'{OneLine.Of(unclear.Node)}' has several additions, so the size of an element is unclear. Add that size once.";
        if (adds && AttemptBefore(change) is { } attempt)
            return $"'{OneLine.Of(attempt.Node)}' may have counted the element, or refused it. Store it only where that call succeeds, or count it by hand.";
        if (subtracts && pairing.Follows(change.Store) && UncountedTargetOf(change) is { } target)
            return $"the element moves to '{target.Name}', and must stay counted there. Subtract it by hand, on each path where it leaves the object.";
        return null;
    }

    private bool HasSeveralAdditions(CollectionChange insertion) =>
        pairing.UpdatesOf(insertion, adds: true).ToList() is [_, _, ..] additions
        && additions.Exists(first =>
            additions.Exists(second => CodeOrder.Around(fault, first.Node).IsBefore(first.Node, second.Node))
        );

    /// <summary>A call that may refuse the element's size, and that no <c>finally</c> block undoes.</summary>
    private AmountCall? AttemptBefore(CollectionChange insertion)
    {
        var calls = AmountCall.AllIn(fault).FindAll(call => Bodies.Around(call.Node) == Bodies.Around(insertion.Node));
        return calls.Find(call =>
            call.Method.MayRefuse
            && CodeOrder.Around(fault, call.Node).IsBefore(call.Node, insertion.Node)
            && ElementSize.From(fault, insertion, call.Amount) is not null
            && !calls.Exists(release =>
                release.Method.Releases && release.Node.Parent?.Parent?.Parent is FinallyClauseSyntax
            )
        );
    }

    /// <summary>Another field that gets the removed element without an addition, here or in a method of the class, and that elements leave again.</summary>
    private ISymbol? UncountedTargetOf(CollectionChange removal) =>
        (
            from recipient in new RemovedElement(fault, removal).Recipients.OfType<ExpressionSyntax>()
            from insertion in fault.Changes
            where insertion.Inserts && Runs(recipient, insertion) && !SymbolFacts.Same(insertion.Store, removal.Store)
            where fault.ChangesOf(insertion.Store).Any(change => change.Removes)
            where
                !fault.Updates.Exists(update =>
                    update.Adds && Bodies.Around(update.Node) == Bodies.Around(insertion.Node)
                )
            select insertion.Store
        ).FirstOrDefault();

    private bool Runs(ExpressionSyntax code, CollectionChange change) =>
        change.Node.Contains(code)
        || SymbolFacts.Same(
            fault.SymbolOf(code),
            fault.Source.Model.GetEnclosingSymbol(change.Node.SpanStart, fault.CancellationToken)
        );
}
