using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Lowering;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Holders.States.HolderState;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Gives each store its state. A store is uncounted only if no rule finds it harmless, counted or doubtful.</summary>
internal sealed class StoreJudge
{
    private readonly FlowGraph _graph;
    private readonly CountTable _counts;
    private readonly Caches _caches;
    private readonly Removals _removals;
    private readonly Dictionary<Chain, List<Count>> _countsAlong;
    private readonly HashSet<Chain> _cached;
    private readonly ILookup<Identity, Chain> _fieldStores;

    public StoreJudge(IReadOnlyList<Chain> chains, FlowGraph graph, CountTable counts, Caches caches)
    {
        (_graph, _counts, _caches) = (graph, counts, caches);
        _removals = new(graph, [.. chains.SelectMany(chain => chain.Writes)]);
        _countsAlong = chains.ToDictionary(chain => chain, counts.Along);
        var inFields = chains.Where(chain => chain.Arrival.Field is not null && !chain.Fact.IsMinor).ToList();
        _cached = [.. inFields.Where(chain => caches.Stores(chain.Arrival))];
        _fieldStores = inFields.SelectMany(chain => chain.Identities, ValueTuple.Create).ToLookup(pair => pair.Item2, pair => pair.Item1);
    }

    public StoreVerdict Judge(Chain chain) =>
        AsMinor(chain) ?? AsCache(chain) ?? AsCounted(chain) ?? AsUndecided(chain) ?? AsUncounted(chain);

    /// <summary>Whether the field is the current element of an enumerator, which the next element replaces.</summary>
    public static bool IsCursor(Chain chain) =>
        chain.Fact is { IsCopy: false, Write.Kind: WriteKind.Assign }
        && chain.Arrival.Field?.Field!.ContainingType.AllInterfaces.Any(type => type.Name is "IEnumerator" or "IAsyncEnumerator" && IsSystem(type)) == true;

    /// <summary>The other stores of the same bytes into fields.</summary>
    private IEnumerable<Chain> SiblingsOf(Chain chain) =>
        from bytes in chain.SameBytes
        where bytes.Acquisition is not null
        from other in _fieldStores[bytes]
        where other.Arrival.Field != chain.Arrival.Field && other.SameBytes.Contains(bytes)
        select other;

    private StoreVerdict? AsMinor(Chain chain) =>
        (chain.Arrival.Kind, chain.Fact) switch
        {
            (_, { IsMinor: true, Extent: Extent.Parsed }) => new(Minor, "it gets only a value that is parsed from them"),
            (_, { IsMinor: true }) => new(Minor, "it gets only a small piece of them"),
            (HolderKind.Reply, _) => new(Minor, "a web framework sends them as a reply"),
            (HolderKind.Await, { IsCopy: false }) => new(Minor, "it only borrows them"),
            (HolderKind.Await, { Extent: Extent.Fixed }) => new(Minor, "they are in a buffer of a fixed size"),
            (HolderKind.Await, _) when SiblingsOf(chain).Any() => new(Minor, "a field has the same bytes"),
            (HolderKind.Task, _) when SiblingsOf(chain).Any(other => other.Links.Any(link => chain.Store.Syntax.Contains(link.Syntax) && link.Step.Fact.Write is not null)) => new(Minor, "it stores them in a field"),
            _ when IsCursor(chain) => new(Minor, "it is the current element of an enumerator"),
            _ => null,
        };

    /// <summary>What a cache inserts into its storage also goes into its other lists.</summary>
    private StoreVerdict? AsCache(Chain chain) =>
        _cached.Contains(chain) || (chain.Arrival.Field is { } field && _caches.IsInCache(field) && SiblingsOf(chain).Any(_cached.Contains))
            ? new(Cache, "it is a part of the cache")
            : null;

    private StoreVerdict? AsCounted(Chain chain)
    {
        if (chain.Arrival.Kind == HolderKind.Unchecked)
            return null;
        if (_countsAlong[chain].Find(count => Covers(count, chain)) is { } addition)
            return new(Counted, "their size is counted", addition.Syntax);
        if (chain.Arrival.Field is not { } field)
            return null;
        if (_graph.Shapes.ProjectOf(field.Field!)!.ContractOf(field.Field!).Owns is not null)
            return new(Counted, "it has [OwnsMemory]");

        // _last = copy; _bytes += _last.Length;
        if (_counts.OfContent(field).FirstOrDefault(count => count.Kind == CountKind.Lasting && !_fieldStores[count.Bytes].Any(other => other.Arrival.Field != field)) is { } measure)
            return new(Counted, "the size of its content is counted", measure.Syntax);

        // A pinned page is released, and keeps the views of it in the same object valid until then.
        var beside = SiblingsOf(chain).Select(other => other.Arrival.Field!).Where(other => SymbolFacts.Same(other.Field!.ContainingType, field.Field!.ContainingType) && (IsEmptiedWith(field, other) || _graph.Shapes.Of(field.Type!).IsView));
        if (beside.Prepend(field).SelectMany(_counts.OfContent).FirstOrDefault(count => count.Kind == CountKind.Release) is { } release)
            return new(Counted, "its content is released", release.Syntax);

        var bringsItsCount = chain.Start is HolderScope from && !chain.Fact.IsCopy && (from.Holder == field || IsSubtracted(field));
        return bringsItsCount ? new(Counted, "they are counted already") : null;
    }

    private bool Covers(Count count, Chain chain) =>
        chain.Arrival.Kind switch
        {
            HolderKind.Await => !count.IsEnd,

            // The task has its own count, or ends the one that it was given.
            HolderKind.Task when IsInsideTask(count, chain) => true,
            _ => count.Kind == CountKind.Lasting && OwnerOf(count, chain) is null,
        };

    private static bool IsInsideTask(Count count, Chain chain) =>
        chain.Links.Any(link => link.Step.Edge?.Kind == EdgeKind.Capture && link.Syntax.Contains(count.Syntax));

    /// <summary>The other holder that a count is for. The count ends when the bytes leave that one, and this one keeps them.</summary>
    private Chain? OwnerOf(Count count, Chain chain)
    {
        var field = chain.Arrival.Field;
        var others = _fieldStores[count.Bytes].Where(other => other.Arrival.Field != field);
        return others.FirstOrDefault(other => IsOnlyOneSubtracted(other) || (_cached.Contains(other) && IsMadeOnTheWay(other) && !IsMadeOnTheWay(chain)));

        bool IsMadeOnTheWay(Chain one) => one.Links.Any(link => link.Role == LinkRole.Call && link.Syntax == count.Syntax);

        bool IsOnlyOneSubtracted(Chain other) =>
            IsSubtracted(other.Arrival.Field!) && (field is null || !(IsSubtracted(field) || IsEmptiedWith(field, other.Arrival.Field!)));
    }

    private bool IsSubtracted(Slot field) => _counts.OfContent(field).Any(count => count.IsEnd);

    private bool IsEmptiedWith(Slot field, Slot other) => _removals.Of(other) is { Count: > 0 } removers && removers.IsSubsetOf(_removals.Of(field));

    private bool IsEmptiedAtSubtraction(Slot field) => _removals.Of(field).Any(_counts.Subtracts);

    private StoreVerdict? AsUndecided(Chain chain)
    {
        if (chain.Arrival.Reason is { } limit)
            return new(Undecided, limit);
        if (chain.Fact.IsPossible)
            return new(Undecided, "it is not known whether they pass one step of the chain", chain.Links.FirstOrDefault(link => link.Step.Fact.IsPossible)?.Syntax);
        if (chain.Fact.Content == Content.Unknown)
            return new(Undecided, "the type of the cached value is not known");
        if (chain.Fact.Extent == Extent.Fixed)
            return new(Undecided, "they are copied into a buffer whose size does not depend on them");
        if (chain.Functions.Select(_counts.UnexplainedAddition).FirstOrDefault(found => found is not null) is { } addition)
            return new(Undecided, "an amount that may be their size is counted", addition);
        if (_removals.FromCarrier(chain) is { } emptying)
            return new(Undecided, "they may be removed from the object that is kept", emptying);
        if (chain.Arrival.Field is not { } field)
            return null;
        if (_removals.After(chain) is { } removal)
            return new(Undecided, "they may be removed before the call ends", removal);
        return MayBeEmptiedDuringCount(chain, field) ? new(Undecided, "they may be removed before their count ends") : null;
    }

    private bool MayBeEmptiedDuringCount(Chain chain, Slot field)
    {
        var counts = _countsAlong[chain];
        if (counts.Exists(count => count.Kind == CountKind.Scoped) && IsSubtracted(field))
            return true;

        // _current = _queue.Peek(); the bytes stay counted where they are.
        var isPeeked = chain.Start is HolderScope && !chain.Fact.IsCopy && !counts.Exists(count => count.IsEnd);
        if ((isPeeked || counts.Exists(count => count.Kind == CountKind.Lasting)) && IsEmptiedAtSubtraction(field))
            return true;

        // _queue.Enqueue(job); await job.Done; the function that has the count waits for a consumer.
        var counting = chain.Frames().Where(frame => counts.Exists(count => count.Function == frame.Function && count.Kind != CountKind.Lasting));
        var waits = counting.Any(frame => frame.Function.SinksOf(SinkKind.Await).Any(wait => StatementOrder.AlwaysFollows(frame.Syntax, wait.Sink!.Syntax)));
        return waits && _removals.Of(field).Except(chain.Functions).Any();
    }

    private StoreVerdict AsUncounted(Chain chain) =>
        _countsAlong[chain].FirstOrDefault() switch
        {
            null => new(Uncounted, "nothing counts them"),
            { Kind: CountKind.Lasting } taken => new(Uncounted, $"their count is for '{OwnerOf(taken, chain)!.Arrival.Field!.Field!.Name}'", taken.Syntax),
            var ended => new(Uncounted, "they outlive their count", ended.Syntax),
        };
}
