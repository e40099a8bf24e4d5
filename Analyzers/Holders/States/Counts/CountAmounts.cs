using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Checks that the amount of a count is the size of what a holder gets, and not just some number that is near those bytes.</summary>
internal sealed class CountAmounts(
    Solver solver,
    ShapeTable shapes,
    PassedFields passed,
    CountTable counts,
    Caches caches
)
{
    private readonly Elements _elements = new(shapes);
    private readonly Dictionary<Identity, ILookup<AccessSlot, SizeFact>> _storedSizes = [];

    /// <param name="count">The count.</param>
    /// <param name="all">All counts of the same bytes. Each buffer of an entry can have its own.</param>
    /// <param name="chain">The way to the store.</param>
    public CountGap GapOf(Count count, List<Count> all, Chain chain)
    {
        var sizes = count.Terms.Where(term => IsSize(term.Size, chain)).ToList();
        if (sizes is [])
            return CountGap.UnknownAmount;
        if (count.IsEnd || chain.Payload.IsTracked)
            return CountGap.None;
        if (sizes.TrueForAll(term => term.Collection is { } collection && _elements.KeepsAll(chain, collection)))
            return Elements.MayRunForAllAtOnce(count, chain) ? CountGap.UnknownAmount : CountGap.OneElement;
        return GapInBuffers(count, all, chain);
    }

    private bool IsSize(SizeFact? number, Chain chain) =>
        number switch
        {
            { IsPossible: true } => false,
            { ReadFrom: { } slot } => HasSize(
                slot,
                passed.HasPayloadAtStart(chain) ? passed.HistoryOf(chain) : [chain]
            ),
            _ => true,
        };

    /// <summary><c>new Message(copy, Size: copy.Length)</c>. A size can move on from slot to slot, and can come from the cache with its bytes.</summary>
    private bool HasSize(AccessSlot number, List<Chain> history)
    {
        var stored = history.SelectMany(chain => chain.Identities).Select(StoredSizesOf).ToList();
        var inCache = history[0].Links[0].Step.Fact.Path?.Slots ?? [];
        return Graphs
            .Closure([number], slot => SizesIn(slot).Select(size => size.ReadFrom).OfType<AccessSlot>())
            .Exists(slot =>
                SizesIn(slot).Any(size => size.ReadFrom is null) || inCache.Any(payload => AreInOneValue(slot, payload))
            );

        IEnumerable<SizeFact> SizesIn(AccessSlot slot) => stored.SelectMany(sizes => sizes[slot]);
    }

    private ILookup<AccessSlot, SizeFact> StoredSizesOf(Identity bytes) =>
        _storedSizes.GetOrCompute(bytes, _ =>
            Graphs
                .Closure([bytes], caller => solver.Calls.ListAt(caller).Select(use => new Identity(use.Callee, null)))
                .SelectMany(solver.StoredSizes.ListAt)
                .ToLookup(stored => stored.Slot, stored => stored.Size)
        );

    private static bool AreInOneValue(AccessSlot number, AccessSlot payload) =>
        (number.Field, payload.Field) switch
        {
            (null, null) => number != AccessSlot.Returned,
            (not null, not null) => number.IsBeside(payload),
            _ => false,
        };

    /// <summary><c>_bytes += page.Header.Length; _kept.Add(page.Body);</c></summary>
    private CountGap GapInBuffers(Count count, List<Count> all, Chain chain)
    {
        if (count.Terms.Any(term => term.Buffer is null))
            return CountGap.None;
        if (chain.Payload.Entry is { } entry)
        {
            var counted = all.Where(other => !other.IsEnd).SelectMany(other => other.Terms, (_, term) => term.Buffer);
            var leftOut = shapes.BuffersOf(entry).Select(AccessSlot.Of).Except(counted.OfType<AccessSlot>()).ToList();
            return leftOut is [] ? CountGap.None
                : !count.IsScaled && leftOut.Exists(buffer => IsCountedByCache(buffer, chain)) ? CountGap.OtherBuffer
                : CountGap.SomeBuffers;
        }

        var measured = count.Terms.Select(term => term.Buffer!).ToList();
        if (chain.Buffer is not { } kept || measured.Contains(kept))
            return CountGap.None;

        // One buffer may be a view of another, and a multiple of one size may be meant for both.
        var areSeparate =
            measured.Append(kept).All(buffer => buffer.Type is IArrayTypeSymbol) || IsCountedByCache(kept, chain);
        return areSeparate && !count.IsScaled ? CountGap.OtherBuffer : CountGap.SomeBuffers;
    }

    /// <summary>A cache that counts a buffer beside another one says that it is neither small nor a view of that one.</summary>
    private bool IsCountedByCache(AccessSlot buffer, Chain chain) =>
        passed.SourceOf(chain).Cache is INamedTypeSymbol cache
        && caches
            .StorageOf(cache)
            .SelectMany(counts.OfStorage)
            .Select(count => count.Terms.Select(term => term.Buffer).Distinct().ToList())
            .Any(measured => measured.Count > 1 && measured.Contains(buffer));
}
