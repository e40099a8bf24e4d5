using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>
/// The finding of a holder in a referenced project, as an editor shows it. The holder's own project does not see the flow, and an
/// editor drops a diagnostic that is outside of the file it asked for. So it is shown where the bytes leave the open project.
/// </summary>
/// <param name="AtHolder">The finding as a fix needs it. All its locations are in source.</param>
/// <param name="AtCall">The finding as the open project reports it.</param>
internal sealed record ReferencedHolder(Diagnostic AtHolder, Diagnostic AtCall)
{
    /// <summary>The property that says where the holder is. An editor may drop the additional locations in other projects.</summary>
    private const string PlaceKey = "holderPlace";

    /// <summary>Those that their own project does not suppress, and whose chain has a step in the open project.</summary>
    public static List<ReferencedHolder> AllOf(Compilation open, HolderFindings holders, CancellationToken cancellation)
    {
        // A finding in a referenced project costs a second analysis, so only the files that this project feeds are asked for.
        HashSet<SyntaxTree> fed =
        [
            .. from holder in holders.Holders
            where holder.Stores.Any(store => store.Files.Any(open.ContainsSyntaxTree))
            select holder.Location.SourceTree,
        ];
        return
        [
            .. from atHolder in holders.In(file => fed.Contains(file) && !open.ContainsSyntaxTree(file), cancellation)
            let call = atHolder.AdditionalLocations.LastOrDefault(IsInOpenProject)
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
}
