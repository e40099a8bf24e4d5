using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;
using Microsoft.CodeAnalysis;
using HolderKind = MemTrace.Analyzers.Holders.Solving.HolderKind;

namespace MemTrace.Tool.Map;

/// <summary>Where the cached bytes of a solution end up. No string in it is escaped.</summary>
/// <param name="Name">Of the solution.</param>
/// <param name="Folder">Paths are shown relative to it.</param>
/// <param name="Caches">Those with the most uncounted holders first.</param>
/// <param name="Counters">The members with <c>[CountsMemory]</c>.</param>
/// <param name="Notes">What the reader should know about the whole run.</param>
/// <param name="IsComplete">All projects were read, and the analysis has not failed.</param>
internal sealed record MemoryMap(
    string Name,
    string Folder,
    IReadOnlyList<MapCache> Caches,
    IReadOnlyList<MapCounter> Counters,
    IReadOnlyList<string> Notes,
    bool IsComplete
)
{
    /// <summary>Notes are folded, so that the holders come first. They stay open if the map is incomplete or has no cache.</summary>
    public bool FoldsNotes => Notes.Count > 0 && IsComplete && Caches.Count > 0;

    public string NotesTitle => $"{Words.Count(Notes.Count, "note")} about this map";

    public const string CollectionsTitle = "Collections of buffers";
    public const string CollectionsRemark =
        "Found by their types. They get warnings only with 'check --buffer-collections' or MemTraceBufferCollections";

    /// <summary>Those that are under no cache, the worst first. Each has one store, whose only step is the declaration.</summary>
    public IReadOnlyList<MapHolder> Collections { get; init; } = [];

    public IEnumerable<KeyValuePair<MapState, int>> Totals =>
        Caches.SelectMany(cache => cache.Holders).CountBy(holder => holder.State).OrderBy(total => total.Key.Rank);

    /// <summary>The number of caches that a check gives. An entry that lends its bytes has a list too, but is no cache.</summary>
    public int CheckedCaches { get; init; } = Caches.Count;

    /// <summary>Those of the notes that only say how to annotate a cache, because there is none.</summary>
    public IReadOnlyList<string> NotesWithoutCache { get; init; } = [];

    /// <summary>Such as <c>1 cache, 3 holders: 2 uncounted, 1 counted.</c> As in a check, the number has only the holders that need a count.</summary>
    public string Summary
    {
        get
        {
            var byNeed = Totals.ToLookup(total => total.Key.NeedsCount);
            return $"{Words.Count(CheckedCaches, "cache")}, {Words.Count(byNeed[true].Sum(total => total.Value), "holder")}"
                + Breakdown(byNeed[true])
                + (byNeed[false].Any() ? $" Also listed{Breakdown(byNeed[false])}" : "")
                + (
                    Collections.Count > 0
                        ? $" {Words.Count(Collections.Count, "collection")} of buffers{Breakdown(Collections.CountBy(place => place.State))}"
                        : ""
                );
        }
    }

    public string PositionOf(SourceRange? place) => place?.PositionFrom(Folder) ?? "in a library";

    private static string Breakdown(IEnumerable<KeyValuePair<MapState, int>> totals) =>
        totals.Any() ? $": {string.Join(", ", totals.Select(total => $"{total.Value} {total.Key.Name}"))}." : ".";
}

/// <param name="Name">The class or interface.</param>
/// <param name="Place">Null for a library's cache.</param>
/// <param name="Members">Those that return its bytes.</param>
/// <param name="Holders">The worst first, and those in test projects last.</param>
internal sealed record MapCache(
    string Name,
    SourceRange? Place,
    IReadOnlyList<string> Members,
    IReadOnlyList<MapHolder> Holders
)
{
    /// <summary>The titles of the lists that have its other holders, and how many each has.</summary>
    public IReadOnlyList<(string Title, int Count)> OtherLists { get; init; } = [];

    /// <summary>Sentences that follow its holders.</summary>
    public IEnumerable<string> Remarks =>
        Holders.Count + OtherLists.Count == 0
            ? ["No holder was found."]
            : OtherLists.Select(list => $"See '{list.Title}' for {Words.Count(list.Count, "holder")} of these bytes.");
}

internal sealed record MapCounter(string Name, SourceRange? Place);

/// <param name="Name">The field, or the task or <c>await</c> with its member.</param>
/// <param name="Place">Its declaration or expression.</param>
/// <param name="Stores">The ways by which it gets cached bytes, the worst first.</param>
internal sealed record MapHolder(string Name, SourceRange? Place, IReadOnlyList<MapStore> Stores)
{
    public MapState State => Stores[0].State;

    /// <summary>It is equal in each list that finds the holder.</summary>
    public (string Name, SourceRange? Place) Identity => (Name, Place);

    public HolderKind Kind { get; init; }

    /// <summary>The field, or the member that has the task or the <c>await</c>.</summary>
    public ISymbol? Symbol { get; init; }

    /// <summary>Empty if no store is counted.</summary>
    public string Counters => string.Join(", ", Stores.Select(store => store.Counter).OfType<string>().Distinct());
}

/// <param name="State">Of this store alone.</param>
/// <param name="Reason">A sentence about the bytes.</param>
/// <param name="Counter">The member that counts them, if there is one.</param>
/// <param name="Steps">From the cache to the store.</param>
internal sealed record MapStore(MapState State, string Reason, string? Counter, IReadOnlyList<Step> Steps)
{
    public ISymbol? CounterSymbol { get; init; }
}
