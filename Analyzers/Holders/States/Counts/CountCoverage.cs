using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The rule for "counted": every path through the store has a count that is for these bytes, and that lasts while the holder has them.</summary>
/// <remarks>
/// <see cref="CountTable"/> has the counts along a chain. <see cref="CountClaims"/> drops those that are for another copy or holder,
/// <see cref="CountAmounts"/> those that measure something else, and <see cref="CountTiming"/> those that begin late or end early.
/// <see cref="CountPaths"/> looks for a path around all that are left.
/// </remarks>
internal sealed class CountCoverage(CountTable counts, CountClaims claims, CountAmounts amounts, CountPaths paths)
{
    private readonly Dictionary<Chain, List<(Count Count, CountGap Gap)>> _gaps = [];

    /// <summary>A count that covers the store, or null.</summary>
    public Count? CountOf(Chain chain) => With(CountGap.None, chain);

    public Count? With(CountGap gap, Chain chain) => GapsOf(chain).Find(one => one.Gap == gap).Count;

    /// <summary>Each count along a chain, with what it lacks to cover the store.</summary>
    public List<(Count Count, CountGap Gap)> GapsOf(Chain chain) => _gaps.GetOrCompute(chain, Check);

    private List<(Count Count, CountGap Gap)> Check(Chain chain)
    {
        var gaps = counts.Along(chain).ConvertAll(count => (Count: count, Gap: GapOf(count, chain)));
        var onPaths = gaps.Where(one => one.Gap == CountGap.None)
            .GroupBy(one => one.Count.Function, one => one.Count)
            .ToDictionary(fitting => fitting.Key, fitting => paths.GapOf([.. fitting], chain));
        return gaps.ConvertAll(one => one.Gap == CountGap.None ? (one.Count, RemainingGapOf(one.Count)) : one);

        // This doubt comes last, so that it takes no proved fault away.
        CountGap RemainingGapOf(Count count) =>
            onPaths[count.Function] == CountGap.None && CountTiming.MayEndBeforeLastUse(count, chain)
                ? CountGap.MaybeEnded
                : onPaths[count.Function];
    }

    private CountGap GapOf(Count count, Chain chain) =>
        claims.OriginalOf(count, chain) is not null ? CountGap.OtherCopy
        : CountTiming.IsRefused(count, chain) ? CountGap.Refused
        : IsLate(count, chain) ? CountGap.Late
        : !CountTiming.Lasts(count, chain) ? CountGap.Ended
        : ClaimOn(count, chain) ?? amounts.GapOf(count, counts.Along(chain), chain);

    private CountGap? ClaimOn(Count count, Chain chain)
    {
        if (chain.Arrival.Kind == HolderKind.Await)
            return claims.IsForEarlierBytes(count, chain) ? CountGap.OtherHolder
                : !claims.HasFurtherCopy(count, chain) ? null
                : count.IsReportOfTrackedCopy ? CountGap.OtherCopy
                : CountGap.FurtherCopy;

        // The only addition beside an insertion into a cache is for its storage.
        if (chain.Start is SourceScope { OnlyHolder: not null })
            return CountGap.OtherHolder;

        // Only the holder's own task can have a count that ends, or one that is inside it.
        if (count.Kind != CountKind.Lasting || CountTiming.IsInsideTask(count.Syntax, chain))
            return null;

        return counts.Along(chain).Exists(inner => IsCallOf(count, inner)) ? CountGap.JudgedInHelper
            : claims.OwnerOf(count, chain) is not null ? CountGap.OtherHolder
            : claims.IsForOtherImplementation(count, chain) ? CountGap.OtherImplementation
            : claims.MayBeForOtherCopy(count, chain) ? CountGap.FurtherCopy
            : null;
    }

    /// <summary>A helper that counts too late may also subtract. That ends only its own count.</summary>
    private bool IsLate(Count count, Chain chain) =>
        counts
            .Along(chain)
            .Exists(begun =>
                begun.Syntax == count.Syntax
                && (CountTiming.RunsAfterWait(begun, chain) || CountTiming.BeginsAfterAwait(begun, chain))
            );

    private static bool IsCallOf(Count call, Count inner) =>
        inner is { IsEnd: false, Bytes.Scope: CalleeScope helper }
        && inner.Function != call.Function
        && helper.Callers.Exists(caller => caller.Call.Syntax == call.Syntax);
}

/// <summary>Why a count does not cover a store.</summary>
internal enum CountGap
{
    None,

    /// <summary>It measures another copy, which is stored too.</summary>
    OtherCopy,

    /// <summary>It measures another buffer of the same entry.</summary>
    OtherBuffer,

    /// <summary>It measures one element, and the holder has the whole collection.</summary>
    OneElement,

    /// <summary>It ends when the bytes leave another holder.</summary>
    OtherHolder,

    /// <summary>A virtual call makes it only where the bytes go to another store.</summary>
    OtherImplementation,

    /// <summary>The chain enters the helper that counts. Only the count inside it shows which store it is for.</summary>
    JudgedInHelper,

    /// <summary>The store is reached only if the count has failed.</summary>
    Refused,

    /// <summary>The store is also reached if the count has failed.</summary>
    RefusalIgnored,

    /// <summary>The bytes wait before it begins.</summary>
    Late,

    /// <summary>The holder keeps the bytes after it.</summary>
    Ended,

    /// <summary>A path through the store goes around it.</summary>
    Bypassed,

    /// <summary>The same, but no run may take that path. This gap and the next ones prove no fault.</summary>
    MaybeBypassed,

    /// <summary>It ends before an <c>await</c> that does not get the bytes, and their variable is read afterwards.</summary>
    MaybeEnded,

    /// <summary>One more copy is alive than is seen to be counted.</summary>
    FurtherCopy,

    /// <summary>It leaves out a buffer of the entry, which may be small or a view of another.</summary>
    SomeBuffers,

    /// <summary>No size of the bytes is seen to reach it, or only on some paths.</summary>
    UnknownAmount,
}
