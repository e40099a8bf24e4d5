using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the stores of a tracked copy whose count the path engine judges. It shows a report that is missing, late or partial.</summary>
internal sealed class TrackedCopies(CountCoverage coverage, AsyncCallees callees)
{
    /// <summary>To the paths, a local buffer is only a brief copy.</summary>
    public static bool IsOne(Chain chain) => chain is { Payload.IsTracked: true, Arrival.Kind: not HolderKind.Buffer };

    /// <summary>The paths know which conditions agree. A count that shares no path with the store depends on none.</summary>
    public bool HasConditionalCount(Chain chain) =>
        IsOne(chain)
        && coverage
            .GapsOf(chain)
            .Exists(one => one.Gap == CountGap.Bypassed && !CountTiming.IsOnOtherBranch(one.Count, chain));

    /// <summary>The paths know more ways to report a copy. What they can miss is a holder that uses it after its count.</summary>
    public bool HasNoCountToOutlive(Chain chain) =>
        chain.Payload.IsTracked
        && (
            coverage.GapsOf(chain).TrueForAll(one => CountTiming.IsOnOtherBranch(one.Count, chain))
            || callees.IsDoneBeforeFirstAwait(chain)
        );
}
