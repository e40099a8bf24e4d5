using System.Collections.Immutable;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Map;

/// <summary>Adds the minor holders to those of a check.</summary>
/// <remarks>
/// Minor flows share the limits of the analysis, so a run that follows them ends other flows at other places. It must not decide
/// what is uncounted or undecided, or the map would disagree with the check.
/// </remarks>
internal static class AllHolders
{
    /// <param name="found">The result of a run without minor flows.</param>
    /// <param name="failure">Why holders are missing. Null if no run has failed.</param>
    public static ImmutableArray<Holder> Of(HolderFindings found, out string? failure)
    {
        ImmutableArray<Holder> withMinor = [];
        failure = found.Failure
            ?? Failures.Catch(() => withMinor = HolderAnalysis.Run(found.NewGraph(default), listsMinor: true));
        var known = found.Holders.Select(PlaceOf).ToHashSet();
        return
        [
            .. found.Holders,
            .. withMinor.Where(holder => holder.State <= HolderState.Counted && !known.Contains(PlaceOf(holder))),
        ];
    }

    private static (HolderKind, Location) PlaceOf(Holder holder) => (holder.Kind, holder.Location);
}
