using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Sizes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Finds what makes a count of some fields unsafe, however it is written.</summary>
internal static class CountObstacles
{
    /// <summary>The cause for a refusal, or null.</summary>
    public static string? Find(
        Fault fault,
        StoredCopy stored,
        List<ISymbol> fields,
        Pairing pairing,
        List<CollectionChange> changes
    )
    {
        var (store, account) = (stored.Change.Store.Name, pairing.Account.Name.Text);
        var unseenChanges = fields.Select(field => StoreUses.Obstacle(fault, field, PlainSizes.CanChange(stored.Type)));
        if (unseenChanges.OfType<string>().FirstOrDefault() is { } unseen)
            return unseen;

        if (LateBuffer(fault, stored, fields) is { } buffer)
            return $"'{OneLine.Of(buffer)}' may give an element of '{store}' another buffer after it was measured. Count that buffer by hand, where it is set and where the element leaves.";

        if (fields.Find(field => Expressions.UsesOf(fault, field).Any(use => IsInTotal(fault, use))) is { } summed)
            return $"'{summed.Name}' is measured on demand, and its elements would be counted twice. Measure all bytes of '{store}' in the same way.";

        if (CountedSource(fault, fields) is { } source)
            return $"an element that comes from '{source.Name}' is still counted, and would be counted twice. Subtract it by hand, where it leaves '{store}'.";

        // An update that belongs to no change may be the one for a removal. A second subtraction would make a trace throw.
        if (
            pairing.HasLooseSubtraction
            && changes.Exists(change => change.Removes && !pairing.UpdatesOf(change, adds: false).Any())
        )
            return $"a member that removes nothing subtracts from '{account}', perhaps for an element of '{store}'. Count it by hand.";

        // The check does not notice if a trace loses another amount than it got.
        if (pairing.Account is TraceAccount && !fields.TrueForAll(pairing.KnowsEachSizeIn))
            return $"an update of '{account}' beside a change of '{store}' is not computed from the element. Use the element's size there, or count it by hand.";
        return null;
    }

    /// <summary>Whether a use of a field is in a <c>[CountsMemory]</c> getter, a gauge or a watch.</summary>
    private static bool IsInTotal(Fault fault, ExpressionSyntax use) =>
        use.Ancestors()
            .Any(outer =>
                outer switch
                {
                    PropertyDeclarationSyntax => fault.Source.Model.GetDeclaredSymbol(outer, fault.CancellationToken)
                        is { } total
                        && Accounts.IsCounter(fault, total),
                    InvocationExpressionSyntax call => fault.SymbolOf(call)
                        is { Name: "Gauge" or "Watch", ContainingNamespace.Name: nameof(MemTrace) },
                    _ => false,
                }
            );

    /// <summary>A counted field whose elements move to one of the fields, on a path without a subtraction.</summary>
    private static ISymbol? CountedSource(Fault fault, List<ISymbol> fields) =>
        (
            from insertion in fields.SelectMany(fault.ChangesOf)
            from removal in fault.Changes
            where
                insertion.Inserts && removal.Removes && !fields.Contains(removal.Store, SymbolEqualityComparer.Default)
            let order = CodeOrder.Around(fault, insertion.Node)
            where
                order.IsBefore(removal.Node, insertion.Node)
                && new RemovedElement(fault, removal).IsReadBy(insertion.Value!)
            from updates in fault.Updates.GroupBy(update => update.Account.Name)
            where new Pairing(fault, updates.First().Account).Follows(removal.Store)
            where !updates.Any(update => !update.Adds && order.ShareAPath(update.Node, insertion.Node))
            select removal.Store
        ).FirstOrDefault();

    /// <summary>An assignment to a buffer of an element. One that only prepares the element for its insertion is harmless.</summary>
    private static ExpressionSyntax? LateBuffer(Fault fault, StoredCopy stored, List<ISymbol> fields) =>
        (
            from assignment in fault.Type.DescendantNodes().OfType<AssignmentExpressionSyntax>()
            let member = assignment.Left as MemberAccessExpressionSyntax
            where
                member is { Expression: not ThisExpressionSyntax }
                && SymbolFacts.Same(fault.TypeOf(member.Expression), stored.Change.ValueType)
            where
                stored
                    .Sizes[0]
                    .Terms.Exists(term => term.IsReplaceable && term.IsWithin($"{ElementSize.Value}.{member.Name}"))
            where
                !fields
                    .SelectMany(fault.ChangesOf)
                    .Any(change =>
                        change.Inserts && CodeOrder.Around(fault, assignment).IsBefore(assignment, change.Node)
                    )
            select assignment
        ).FirstOrDefault();
}
