using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The reasons why a store needs no count: it keeps little, or another holder stands for it.</summary>
internal sealed class MinorStores(
    CountCoverage coverage,
    StoreIndex stores,
    PassedFields passed,
    HolderGrowth growth,
    AsyncCallees callees
)
{
    /// <summary>Null if the store is not minor.</summary>
    public string? ReasonFor(Chain chain) =>
        (chain.Arrival.Kind, chain.Payload) switch
        {
            (_, { IsMinor: true, Extent: Extent.Parsed }) => "it gets only a value that is parsed from them",
            (_, { IsMinor: true }) => "it gets only a small piece of them",
            (HolderKind.Unchecked, _) => null,
            (HolderKind.Reply, _) => "a web framework sends them as a reply",
            (HolderKind.Await, _) => IsDecidedByItsCount(chain)
                ? null
                : ReasonForAwait(chain) ?? ReasonForCarrier(chain),
            (HolderKind.Task, _) when EndsInField(chain) && !CountTiming.IsScheduled(chain) =>
                "it stores them in a field",
            _ when chain.Arrival.IsCursor => "it is the current element of an enumerator",
            _ => ReasonForCarrier(chain),
        };

    private string? ReasonForAwait(Chain wait) =>
        !wait.Payload.IsCopy && !SendsBorrow(wait) ? "it only borrows them"
        : wait.Payload.IsInFixedBuffer ? "they are in a buffer of a fixed size"
        : IsAlsoInField(wait) ? "a field has the same bytes"
        : callees.GoBackToCache(wait, passed.SourceOf(wait)) ? "it waits only for the cache"
        : null;

    private string? ReasonForCarrier(Chain chain) =>
        stores.IntoCarrierOf(chain).Any(inner => HasFindingFor(inner, chain))
            ? "a field of the object that it keeps is their holder"
            : null;

    /// <summary>The finding for the field of one message object must not hide a queue of other such objects.</summary>
    private bool HasFindingFor(Chain inner, Chain outer) =>
        !passed.IsUncounted(inner.Arrival.Field!)
        || !growth.CanGrow(outer)
        || (inner.HasSameStart(outer) && (growth.CanGrow(inner) || !passed.SourceOf(outer).IsGrowingOnly));

    /// <summary>It has a count, or its field has just subtracted the bytes: <c>_bytes -= next.Length; await SendAsync(next);</c>.</summary>
    private bool IsDecidedByItsCount(Chain wait)
    {
        if (wait.Start is not HolderScope)
            return coverage.CountOf(wait) is not null;

        var subtractions =
            from count in coverage.GapsOf(wait).Select(one => one.Count)
            where
                count is { Kind: CountKind.Subtraction, IsConditional: false } && count.Function == wait.Store.Function
            where
                !(
                    count.EndsWithTask
                    && wait.Arrival.Step.Node.Sink!.AwaitedCalls.Exists(call => call.Syntax == count.Syntax)
                )
            select count.Syntax;
        return wait.Store.Function.PathSearchFor(subtractions).AlwaysPrecedes(wait.Store.Syntax);
    }

    /// <summary><c>await peer.WriteAsync(page.Data);</c> keeps the page alive for as long as the peer likes.</summary>
    private bool SendsBorrow(Chain wait) =>
        wait.Arrival.Step.IsInAwaitedTask
        && wait.Captures.FirstOrDefault()?.Step.Edge is { } capture
        && IsGivenAway(capture)
        && passed.SourceOf(wait).IsAnnotated
        && !passed.HistoryOf(wait).Exists(earlier => earlier != wait && StandsForAwaits(earlier));

    /// <summary>A lazy sequence has no bytes yet. A call on the value itself, such as <c>MoveNextAsync</c>, sends them only if it has a destination.</summary>
    private static bool IsGivenAway(Edge capture)
    {
        var callOnValue = capture.To.ResultOf is var (call, _) && call.Arguments[0] == capture.From ? call : null;
        var hasDestination =
            callOnValue is null || callOnValue.Arguments.Skip(1).Any(argument => argument?.Shape.IsOutput == true);
        return hasDestination && !capture.From.Shape.IsLazy;
    }

    /// <summary>In <c>await turn; _queue.AddCounted(copy);</c>, the field gets no finding, and its count does not cover the wait.</summary>
    private bool IsAlsoInField(Chain wait) =>
        stores
            .SiblingsOf(wait)
            .Any(store =>
                StandsForAwaits(store)
                || !wait.Arrival.Step.IsInAwaitedTask
                || wait.Captures.Any(call => store.Enters(call.Syntax))
            ) && coverage.With(CountGap.Late, wait) is null;

    /// <summary>A field has a count or a finding for all that is on its way out, unless it is uncounted and has one payload at a time.</summary>
    private bool StandsForAwaits(Chain store) => !passed.IsUncounted(store.Arrival.Field!) || growth.CanGrow(store);

    /// <summary><c>_ = Task.Run(() => _queue.Enqueue(copy));</c>: the field gets the finding.</summary>
    private bool EndsInField(Chain task) =>
        stores
            .SiblingsOf(task)
            .Any(store => !store.Payload.IsPossible && task.Store.Syntax.Contains(store.Store.Syntax));
}
