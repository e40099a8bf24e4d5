using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Applies what the user has accepted to both engines: an accepted holder ends a finding of the paths, and the other way round. Thread-safe.</summary>
internal sealed class AcceptedPaths(LinkedProjects projects, PathMatch paths, Acceptances acceptances)
{
    /// <summary>An MT1007 with the holder and the part that a fix or a baseline needs. Null if it is refuted or accepted.</summary>
    public Finding? Complete(Finding kept)
    {
        if (paths.Refutes(kept) || IsAccepted(kept))
            return null;
        var (holder, store) = paths.Stores.StoresOf(kept).OrderBy(match => match.Holder.Kind).FirstOrDefault();
        var properties = holder is null
            ? kept.Properties
            : kept.Properties.SetItems(HolderDiagnostic.PropertiesOf(holder, store));

        // The baseline of a project can name only its own fields.
        var isInOwnField =
            holder?.Kind == HolderKind.Field
            && projects.OwnerOf(holder.Location.SourceTree) == projects.OwnerOf(kept.Location.SourceTree);
        return kept with
        {
            Properties = isInOwnField ? properties : paths.PartOf(kept)?.AddTo(properties) ?? properties,
            Advice = holder is null ? "" : acceptances.AdviceFor(holder.Symbol, holder.Location),
        };
    }

    /// <summary>
    /// Whether an unreported copy goes only into accepted holders, and is a copy only by a line of another project. A baseline can have
    /// MT1010 for such a copy, because the holders follow it also where that line is not exported.
    /// </summary>
    public bool IsAcceptedCopy(Finding unreported)
    {
        var stores = paths.Stores.StoresOfCopy(unreported).ToList();
        return stores.Count > 0
            && stores.TrueForAll(match =>
                projects.Projects[^1].Contracts?.HasImportedLine(match.Store.Source) == true
                && acceptances.Cover(match.Holder)
            );
    }

    /// <summary>Whether the user has accepted the MT1007 that stands for a store.</summary>
    public bool IsBorrowAccepted(HolderStore store, CancellationToken cancellation) =>
        paths
            .FindingsIn(store.Files, cancellation)
            .Where(finding => finding.Kind == FindingKind.BorrowKept)
            .Any(kept => paths.Stores.IsAbout(kept, store) && (IsSuppressed(kept) || IsAccepted(kept)));

    private bool IsSuppressed(Finding kept) =>
        acceptances.Cover(Descriptors.MT1007BorrowKept, kept.Location, part: null);

    /// <summary>An accepted holder accepts each store into it. That includes the wait in <c>await outbox.AddAsync(page)</c>.</summary>
    private bool IsAccepted(Finding kept)
    {
        var stores =
            kept.Kept?.Kind == HolderKind.Field && paths.Stores.StoresOf(kept) is [_, ..] own
                ? own
                : paths.Stores.StoresThrough(kept);
        return stores.Any(match => acceptances.Cover(match.Holder))
            || acceptances.HasEntryForPart(Descriptors.MT1010UncountedHolder, kept.Location, paths.PartOf(kept))
            || acceptances.HasEntry(Descriptors.MT1007BorrowKept, kept.Location, part: null);
    }
}
