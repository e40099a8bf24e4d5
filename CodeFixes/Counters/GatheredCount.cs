using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Counts the copies that one expression gathers in a local collection, as a query does, by the sum of their sizes.</summary>
internal static class GatheredCount
{
    public static IEnumerable<SourceEdit> Edits(Fault fault)
    {
        // A local of the member's outermost block lives as long as any other local that could get one of its elements.
        var body = Bodies.Of(Bodies.Member(fault.Acquisition));
        if (
            fault.Acquisition.FirstAncestorOrSelf<StatementSyntax>(statement => statement.Parent == body)
                is not LocalDeclarationStatementSyntax { Declaration.Variables: [var variable] } declaration
            || fault.Source.Model.GetDeclaredSymbol(variable, fault.CancellationToken) is not ILocalSymbol batch
            || ElementOf(batch.Type) is not { } element
        )
            yield break;
        var each = NewNames.For("copy", fault.Acquisition);
        var scope = EarlyRelease.Following(declaration).ToList();
        if (
            PlainSizes.Of(each, element, MissingCopies.MayBeNull(fault)) is not { } size
            || Accounts.Choose(fault, Accounts.For(fault, element, store: null)) is not { CanSubtract: true } chosen
            || !IsOnlyReadIn(fault, batch, scope, chosen)
        )
            yield break;
        var account = Accounts.LockedAt(fault, chosen, declaration);
        var bytes = NewNames.For(batch.Name + "Bytes", declaration);

        // The second sum is for an account that takes an 'int'.
        foreach (var term in (string[])["(long)" + Expressions.AsOperand(size), size])
            yield return new SourceEdit(fault.Source)
                .InsertAfter(
                    declaration,
                    Line($"var {bytes} = {batch.Name}.Sum({each} => {term});"),
                    account.Add(bytes)
                )
                .WrapInTry(scope, account.Subtract(bytes));
    }

    /// <summary>Null for a lazy sequence, because the sum would make its copies once more.</summary>
    private static ITypeSymbol? ElementOf(ITypeSymbol type) =>
        type is IArrayTypeSymbol || CollectionChanges.IsCollection(type) ? TypeShapes.SequenceElement(type) : null;

    /// <summary>The sum must stay right to the end of the scope. An update that is there already may be meant for these copies.</summary>
    private static bool IsOnlyReadIn(Fault fault, ILocalSymbol batch, List<StatementSyntax> scope, Account account) =>
        scope.Count > 0
        && Expressions.UsesOf(fault, batch).All(use => StoreUses.OnlyReads(fault, use))
        && !fault.Updates.Exists(update => scope[0].Parent!.Contains(update.Node))
        && !scope.Exists(statement => Accounts.IsReadIn(fault, account, statement.Span))
        && !scope
            .SelectMany(statement => statement.DescendantNodes().OfType<InvocationExpressionSyntax>())
            .Any(call => CopyScope.IsPendingTask(fault, call));
}
