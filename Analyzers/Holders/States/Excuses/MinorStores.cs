using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the stores that need no count: they keep little, or another holder stands for them.</summary>
internal sealed class MinorStores(
    CountCoverage coverage,
    FieldCounts fields,
    StoreIndex stores,
    PassedFields passed,
    HolderGrowth growth,
    AsyncCallees callees
)
{
    private readonly Dictionary<Chain, bool> _isPlainAwait = [];

    public bool IsIdleBorrow(Chain chain) => OnlyBorrows(chain) && CountInIdleBatch(chain) is null;

    /// <summary><c>foreach (var page in pages) using (Reserve(page)) await SendAsync(page);</c> keeps all pages alive, and counts one.</summary>
    public Count? CountInIdleBatch(Chain chain) =>
        chain.Start is SourceScope && OnlyBorrows(chain) ? coverage.With(CountGap.OneElement, chain) : null;

    public bool IsAwaitedFixedBuffer(Chain chain) => chain.Payload.IsInFixedBuffer && IsPlainAwait(chain);

    /// <summary>In <c>await turn; _queue.AddCounted(copy);</c>, the field gets no finding, and its count does not cover the wait.</summary>
    public bool IsAlsoInField(Chain wait) =>
        IsPlainAwait(wait)
        && stores
            .SiblingsOf(wait)
            .Where(HasCountOrFinding)
            .Any(store =>
                StandsForAwaits(store)
                || !wait.Arrival.Step.IsInAwaitedTask
                || wait.Captures.Any(call => store.Enters(call.Syntax))
            )
        && coverage.With(CountGap.Late, wait) is null;

    public bool IsBriefWait(Chain chain) => IsPlainAwait(chain) && !chain.IsInScan && callees.IsBrief(chain);

    public bool IsWaitInMemory(Chain chain) => IsPlainAwait(chain) && callees.WaitsOnlyForMemory(chain);

    public bool IsGrowingOnly(Chain chain) => passed.SourceOf(chain).IsGrowingOnly;

    /// <summary><c>_ = Task.Run(() => _queue.Enqueue(copy));</c>: the field gets the finding.</summary>
    public bool IsTaskThatStores(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Task
        && stores.SiblingsInside(chain).Any(HasCountOrFinding)
        && !CountTiming.IsScheduled(chain);

    public bool HasInnerHolder(Chain chain) =>
        (chain.Arrival.Kind is HolderKind.Field or HolderKind.Task || IsPlainAwait(chain))
        && stores.IntoCarrierOf(chain).Any(inner => HasFindingFor(inner, chain));

    /// <summary>The bytes come from a field whose count is in doubt, and a finding here would only repeat that doubt.</summary>
    public bool SharesDoubt(Chain chain) =>
        passed.CountAtStart(chain) == FieldCount.Possible
        && fields.BringsItsCount(chain)
        && (passed.ReturnsToOpenHolder(chain) || !growth.CanGrow(chain));

    public bool ReturnsToOpenHolder(Chain chain) =>
        passed.ReturnsToOpenHolder(chain) && passed.CountAtStart(chain) != FieldCount.Known;

    /// <summary>Behind a field with a finding, a holder that cannot grow would only repeat that finding. <c>GrowingOnly</c> asks for none.</summary>
    public Grounds? CannotGrow(Chain chain) =>
        passed.ProvenanceOf(chain) == Provenance.Direct || growth.CanGrow(chain) ? null
        : passed.SourceOf(chain).IsGrowingOnly ? new(Reason: "it cannot grow, and its lender has GrowingOnly")
        : new(Reason: "it cannot grow, and an earlier holder has the finding");

    /// <summary>A buffer of a fixed size may be there with or without the bytes, unless a collection gets a new one for each store.</summary>
    public bool MayHaveBufferAnyway(Chain chain)
    {
        var pilesUp =
            chain is { Payload.Backing: Backing.NewFixed, Arrival.Field: not null }
            && growth.CanGrow(chain)
            && !stores.MayReuseBuffer(chain);
        return chain.Payload.IsInFixedBuffer && !pilesUp;
    }

    /// <summary>A field that is minor itself can stand for no other holder. Otherwise one more uncounted store would end a finding.</summary>
    private bool HasCountOrFinding(Chain store) =>
        !passed.HasPayloadAtStart(store) || !passed.IsUncounted(store.Arrival.Field!) || CannotGrow(store) is null;

    private bool OnlyBorrows(Chain chain) =>
        !chain.Payload.IsCopy
        && (!chain.Start.ChecksEachHolder || chain.Arrival.Step.IsPending)
        && IsPlainAwait(chain)
        && !SendsBorrow(chain);

    /// <summary>The finding for the field of one message object must not hide a queue of other such objects.</summary>
    private bool HasFindingFor(Chain inner, Chain outer) =>
        !passed.IsUncounted(inner.Arrival.Field!)
        || !growth.CanGrow(outer)
        || (inner.HasSameStart(outer) && (growth.CanGrow(inner) || !passed.SourceOf(outer).IsGrowingOnly));

    /// <summary>An <c>await</c> that no count decides: none covers it, and none has just ended, as in <c>_bytes -= next.Length; await SendAsync(next);</c>.</summary>
    private bool IsPlainAwait(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Await
        && _isPlainAwait.GetOrCompute(chain, wait =>
            (
                wait.Start is HolderScope
                    ? fields.SubtractionOnEachPath(wait, count => IsBeforeWait(count, wait))
                    : coverage.CountOf(wait)
            )
                is null
        );

    private static bool IsBeforeWait(Count subtraction, Chain wait)
    {
        if (subtraction.Function != wait.Store.Function)
            return CountTiming.ReturnsBytes(subtraction.Function, wait);
        var isInAwaitedCall =
            subtraction.EndsWithTask
            && wait.Arrival.Step.Node.Sink!.AwaitedCalls.Exists(call => call.Syntax == subtraction.Syntax);
        return !isInAwaitedCall && subtraction.Function.Control.IsBefore(subtraction.Syntax, wait.Store.Syntax);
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

    /// <summary>A field has a count or a finding for all that is on its way out, unless it is uncounted and has one payload at a time.</summary>
    private bool StandsForAwaits(Chain store) => !passed.IsUncounted(store.Arrival.Field!) || growth.CanGrow(store);
}
