using MemTrace.Analyzers.Holders.Solving;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Holding;

/// <summary>Counts a holder. Its chain may start in any project, so the fix starts where the holder's own code gets the bytes.</summary>
internal static class HolderCount
{
    public static IEnumerable<FixProposal> Proposals(Fault fault) =>
        fault switch
        {
            { KindOfHolder: HolderKind.Field, Holder: { } holder } => InField(fault, holder),
            { KindOfHolder: HolderKind.Await } => AcrossAwait(fault),
            _ => [],
        };

    private static IEnumerable<FixProposal> InField(Fault fault, ISymbol holder)
    {
        var insertions = fault.ChangesOf(holder).Where(change => change.Inserts).ToList();
        var store = fault switch
        {
            { IsAtHolder: false } => fault.Node,
            { Path: [.., var last] } => fault.NodeAt(last.Location),

            // A listed collection has no chain. The fix counts all its insertions, whichever it starts at.
            _ => insertions.FirstOrDefault()?.Node,
        };
        if (
            store is null
            || insertions.Find(change => change.Node.Span.OverlapsWith(store.Span)) is not { } insertion
            || HeldSize.Of(fault, insertion.ValueType, insertions.TrueForAll(one => IsNeverNull(fault, one)))
                is not { } size
        )
            return [];
        return StoredCount
            .Proposals(fault.In(insertion.Node), [new(insertion, size.Buffer, new(size.Text))])
            .Select(proposal => proposal with { NeedsReview = size.CanChange });
    }

    /// <summary>Without nullable annotations, that is known only of a new object.</summary>
    private static bool IsNeverNull(Fault fault, CollectionChange insertion)
    {
        var value = Expressions.ValueOf(fault, insertion.Value!) ?? insertion.Value!;
        var isNew =
            value is ArrayCreationExpressionSyntax or BaseObjectCreationExpressionSyntax
            || (value is InvocationExpressionSyntax && fault.SymbolOf(value)?.Name == nameof(Enumerable.ToArray));
        var isCheckedByCompiler =
            fault.Source.Model.GetNullableContext(value.SpanStart).WarningsEnabled()
            && fault.TypeOf(value)?.NullableAnnotation == NullableAnnotation.NotAnnotated;
        return !insertion.IsBulk && (isNew || isCheckedByCompiler);
    }

    private static IEnumerable<FixProposal> AcrossAwait(Fault fault)
    {
        // The last step is the 'await'. The step before it in the same function makes or gets the copy.
        var acquisition = fault
            .Path.Take(fault.Path.Length - 1)
            .Select(step => fault.NodeAt(step.Location))
            .LastOrDefault(step => step is not null && Bodies.Around(step) == Bodies.Around(fault.Node));
        if (
            acquisition is null
            || fault.In(acquisition) is not { Value: { } value } copy
            || fault.TypeOf(value) is not { } type
        )
            return [];
        return Accounts.For(copy, type, store: null).Count > 0
            ? ScopedCount.Proposals(copy)
            : ScopedCount.WithNewCounter(copy);
    }
}
