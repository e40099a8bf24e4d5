using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Holders.States.HolderState;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The reasons why a store that no count covers is still no proved fault.</summary>
internal sealed class StoreDoubts(
    FlowGraph graph,
    CountTable counts,
    StoreIndex stores,
    Caches caches,
    Removals removals,
    CountCoverage coverage,
    CountClaims claims,
    FieldCounts fields,
    PassedFields passed
)
{
    public StoreVerdict? AboutFlow(Chain chain) =>
        chain.Payload switch
        {
            { IsPossible: true } when chain.Arrival is { Kind: HolderKind.Task, Step.Edge.IsPossible: true } => new(
                Undecided,
                "the task may outlive the race"
            ),
            { IsPossible: true } => AboutStep(chain.Links.FirstOrDefault(link => link.Step.Payload.IsPossible)),
            { Content: Content.Unknown } when !chain.KeepsCachedArray => new(
                Undecided,
                "the type of the cached value is not known"
            ),

            { IsCopy: true } copy when copy.Extent == Extent.Limited || IsAlwaysSmall(copy.MaxLength) => new(
                Undecided,
                "the length of the copy is computed, and may be only a few bytes"
            ),
            { ViewsLargeCopy: true } => new(Undecided, "it is a short view, which may keep the whole copy alive"),
            _ => chain.Contradiction,
        };

    public StoreVerdict? AboutEarlierField(Chain chain) =>
        passed.ProvenanceOf(chain) == Provenance.Undecided && passed.FirstInDoubt(chain) is var earlier
            ? new(
                Undecided,
                $"it is not known whether they reach '{earlier.Arrival.Field!.Field!.Name}' on the way",
                earlier.Store.Syntax
            )
            : null;

    /// <summary><c>if (!trace.TryReserve(size, out var room)) await SpillAsync(copy);</c></summary>
    public StoreVerdict? AboutRefusal(Chain chain) =>
        chain.Arrival.Kind == HolderKind.Await && coverage.With(CountGap.Refused, chain) is { } refused
            ? new(Undecided, "the wait may only spill them after their count was refused", refused.Syntax)
            : null;

    /// <summary>The paths do not see the code that a collection calls either.</summary>
    public StoreVerdict? AboutHook(Chain chain) =>
        chain.Arrival.Field is { } field && counts.AdditionInHook(field) is { } addition
            ? new(Undecided, "an amount that may be their size is counted", addition)
            {
                Basis = VerdictBasis.Hook,
                ProvenanceOfReads = Provenance.Direct,
                Count = FieldCount.Possible,
            }
            : null;

    /// <summary>The holder gets the bytes, but they may be counted there, or may leave it in time.</summary>
    public StoreVerdict? AboutHolder(Chain chain)
    {
        var doubt = (AboutCount(chain) ?? AboutGap(chain)) is { } counted
            ? counted with
            {
                Count = FieldCount.Possible,
            }
            : AboutRemoval(chain) ?? AboutInnerField(chain);
        return doubt is null
            ? null
            : doubt with
            {
                Basis = VerdictBasis.DoubtfulCount,
                ProvenanceOfReads = Provenance.Direct,
            };
    }

    private StoreVerdict AboutStep(Link? step)
    {
        var callee = step?.Function.Calls.Find(call => call.Syntax == step.Syntax)?.Method;
        var mayBeInOtherProject =
            callee is not null && !graph.Shapes.HasSource(callee) && graph.Projects.MayBeUnfollowed(callee);
        return new(Undecided, "it is not known what one step does with them", step?.Syntax)
        {
            UnfollowedAssembly = mayBeInOtherProject ? callee!.ContainingAssembly.Name : null,
        };
    }

    /// <summary>All callers of a private method are in sight.</summary>
    private bool IsAlwaysSmall(IParameterSymbol? length) =>
        length?.ContainingSymbol is IMethodSymbol { DeclaredAccessibility: Accessibility.Private } helper
        && graph.CallersOf(helper) is [_, ..] calls
        && calls.TrueForAll(call => call.IsSmall[length.Ordinal]);

    private StoreVerdict? AboutGap(Chain chain) =>
        coverage.GapsOf(chain).Find(one => one.Gap >= CountGap.MaybeBypassed) switch
        {
            (var count, CountGap.MaybeBypassed) => new(
                Undecided,
                "their count depends on a condition that may not hold",
                count.Syntax
            ),
            (var count, CountGap.FurtherCopy) => new(
                Undecided,
                "their count is for another copy of them",
                count.Syntax
            ),
            (var count, CountGap.UnknownAmount) => new(
                Undecided,
                "an amount that may be their size is counted",
                count.Syntax
            ),
            _ => null,
        };

    private StoreVerdict? AboutCount(Chain chain)
    {
        if (chain.Functions.Select(counts.UnexplainedAddition).OfType<SyntaxNode>().FirstOrDefault() is { } addition)
            return new(Undecided, "an amount that may be their size is counted", addition);
        if (
            chain is { IsEviction: true, Arrival.Field: { } list }
            && caches.IsInCache(list)
            && removals.IsEverEmptied(list)
        )
            return new(Undecided, "the cache may keep them only to use their buffer again");
        var isTakenFromField = passed.CountAtStart(chain) != FieldCount.None;
        if (isTakenFromField && chain.Arrival.Kind == HolderKind.Await)
            return new(
                Undecided,
                chain.Payload.IsCopy
                    ? "only the field that they were copied from is counted"
                    : "they were subtracted as they left their field"
            );
        if (counts.Along(chain).Find(count => MayCoverBothCopies(count, chain)) is { } shared)
            return new(Undecided, "an amount that may be their size is counted", shared.Syntax);
        if (counts.Along(chain).Find(count => CountTiming.BeginsAfterAwait(count, chain)) is { } late)
            return new(Undecided, "it may be a short wait before their count begins", late.Syntax);
        if (CountTiming.EndOfTask(chain) is { } end)
            return new(Undecided, "that work may be over before the call ends", end);
        if (removals.FromCarrier(chain) is { } emptying)
            return new(Undecided, "they may be removed from the object that is kept", emptying);
        return null;
    }

    private StoreVerdict? AboutRemoval(Chain chain)
    {
        if (chain.Arrival.Field is not null && removals.After(chain) is { } removal)
            return new(Undecided, "they may be removed before the call ends", removal);
        return MayEndDuringCount(chain)
            ? new(Undecided, "they may be removed before their count ends") { Count = FieldCount.Possible }
            : null;
    }

    /// <summary>
    /// <c>slot.Page = page; _slots.Add(slot); slot.Page = null;</c>: with <c>GrowingOnly</c>, the list gets the finding in place of the
    /// field of its element. It keeps the bytes only as long as that field does.
    /// </summary>
    private StoreVerdict? AboutInnerField(Chain chain) =>
        stores
            .IntoCarrierOf(chain)
            .Where(chain.HasSameStart)
            .Select(AboutRemoval)
            .FirstOrDefault(doubt => doubt is not null);

    /// <summary>Whether the holder may drop the bytes before a count of them ends. That depends on the order of calls.</summary>
    private bool MayEndDuringCount(Chain chain)
    {
        var gaps = coverage.GapsOf(chain);
        var ended = gaps.Where(one =>
                one.Count.Kind != CountKind.Lasting && one.Gap is not (CountGap.Late or CountGap.Refused)
            )
            .Select(one => one.Count)
            .ToList();

        // _queue.Enqueue(job); await job.Done; the function that has the count waits for a consumer.
        var waits = chain.Frames.Any(frame =>
            ended.Exists(count => count.Function == frame.Function)
            && frame
                .Function.PathSearchFor(WaitsBeside(frame), test => test.Syntax == frame.Syntax ? true : null)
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
    private static IEnumerable<SyntaxNode> WaitsBeside(Link store) =>
        from wait in store.Function.SinksOf(SinkKind.Await)
        where !wait.Sink!.AwaitedCalls.Exists(call => call.Syntax == store.Syntax)
        select wait.Sink!.Syntax;

    /// <summary>The amount may be <c>2 * copy.Length</c>, and in one field the second copy may replace the first.</summary>
    private bool MayCoverBothCopies(Count count, Chain chain) =>
        claims.OriginalOf(count, chain) is { } original
        && (
            count.IsScaled || (original.Arrival.Field == chain.Arrival.Field && !AreFieldsOfOneObject(original, chain))
        );

    private static bool AreFieldsOfOneObject(Chain one, Chain other) =>
        one.Writes.Any(first =>
            first.Function.IsConstructor
            && other.Writes.Any(second => second.To == first.To && second.Slot != first.Slot)
        );
}
