using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Reporters;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Counts a copy that a field keeps: every insertion into that field adds the element's size, and every removal subtracts it.</summary>
internal static class StoredCount
{
    public const string Key = "MemTrace.Stored.Count";

    public static IEnumerable<FixProposal> Proposals(Fault fault) => Proposals(fault, StoredCopy.AllOf(fault));

    public static IEnumerable<FixProposal> Proposals(Fault fault, List<StoredCopy> insertions)
    {
        if (insertions is not [var stored, ..] || StoredCopy.FieldsOf(fault, insertions) is not { } fields)
            return [];
        var store = stored.Change.Store;
        var accounts = Accounts.For(fault, stored.Type, store);
        if (accounts.Count == 0)
            return WithNewCounter(fault, stored, fields);

        // A trace reports a copy with [MemoryBytes] members through ReportWriter.
        accounts.RemoveAll(account =>
            !Accounts.IsOfType(fault, account, fault.Acquisition)
            || (account is TraceAccount && !PlainSizes.Has(stored.Type))
        );
        if (
            accounts.FindAll(account =>
                new Pairing(fault, account).Stores.Contains(store, SymbolEqualityComparer.Default)
            )
            is [_, ..] measuring
        )
            accounts = measuring;
        return TraceChoice.Proposals(fault, Key, $" while it is in '{store.Name}'", chosen =>
            Accounts.Choose(chosen, accounts) is { } account ? Edits(fault, stored, fields, account) : []
        );
    }

    private static IEnumerable<SourceEdit> Edits(Fault fault, StoredCopy stored, List<ISymbol> fields, Account account)
    {
        var (pairing, store) = (new Pairing(fault, account), stored.Change.Store);
        if (!fields.TrueForAll(field => StoreUses.AreAllKnown(fault, field, PlainSizes.CanChange(stored.Type))))
            yield break;
        var changes = fields.SelectMany(fault.ChangesOf).ToList();

        // An element that goes straight from one field to another stays counted.
        var moves = changes
            .Where(change => change is { Form: ChangeForm.Insert, MayFail: false })
            .Select(change => change.Value)
            .Intersect(changes.Select(change => change.Node))
            .ToList();
        changes.RemoveAll(change => moves.Contains(change.Value));

        // An update that belongs to no change may be the one for a removal. A second subtraction would make a trace throw.
        if (
            pairing.HasLooseSubtraction
            && changes.Exists(change => change.Removes && !pairing.UpdatesOf(change, adds: false).Any())
        )
            yield break;

        // The check does not notice if a trace loses another amount than it got.
        if (account is TraceAccount && !fields.TrueForAll(pairing.KnowsEachSizeIn))
            yield break;
        foreach (var size in pairing.SizesIn(store).DefaultIfEmpty(stored.Size))
        {
            foreach (var writer in Insertions(fault, stored, pairing, size))
            {
                if (changes.TrueForAll(change => change == stored.Change || writer.TryComplete(change)))
                    yield return writer.Edit;
            }
        }
    }

    /// <summary>Writers that have counted the copy's own insertion. The later ones also count a copy that is refused or dropped.</summary>
    private static IEnumerable<ChangeWriter> Insertions(
        Fault fault,
        StoredCopy stored,
        Pairing pairing,
        ElementSize size
    )
    {
        var change = stored.Change;
        foreach (var timing in (AddTiming[])[AddTiming.OnSuccess, AddTiming.BeforeAttempt, AddTiming.Earlier])
        {
            if ((timing == AddTiming.Earlier ? CountedFromDeclaration() : new(fault.Source)) is not { } edit)
                continue;
            var writer = new ChangeWriter(fault, pairing, size, edit);
            if ((!fault.IsAboutRelease && writer.TryRecount(change, timing)) || writer.TryComplete(change, timing))
                yield return writer;
        }

        SourceEdit? CountedFromDeclaration() =>
            size == stored.Size && fault.Local is { } copy && PlainSizes.Of(copy, stored.Type) is { } amount
                ? EarlierCount.Until(fault, change.Node, pairing.Account, amount)
                : null;
    }

    private static IEnumerable<FixProposal> WithNewCounter(Fault fault, StoredCopy stored, List<ISymbol> fields)
    {
        var store = stored.Change.Store;
        if (
            !PlainSizes.Has(stored.Type)
            || !Accounts.CanDeclareCounter(fault, store.ContainingType)
            || fault.NodeAt(store.Locations[0])?.FirstAncestorOrSelf<FieldDeclarationSyntax>() is not { } declaration
        )
            return [];
        var name = NewNames.For(store.Name + "Bytes", stored.Change.Node);
        var edits = Edits(fault, stored, fields, Accounts.Counter(fault, name, isField: true))
            .Select(edit =>
                edit.AddField(
                    declaration,
                    MemoryAttributeKind.Counts,
                    MemoryPortion.All,
                    $"{(store.IsStatic ? "static " : "")}long {name}"
                )
            );
        return [new($"Count the bytes in '{store.Name}' with a new field", Key, edits)];
    }
}
