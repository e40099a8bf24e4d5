using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Baselines;

/// <summary>What a check knows about an entry for a holder, if its target exists.</summary>
/// <param name="Entry">The entry as it is written.</param>
/// <param name="Member">The ID that names its target today.</param>
/// <param name="HasHolder">Whether it accepts a holder there.</param>
/// <param name="MayBeBehindLimit">The analysis has stopped early, and has no verdict there. An entry does not name its lender.</param>
internal sealed record EntryUse(CompiledEntry Entry, string Member, bool HasHolder, bool MayBeBehindLimit)
{
    /// <inheritdoc cref="EntryTarget.AcceptsStore"/>
    public bool AcceptsStores { get; init; }

    /// <summary>Reads the file, because a check that writes the baseline does not compile it.</summary>
    public static IEnumerable<EntryUse> AllOf(LoadedProject project, HolderFindings holders)
    {
        if (holders.Projects.OwnerOf(project.Compilation.SyntaxTrees.FirstOrDefault()) is not { } linked)
            return [];
        var entries = BaselineFile
            .EntriesIn(BaselineFile.PathFor(project.Path))
            .Select(entry => new CompiledEntry(entry.Rule, entry.Member, entry.Max))
            .Concat(CompiledEntry.AllOf(linked))
            .Where(entry => entry.IsForHolder)
            .ToList();
        var hasStopped = holders.Failure is not null || holders.Holders.Any(holder => holder.IsLimit);
        var ofHolders =
            from target in holders.Entries.MatchIn(linked, default).TargetsOf(entries)
            let hasHolder = holders.Entries.CountAcceptedBy(target, default) > 0
            select new EntryUse(target.Entry, target.Member, hasHolder, hasStopped && !hasHolder && !IsCounted(target))
            {
                AcceptsStores = holders.Entries.HoldersOfStores(target).Any(),
            };
        var ofLenders =
            from entry in entries.Where(LimitEntries.IsOne)
            let hasLimit = holders.Holders.Any(holder => holder.IsLimit && LimitEntries.Accepts(entry, holder))
            select new EntryUse(entry, entry.Member, hasLimit, MayBeBehindLimit: holders.Failure is not null);
        return ofHolders.Concat(ofLenders);

        bool IsCounted(EntryTarget target) =>
            holders.Holders.Any(holder => holder.State == HolderState.Counted && target.Contains(holder.Location));
    }
}
