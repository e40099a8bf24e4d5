using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>One count covers one copy in one holder. This finds the other copy or holder that has used it up.</summary>
internal sealed class CountClaims(CountTable counts, StoreIndex stores, Removals removals, FieldCounts fields)
{
    /// <summary>
    /// The store of the bytes that a count measures, if the chain has a further copy of them. One count does not cover both:
    /// <c>_bytes += text.Length; _texts.Add(text); _folded.Add(text.ToUpper());</c>.
    /// </summary>
    public Chain? OriginalOf(Count count, Chain chain)
    {
        if (count.IsEnd || chain.Arrival.Field is null || chain.SameBytes.Contains(count.Bytes))
            return null;

        var originals =
            from other in IsCountedTwice(count, chain) ? [] : stores.Of(count.Bytes)
            where other.Payload.IsCopy && other.SameBytes.Contains(count.Bytes)
            where Coexist(other, chain) && removals.After(other) is null
            select other;
        return originals.FirstOrDefault();
    }

    /// <summary>The other store that a count is for. The count ends when the bytes leave that holder, while this one keeps them.</summary>
    public Chain? OwnerOf(Count count, Chain chain)
    {
        var (field, isOnOtherBranch) = (chain.Arrival.Field, CountTiming.IsOnOtherBranch(count, chain));
        return stores
            .Beside(field, count.Bytes)
            .Where(other => !SharesInsertion(other) && !HasFieldInElements(other))
            .FirstOrDefault(other =>
                isOnOtherBranch
                || IsMadeByCallee(other)
                || (IsSubtractedAlone(other.Arrival.Field!) && !HasOwnCount(other, count))
            );

        // Two fields can refer to one object that counts what it inserts.
        bool SharesInsertion(Chain other) =>
            count.Bytes.Acquisition is null
            && chain.Writes.FirstOrDefault(write => write.Slot is null && write.Function == count.Function)
                is { } insertion
            && chain.Store.Function != count.Function
            && other.Writes.Contains(insertion);

        // _open[name] = bundle; bundle.Parts.Add(copy); the field lives and ends with an element of the other holder.
        bool HasFieldInElements(Chain other) => field is not null && other.Payload.Path?.Slots.Contains(field) == true;

        // _outbox.Add(copy); _log.Append(copy); the callee counts what it keeps, and no further copy.
        bool IsMadeByCallee(Chain other) =>
            (stores.IsCached(other) || !chain.SameBytes.Contains(count.Bytes))
            && other.Enters(count.Syntax)
            && !chain.Enters(count.Syntax);

        bool IsSubtractedAlone(AccessSlot other) =>
            fields.IsSubtracted(other)
            && (
                field is null
                || !(fields.IsSubtracted(field) || fields.IsEmptiedWith(field, other) || field.Continues(other))
            );
    }

    /// <summary>Whether an <c>await</c> has a copy of the copy that is counted, or a second copy of the borrow that is counted.</summary>
    public bool HasFurtherCopy(Count count, Chain wait)
    {
        var isOtherThanMeasured = wait.Payload.IsCopy && !wait.SameBytes.Contains(count.Bytes);
        if (!isOtherThanMeasured || count.IsScaled || IsCountedTwice(count, wait))
            return false;

        var measuresCopy = wait.Links.Any(link => link.Step.Identity == count.Bytes && link.Step.Payload.IsCopy);
        return measuresCopy
            || stores.CopiesAt(wait).Any(other => other.Identities.Contains(count.Bytes) && IsOtherCopy(other));

        bool IsOtherCopy(Chain other) =>
            other.Arrival.Step.Previous!.Node != wait.Arrival.Step.Previous!.Node
            && wait.Store.Function.Control.IsBefore(other.Payload.Acquisition!.Syntax, wait.Payload.Acquisition!.Syntax)
            && !counts.Along(other).Exists(own => other.SameBytes.Contains(own.Bytes));
    }

    /// <summary><c>queue.AddCounted(page); await SendAsync(Encode(page));</c>: the count is the queue's, and covers no later copy.</summary>
    public bool IsForEarlierBytes(Count count, Chain chain) =>
        count.Kind == CountKind.Lasting
        && !chain.SameBytes.Contains(count.Bytes)
        && stores.Beside(chain.Arrival.Field, count.Bytes).Any(other => other.Enters(count.Syntax));

    /// <summary>Whether a virtual call counts only in an implementation that the chain does not enter, and that has its own store.</summary>
    public bool IsForOtherImplementation(Count count, Chain chain)
    {
        var helpers = chain.Enters(count.Syntax) ? counts.HelpersOf(count) : [];

        // A decorator counts for the implementation that it calls. One that stores nothing may count for any other.
        return helpers is not []
            && !helpers.Exists(helper => chain.Functions.Contains(helper) || IsDecorator(helper))
            && stores.Of(count.Bytes).Any(other => helpers.Exists(other.Functions.Contains));
    }

    private static bool IsDecorator(FlowFunction implementation) =>
        implementation.Calls.Exists(call =>
            implementation.Symbol.SelfAndOverridden().Any(member => SymbolFacts.Same(member, call.Method))
        );

    private bool IsCountedTwice(Count count, Chain chain) =>
        counts.Along(chain).Exists(other => !other.IsEnd && other.Bytes == count.Bytes && other.Syntax != count.Syntax);

    /// <summary>Whether a store does without a count, because it has another: on its own counter, on its own branch, or as a second addition.</summary>
    private bool HasOwnCount(Chain store, Count count)
    {
        var others = counts
            .Along(store)
            .FindAll(own =>
                own.Kind == CountKind.Lasting && own.Syntax != count.Syntax && !CountTiming.IsOnOtherBranch(own, store)
            );
        return others.Exists(own =>
            (IsSubtractedByStore(own) && !IsSubtractedByStore(count))
            || (own.Bytes == count.Bytes && (CountTiming.IsOnOtherBranch(count, store) || IsSecondAddition(own)))
        );

        bool IsSubtractedByStore(Count addition) =>
            counts
                .OfContent(store.Arrival.Field!)
                .Exists(end => end.IsEnd && CountScopes.MayBeOneCounter(end.Counter, addition.Counter));

        bool IsSecondAddition(Count own) =>
            SymbolFacts.Same(own.Counter, count.Counter)
            && !count.Function.Control.AreExclusive(own.Syntax, count.Syntax);
    }

    /// <summary>Whether one call leaves both stores in place. Two values in one place may be alternatives: <c>Keep(packs ? Pack(copy) : copy)</c>.</summary>
    private static bool Coexist(Chain one, Chain other)
    {
        var (first, second) = (one.Store, other.Store);
        return first.Function == second.Function
            && (first.Syntax != second.Syntax || one.Payload.Path != other.Payload.Path)
            && !first.Function.Control.AreExclusive(first.Syntax, second.Syntax);
    }
}
