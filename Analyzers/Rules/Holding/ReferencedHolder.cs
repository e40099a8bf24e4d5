using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>
/// The finding of a holder in a referenced project, as an editor shows it. The holder's own project does not see the flow, and an
/// editor drops a diagnostic that is outside of the file it asked for. So it is shown where the bytes leave the open project.
/// If they go from one referenced project to another, it is shown where the open project uses the holder's type.
/// </summary>
/// <param name="AtHolder">The finding as a fix needs it. All its locations are in source.</param>
/// <param name="AtCall">The finding as the open project reports it.</param>
internal sealed record ReferencedHolder(Diagnostic AtHolder, Diagnostic AtCall)
{
    /// <summary>The property that says where the holder is. An editor may drop the additional locations in other projects.</summary>
    private const string PlaceKey = "holderPlace";

    /// <summary>Those that their own project does not suppress, and that no project below can show.</summary>
    public static List<ReferencedHolder> AllOf(Compilation open, HolderFindings holders, CancellationToken cancellation)
    {
        // A finding in a referenced project costs a second analysis, so it is asked only for these places.
        var places = PlacesHiddenBelow(open, holders);
        var uses = new ProjectUses(open, cancellation);
        return
        [
            .. from atHolder in holders.In(file => places.Exists(place => place.SourceTree == file), cancellation)
            where places.Contains(atHolder.Location)
            let owner = holders.Projects.OwnerOf(atHolder.Location.SourceTree)
            let call = atHolder.AdditionalLocations.LastOrDefault(IsInOpenProject)
                ?? uses.NearestTo(atHolder.Location, owner)
            let shown = holders.Projects.Localize(atHolder)
            where call is not null && shown is not null
            let properties = shown.Properties.Add(PlaceKey, atHolder.Location.GetLineSpan().ToString())
            select new ReferencedHolder(atHolder, ProjectDiagnostics.Copy(shown, call, properties: properties)),
        ];

        bool IsInOpenProject(Location step) =>
            step.SourceTree is { } file && open.ContainsSyntaxTree(file) && !GeneratedCode.Is(file);
    }

    public static bool IsAtCall(Diagnostic finding) => finding.Properties.ContainsKey(PlaceKey);

    /// <summary>One call can lead to several holders.</summary>
    public bool IsShownBy(Diagnostic finding) =>
        finding.Id == AtCall.Id && finding.Properties.Contains(new(PlaceKey, AtCall.Properties[PlaceKey]));

    /// <summary>The holders in referenced projects with a chain that none of those projects sees as a whole.</summary>
    private static List<Location> PlacesHiddenBelow(Compilation open, HolderFindings holders)
    {
        var linked = holders.Projects;
        var views = linked
            .Projects.Take(linked.Projects.Length - 1)
            .Select(below => UnlinkedProject.CompilationsBelow([below.Compilation]).Append(below.Compilation))
            .ToList();
        return
        [
            .. from holder in holders.Holders
            where !open.ContainsSyntaxTree(holder.Location.SourceTree!)
            where holder.Stores.Any(store => !IsSeenBelow(store.Files))
            select holder.Location,
        ];

        bool IsSeenBelow(IEnumerable<SyntaxTree> chain) =>
            views.Exists(view => chain.All(file => view.Contains(linked.OwnerOf(file))));
    }
}
