using System.Collections.Immutable;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Members;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Map;

/// <summary>Adds the minor holders to those of a check.</summary>
/// <remarks>
/// Minor flows share the limits of the analysis, so a run that follows them ends other flows at other places. It must not decide
/// what is uncounted or undecided, or the map would disagree with the check.
/// </remarks>
/// <param name="found">The result of a run without minor flows.</param>
internal sealed class AllHolders(HolderFindings found)
{
    private readonly Lazy<(ImmutableArray<Holder> Holders, string? Failure)> _withMinor = new(() => Run(found));

    public HolderFindings Found => found;

    /// <summary>The first use costs another analysis of the solution.</summary>
    public ImmutableArray<Holder> Holders => _withMinor.Value.Holders;

    /// <summary>Why holders are missing. Null if no run has failed. It needs that analysis too.</summary>
    public string? Failure => _withMinor.Value.Failure;

    /// <summary>Whether that analysis has run.</summary>
    public bool HasRun => _withMinor.IsValueCreated;

    private static (ImmutableArray<Holder>, string?) Run(HolderFindings found)
    {
        ImmutableArray<Holder> withMinor = [];
        var failure = found.Failure
            ?? Failures.Catch(() => withMinor = HolderAnalysis.Run(found.NewGraph(default), listsMinor: true));
        var known = found.Holders.Select(PlaceOf).ToHashSet();
        var added = withMinor.Where(holder => holder.State <= HolderState.Counted && !known.Contains(PlaceOf(holder)));
        return ([.. found.Holders, .. added], failure);
    }

    private static (HolderKind, Location) PlaceOf(Holder holder) => (holder.Kind, holder.Location);
}
