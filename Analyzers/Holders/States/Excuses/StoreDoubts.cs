using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the code that may count a store, or may undo it in time, where no count is proved to cover it.</summary>
internal sealed class StoreDoubts(
    FlowGraph graph,
    CountTable counts,
    StoreIndex stores,
    Removals removals,
    CountCoverage coverage,
    CountClaims claims,
    FieldCounts fields,
    PassedFields passed
)
{
    /// <summary><c>if (!trace.TryReserve(size, out var room)) await SpillAsync(copy);</c></summary>
    public Count? RefusalBeforeWait(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Await ? coverage.With(CountGap.Refused, chain) : null;

    public SyntaxNode? AdditionInHook(Chain chain) =>
        chain.Arrival.Field is { } field ? counts.AdditionInHook(field) : null;

    /// <summary>Where code counts the bytes itself, no other amount is meant for them after a refusal, or in a caller that only gets their task.</summary>
    public SyntaxNode? UnexplainedAddition(Chain chain)
    {
        var ended = coverage.With(CountGap.Ended, chain);
        return (
            from frame in coverage.With(CountGap.RefusalIgnored, chain) is null ? chain.Frames : []
            where ended is null || ended.Function == frame.Function || !frame.Step.IsInTask
            select counts.UnexplainedAddition(frame.Function)
        ).FirstOrDefault(addition => addition is not null);
    }

    /// <summary>A reservation for a local buffer or a scan often comes from an earlier pass over the same entries, or from a caller.</summary>
    public SyntaxNode? AdditionAroundLoop(Chain chain)
    {
        var creator = chain.Arrival.Step.Node.Function;
        return graph
            .CallersOf(creator.Symbol)
            .Select(call => call.Caller)
            .Prepend(creator)
            .SelectMany(counts.AdditionsIn)
            .FirstOrDefault(addition => !counts.Along(chain).Exists(count => count.Syntax == addition));
    }

    /// <summary>The report of a tracked copy in that field is for no further copy.</summary>
    public bool IsAwaitBehindCount(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Await
        && passed.CountAtStart(chain) != FieldCount.None
        && !(chain.Payload.IsCopy && chain.Links[0].Step.Payload.IsTracked);

    public Count? CountForBothCopies(Chain chain) =>
        counts.Along(chain).Find(count => MayCoverBothCopies(count, chain));

    /// <summary>A buffer that gathers entries is large long before a count at its last use.</summary>
    public Count? CountAfterWait(Chain chain) =>
        chain.Gatherer is not null
            ? null
            : counts.Along(chain).Find(count => CountTiming.BeginsAfterAwait(count, chain));

    public SyntaxNode? RemovalInCall(Chain chain) =>
        WithInnerStores(chain)
            .Where(store => store.Arrival.Field is not null)
            .Select(removals.After)
            .OfType<SyntaxNode>()
            .FirstOrDefault()
        ?? (chain.Arrival.Kind == HolderKind.Parameter ? removals.FromParameter(chain) : null);

    public bool MayBeRemovedDuringCount(Chain chain) => WithInnerStores(chain).Any(MayEndDuringCount);

    /// <summary>
    /// <c>slot.Page = page; _slots.Add(slot); slot.Page = null;</c>: with <c>GrowingOnly</c>, the list gets the finding in place of the
    /// field of its element. It keeps the bytes only as long as that field does.
    /// </summary>
    private IEnumerable<Chain> WithInnerStores(Chain chain) =>
        stores.IntoCarrierOf(chain).Where(chain.HasSameStart).Prepend(chain);

    /// <summary>Whether the holder may drop the bytes before a count of them ends. That depends on the order of calls.</summary>
    private bool MayEndDuringCount(Chain chain)
    {
        var gaps = coverage.GapsOf(chain);
        var ended = gaps.Where(one =>
                one.Count.Kind != CountKind.Lasting
                && one.Gap is not (CountGap.Late or CountGap.Refused or CountGap.RefusalIgnored)
            )
            .Select(one => one.Count)
            .ToList();

        // _queue.Enqueue(job); await job.Done; the function that has the count waits for a consumer.
        var waits = chain.Frames.Any(frame =>
            ended.Exists(count => count.Function == frame.Function)
            && frame
                .Function.PathSearchFor(WaitsBeside(frame, chain), test => test.Syntax == frame.Syntax ? true : null)
                .AlwaysFollows(frame.Syntax)
        );
        if (chain.Arrival.Field is not { } field)
            return waits && chain.Arrival.Kind == HolderKind.Task;

        // _current = _queue.Peek(); the bytes stay counted where they are.
        var isPeeked =
            chain is { Start: HolderScope, Payload.IsCopy: false }
            && passed.ProvenanceOf(chain) < Provenance.Uncounted
            && !fields.MayEnd(chain);
        var isCountedElsewhere = gaps.Exists(one => one.Gap == CountGap.OtherHolder && IsMadeOnTheWay(one.Count));
        var mayTakeOverCount = ended.Exists(count => count.Kind == CountKind.Scoped) && fields.IsSubtracted(field);
        return mayTakeOverCount
            || ((isPeeked || isCountedElsewhere) && fields.IsEmptiedAtSubtraction(field))
            || (waits && removals.Of(field).Except(chain.Functions).Any());

        bool IsMadeOnTheWay(Count count) =>
            !CountTiming.IsOnOtherBranch(count, chain)
            && !claims.IsForEarlierBytes(count, chain)
            && !claims.IsForOtherImplementation(count, chain);
    }

    /// <summary>The <c>await</c> of the store itself, or of a race, does not wait for the holder.</summary>
    private IEnumerable<SyntaxNode> WaitsBeside(Link store, Chain chain) =>
        from wait in store.Function.SinksOf(SinkKind.Await)
        where !wait.Sink!.AwaitedCalls.Exists(call => call.Syntax == store.Syntax)
        where !IsOfStream(wait.Sink!) || chain.Arrival.Field is not { } field || MayRemoveItself(chain, field)
        select wait.Sink!.Syntax;

    /// <summary>No consumer of a field ends such a wait.</summary>
    private static bool IsOfStream(Sink wait) =>
        wait.AwaitedCalls.FindAll(call => !call.TaskArguments.Any())
            is [{ Arguments: [{ Shape.IsOutput: true }, ..] } only]
        && only.Method.IsLibrary();

    private bool MayRemoveItself(Chain chain, AccessSlot field) =>
        removals
            .Of(field)
            .Any(remover =>
                remover.Symbol.Name is "Dispose" or "DisposeAsync"
                || chain.Functions.Any(user => remover == user || remover.IsIn(user))
                || graph.CallersOf(remover.Symbol).Exists(call => chain.Functions.Contains(call.Caller))
            );

    /// <summary>The amount may be <c>2 * copy.Length</c>, and in one field the second copy may replace the first.</summary>
    private bool MayCoverBothCopies(Count count, Chain chain) =>
        claims.OriginalOf(count, chain) is { } original
        && (
            count.IsScaled || (original.Arrival.Field == chain.Arrival.Field && !AreFieldsOfOneObject(original, chain))
        );

    private static bool AreFieldsOfOneObject(Chain one, Chain other) =>
        (one.Payload.Path?.Slots ?? [])
            .Zip(other.Payload.Path?.Slots ?? [], (first, second) =>
                first != second && first.Field is not null && second.Field is not null && first.IsBeside(second)
            )
            .Contains(true);
}
