using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Compares the findings of the path engine with the holders. It knows nothing of what the user has accepted. Thread-safe.</summary>
/// <param name="found">The holders.</param>
/// <param name="pathFindings">What the other rules show in a file.</param>
internal sealed class PathMatch(
    FoundHolders found,
    Func<SyntaxTree, CancellationToken, IEnumerable<Finding>> pathFindings
)
{
    public StoreMatch Stores { get; } = new(found.Holders);

    public IEnumerable<Finding> FindingsIn(IEnumerable<SyntaxTree> files, CancellationToken cancellation) =>
        files.SelectMany(file => pathFindings(file, cancellation));

    /// <summary>The findings of the paths about a store.</summary>
    public IEnumerable<Finding> About(HolderStore store, CancellationToken cancellation) =>
        FindingsIn(store.Files, cancellation).Where(finding => Stores.IsAbout(finding, store));

    /// <summary>Whether an MT1007 is only about harmless stores, such as <c>pages.Update(page)</c>, which ends in the cache.</summary>
    public bool Refutes(Finding kept)
    {
        var stores = Stores.StoresOf(kept) is [_, ..] own ? own : [.. Stores.StoresThrough(kept)];
        return stores.Count > 0 && stores.TrueForAll(match => match.Store.Verdict.OverrulesPaths);
    }

    /// <summary>Whether the holders have decided what becomes of the evicted entry that a counter's doubt is about.</summary>
    public bool Settles(Finding leftover) =>
        Stores
            .StoresAt(leftover.Location)
            .Any(match => match.Store.Verdict is { IsOfEvictedEntry: true, State: not HolderState.Undecided });

    /// <summary>Whether the copy that an MT1008 is about goes into a local buffer which has its own warning.</summary>
    public bool IsGathered(Finding copied) =>
        Stores
            .StoresAt(copied.Location)
            .Any(match => match.Holder is { Kind: HolderKind.Buffer, State: HolderState.Uncounted });

    /// <summary>Whether the counter that is declared at a place covers an <c>await</c>, a task or a local buffer. It is then in use without a collection.</summary>
    public bool CountsBytesInFlight(Location declaration) =>
        found
            .Holders.Where(holder => holder.Kind is HolderKind.Await or HolderKind.Task or HolderKind.Buffer)
            .SelectMany(holder => holder.Stores)
            .SelectMany(store => store.Verdict.Counter?.Locations ?? [])
            .Any(name => name.SourceTree == declaration.SourceTree && declaration.SourceSpan.Contains(name.SourceSpan));

    public MemberPart? PartOf(Finding kept) =>
        found.Projects.OwnerOf(kept.Location.SourceTree) is { } owner
            ? MemberPart.OfFinding(kept, found.Bind(owner, kept.Location.SourceTree!))
            : null;
}
