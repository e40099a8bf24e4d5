using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>
/// The findings of holders in referenced projects, as an editor shows them. A holder's own project does not see the flow, and an
/// editor drops a diagnostic that is outside of the file it asked for. So it is shown where the bytes leave the open project.
/// If they go from one referenced project to another, it is shown where the open project uses the holder's type.
/// </summary>
internal static class ReferencedHolders
{
    /// <summary>Those that their own project does not suppress, and that no project below can show.</summary>
    public static List<HolderFinding> Of(Compilation open, HolderFindings holders, CancellationToken cancellation)
    {
        // A finding in a referenced project costs a second analysis, so it is asked only for these places.
        var places = PlacesHiddenBelow(open, holders);
        var uses = new ProjectUses(open, cancellation);
        return
        [
            .. from atHolder in holders.For(
                holders.Holders.Where(holder => places.Contains(holder.Location)),
                cancellation
            )
            let owner = holders.Projects.OwnerOf(atHolder.Location.SourceTree)
            let call = atHolder.Store.Steps.Select(step => step.Syntax.GetLocation()).LastOrDefault(IsInOpenProject)
                ?? uses.NearestTo(atHolder.Location, owner)
            where call is not null
            select atHolder with
            {
                Call = call,
            },
        ];

        bool IsInOpenProject(Location step) =>
            step.SourceTree is { } file && open.ContainsSyntaxTree(file) && !GeneratedCode.Is(file);
    }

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
