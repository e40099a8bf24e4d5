using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.States;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>Runs the analysis again on the member graphs of a full run. Thread-safe.</summary>
/// <remarks>Each run solves from the start, and sees a member only once it asks for it. The caps make results depend on that order.</remarks>
internal sealed class KeptGraph(MemberGraphs members)
{
    /// <summary>A kept table can have a key from a replaced body, such as a type that it declared. A full run drops those.</summary>
    public const int MaxRuns = 200;

    private int _runs;

    /// <summary>Null if these edits need a full run.</summary>
    public (ImmutableArray<Holder> Holders, HolderFootprint Footprint)? Solve(
        FileEdits edits,
        CancellationToken cancellation
    )
    {
        using (CancellableLock.Enter(members, cancellation))
        {
            if (++_runs > MaxRuns || !members.Code.TryApply(edits))
                return null;
            var graph = new FlowGraph(members, cancellation);
            return (HolderAnalysis.Run(graph), graph.Footprint);
        }
    }
}
