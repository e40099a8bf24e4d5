using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Makes an account follow the change of a collection that a finding points at.</summary>
internal static class ChangeCount
{
    public static IEnumerable<FixProposal> Proposals(Fault fault, Func<Account, bool> isMeant) =>
        from change in fault
            .Changes.Where(change => change.Node.Contains(fault.Node))
            .OrderBy(change => change.Node.Span.Length)
            .Take(1)
        from account in fault.Updates.GroupBy(update => update.Account.Name, (_, same) => same.First().Account)
        where isMeant(account)
        select new FixProposal(
            $"Update '{account.Name.Text}'",
            "MemTrace.MT2008.Update",
            Edits(fault, change, new(fault, account))
        );

    private static IEnumerable<SourceEdit> Edits(Fault fault, CollectionChange change, Pairing pairing)
    {
        // A wrong guess makes a counter undecided, so the check refuses it. A trace would be silent.
        var mayGuess = pairing.Account is CounterAccount;
        var sizes = pairing.SizesIn(change.Store);
        if (mayGuess && PlainSizes.Of(ElementSize.Value, change.ValueType) is { } plain)
            sizes = sizes.Append(new(plain)).Distinct();
        var hasNoUpdate = fault.Property(FindingProperties.Uncounted) is not null;
        Func<ChangeWriter, bool>[] ways =
        [
            writer => writer.TryComplete(change),
            writer => !hasNoUpdate && writer.TryCorrect(change),
            writer => writer.TryRecount(change),
            writer =>
                (mayGuess || hasNoUpdate) && writer.TryCount(change, change.Inserts && hasNoUpdate, change.Removes),
        ];
        return from size in sizes
            from way in ways
            let writer = new ChangeWriter(fault, pairing, size, new(fault.Source)) { IsCountedAlready = true }
            where way(writer)
            select writer.Edit;
    }
}
