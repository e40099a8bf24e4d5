using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Lowering;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Decides whether a count lasts as long as a holder keeps the bytes.</summary>
internal sealed class CountCoverage(
    CountTable counts,
    StoreIndex stores,
    Removals removals,
    CountBypasses bypasses,
    PassedFields passed
)
{
    private readonly Dictionary<Slot, bool> _isSubtracted = [];
    private readonly Dictionary<(Slot, Slot), bool> _isEmptiedWith = [];

    /// <summary><c>_bytes += copy.Length; _queue.Enqueue(copy);</c></summary>
    public Count? CountOf(Chain chain)
    {
        var along = counts.Along(chain);
        return along.Find(count => IsInForce(count) && OriginalOf(count, chain) is null && Lasts(count));

        // A helper that counts too late may also subtract. That ends only its own count.
        bool IsInForce(Count count) =>
            !CountTiming.IsRefused(count, chain)
            && !along.Exists(begun => begun.Syntax == count.Syntax && IsLate(begun));

        bool IsLate(Count count) =>
            CountTiming.RunsAfterWait(count, chain) || CountTiming.BeginsAfterAwait(count, chain);

        bool Lasts(Count count)
        {
            if (chain.Arrival.Kind == HolderKind.Await)
                return count.IsEnd
                    ? CountTiming.UnpinsAfterAwait(count, chain)
                    : !CountTiming.MissesAwait(count, chain) && !bypasses.IsForEarlierBytes(count, chain);
            return CountTiming.IsInsideTask(count, chain)
                || (
                    count.Kind == CountKind.Lasting
                    && !along.Exists(inner => IsCallOf(count, inner))
                    && OwnerOf(count, chain) is null
                    && !bypasses.IsBypassed(count, chain)
                );
        }
    }

    /// <summary><c>_last = copy; _bytes += _last.Length;</c>. An element that is counted on its way into a field, as for a retry, measures only itself.</summary>
    public Count? MeasureOf(Slot field) =>
        counts
            .OfContent(field)
            .FirstOrDefault(count => count.Kind == CountKind.Lasting && !stores.Of(count.Bytes).Any());

    /// <summary>The release of a pinned page. It also covers a view of that page in the same object.</summary>
    public Count? ReleaseOf(Chain chain, Slot field)
    {
        var pins =
            from other in counts.HasReleases
                ? stores.SiblingsOf(chain).Select(sibling => sibling.Arrival.Field!).Distinct()
                : []
            where other.IsBeside(field)
            where IsSpanOrMemory(field.Type!) || IsEmptiedWith(field, other)
            select other;
        return pins.Prepend(field)
            .SelectMany(counts.OfContent)
            .FirstOrDefault(count => count.Kind == CountKind.Release);
    }

    /// <summary>The bytes come from a counted field. Their count moves with them, or lasts for as long as they are in both fields.</summary>
    public bool BringsItsCount(Chain chain, Slot field)
    {
        if (chain.Start is not HolderScope { Holder: var origin } || passed.CountAtStart(chain) == FieldCount.None)
            return false;

        // Array.Resize(ref _buffer, size): the copy replaces the bytes that are counted.
        if (chain.Fact.IsCopy)
            return origin == field && chain.Links[0].Step.Node.Shape.IsBuffer;
        var isNeverSubtracted = !IsSubtracted(origin) && !IsEmptiedAtSubtraction(origin);
        // An index loses the bytes together with their field. Two lists may also pass them back and forth.
        var staysCounted = (IsEmptiedWith(field, origin) || stores.Moves(field, origin)) && !MayEnd(chain);
        return origin == field || IsSubtracted(field) || isNeverSubtracted || staysCounted;
    }

    /// <summary><c>_bytes -= next.Length; await SendAsync(next);</c></summary>
    public bool IsSubtractedBefore(Chain wait) =>
        counts
            .Along(wait)
            .Exists(count =>
                count is { Kind: CountKind.Subtraction, IsConditional: false }
                && count.Function == wait.Store.Function
                && StatementOrder.AlwaysPrecedes(count.Syntax, wait.Store.Syntax)
            );

    /// <summary>
    /// The store of the bytes that a count measures, if the chain has a further copy of them. One count does not cover both:
    /// <c>_bytes += text.Length; _texts.Add(text); _folded.Add(text.ToUpper());</c>.
    /// </summary>
    public Chain? OriginalOf(Count count, Chain chain)
    {
        if (count.IsEnd || chain.Arrival.Field is null || chain.SameBytes.Contains(count.Bytes))
            return null;
        var isCountedTwice = counts
            .Along(chain)
            .Exists(other => !other.IsEnd && other.Bytes == count.Bytes && other.Syntax != count.Syntax);
        var originals =
            from other in isCountedTwice ? [] : stores.Of(count.Bytes)
            where other.Fact.IsCopy && other.SameBytes.Contains(count.Bytes)
            where CountTiming.Coexist(other, chain) && removals.After(other) is null
            select other;
        return originals.FirstOrDefault();
    }

    /// <summary>The other store that a count is for. The count ends when the bytes leave that holder, while this one keeps them.</summary>
    public Chain? OwnerOf(Count count, Chain chain)
    {
        var (field, isOnOtherBranch) = (chain.Arrival.Field, CountTiming.IsOnOtherBranch(count, chain));
        return stores
            .Beside(field, count.Bytes)
            .Where(other => !SharesInsertion(other))
            .FirstOrDefault(other =>
                isOnOtherBranch
                || IsMadeByCallee(other)
                || (IsSubtractedAlone(other.Arrival.Field!) && !HaveOwnCounts(other))
            );

        // Two fields can refer to one object that counts what it inserts.
        bool SharesInsertion(Chain other) =>
            count.Bytes.Acquisition is null
            && chain.Writes.FirstOrDefault(write => write.Slot is null && write.Function == count.Function)
                is { } insertion
            && chain.Store.Function != count.Function
            && other.Writes.Contains(insertion);

        // if (urgent) { Add(size); _urgent.Enqueue(copy); } else { Add(size); _outbox.Enqueue(copy); }
        bool HaveOwnCounts(Chain other) => NearestCount(chain, count) == count && NearestCount(other, count) != count;

        // _outbox.Add(copy); _log.Append(copy); the callee counts what it keeps, and no further copy.
        bool IsMadeByCallee(Chain other) =>
            (stores.IsCached(other) || !chain.SameBytes.Contains(count.Bytes))
            && other.Enters(count.Syntax)
            && !chain.Enters(count.Syntax);

        bool IsSubtractedAlone(Slot other) =>
            IsSubtracted(other)
            && (field is null || !(IsSubtracted(field) || IsEmptiedWith(field, other) || field.Continues(other)));
    }

    /// <summary>Whether the holder may drop the bytes before a count of them ends. Only paths could tell.</summary>
    public bool MayEndDuringCount(Chain chain)
    {
        var along = counts
            .Along(chain)
            .FindAll(count => !CountTiming.RunsAfterWait(count, chain) && !CountTiming.IsRefused(count, chain));

        // _queue.Enqueue(job); await job.Done; the function that has the count waits for a consumer.
        var waits = chain.Frames.Any(frame =>
            along.Exists(count => count.Function == frame.Function && count.Kind != CountKind.Lasting)
            && frame
                .Function.SinksOf(SinkKind.Await)
                .Any(wait => StatementOrder.AlwaysFollows(frame.Syntax, wait.Sink!.Syntax))
        );
        if (chain.Arrival.Field is not { } field)
            return waits && chain.Arrival.Kind == HolderKind.Task;

        // _current = _queue.Peek(); the bytes stay counted where they are.
        var isPeeked =
            chain.Start is HolderScope
            && passed.ProvenanceOf(chain) == Provenance.Direct
            && !chain.Fact.IsCopy
            && !MayEnd(chain);
        var reached = along.Where(count =>
            !CountTiming.IsOnOtherBranch(count, chain)
            && OriginalOf(count, chain) is null
            && !bypasses.IsForEarlierBytes(count, chain)
            && !bypasses.IsBypassed(count, chain)
            && !along.Exists(inner => IsCallOf(count, inner))
        );
        var staysCounted = isPeeked || reached.Any(count => count.Kind == CountKind.Lasting);
        var mayTakeOverCount = along.Exists(count => count.Kind == CountKind.Scoped) && IsSubtracted(field);
        return mayTakeOverCount
            || (staysCounted && IsEmptiedAtSubtraction(field))
            || (waits && removals.Of(field).Except(chain.Functions).Any());
    }

    private bool MayEnd(Chain chain) =>
        counts.Along(chain).Exists(count => count.IsEnd && !CountTiming.IsOnOtherBranch(count, chain));

    /// <summary>Of the lasting counts of the same bytes, the one that is nearest to the chain.</summary>
    private Count NearestCount(Chain chain, Count like)
    {
        var place = chain.Frames.FirstOrDefault(frame => frame.Function == like.Function)?.Syntax ?? like.Syntax;
        return counts
            .Along(chain)
            .Where(count => count.Kind == CountKind.Lasting && count.Bytes == like.Bytes)
            .OrderBy(count => StatementOrder.Distance(count.Syntax, place))
            .FirstOrDefault()
            ?? like;
    }

    /// <summary>The chain enters the helper that counts. Only the count inside it shows which store it is for.</summary>
    private static bool IsCallOf(Count call, Count inner) =>
        inner is { Kind: CountKind.Lasting, Bytes.Scope: CalleeScope helper }
        && inner.Function != call.Function
        && helper.Callers.Exists(caller => caller.Call.Syntax == call.Syntax);

    private bool IsSubtracted(Slot field) => _isSubtracted.GetOrCompute(field, HasSubtraction);

    /// <summary>A call that adds the size, and takes it back if its own store fails, subtracts nothing for this field.</summary>
    private bool HasSubtraction(Slot field) =>
        counts
            .OfContent(field)
            .GroupBy(count => count.Syntax)
            .Any(call =>
                call.Any(count =>
                    count.IsEnd && !(count.IsConditional && call.Any(other => other.Kind == CountKind.Lasting))
                )
            );

    /// <summary>An index beside a counted list loses an element wherever the list subtracts one.</summary>
    public bool IsEmptiedWith(Slot field, Slot counted) =>
        _isEmptiedWith.GetOrCompute((field, counted), _ => HasRemoversOf(field, counted));

    private bool HasRemoversOf(Slot field, Slot counted) =>
        removals.Of(counted).Where(counts.Subtracts).ToList() is { Count: > 0 } removers
        && removers.TrueForAll(remover =>
            removals
                .Of(field)
                .Any(own => own == remover || own.Calls.Exists(call => SymbolFacts.Same(call.Method, remover.Symbol)))
        );

    private bool IsEmptiedAtSubtraction(Slot field) => removals.Of(field).Any(counts.Subtracts);
}
