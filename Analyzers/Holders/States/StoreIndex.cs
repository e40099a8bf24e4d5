using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the stores into fields that are related to a chain.</summary>
internal sealed class StoreIndex
{
    private readonly ILookup<Identity, Chain> _byBytes;
    private readonly ILookup<Slot, Chain> _byField;
    private readonly HashSet<Chain> _cached;

    public StoreIndex(IEnumerable<Chain> chains, Caches caches)
    {
        var stores = chains.Where(chain => chain.Arrival.Field is not null && !chain.Fact.IsMinor).ToList();
        _byBytes = stores
            .SelectMany(chain => chain.Identities, (chain, bytes) => (chain, bytes))
            .ToLookup(pair => pair.bytes, pair => pair.chain);
        _byField = stores.ToLookup(chain => chain.Arrival.Field!);
        _cached = [.. stores.Where(chain => caches.Stores(chain.Arrival))];

        // What a cache inserts into its storage also goes into its other lists.
        _cached.UnionWith(
            stores.FindAll(chain => caches.IsInCache(chain.Arrival.Field!) && SiblingsOf(chain).Any(_cached.Contains))
        );
    }

    public bool IsCached(Chain chain) => _cached.Contains(chain);

    /// <summary>The stores of some bytes, or of copies of them, into any other field than the given one.</summary>
    public IEnumerable<Chain> Beside(Slot? field, Identity bytes) =>
        _byBytes[bytes].Where(other => other.Arrival.Field != field);

    /// <summary>The stores of the very same bytes into other fields.</summary>
    public IEnumerable<Chain> SiblingsOf(Chain chain) =>
        from bytes in chain.SameBytes
        where bytes.Acquisition is not null
        from other in Beside(chain.Arrival.Field, bytes)
        where other.SameBytes.Contains(bytes)
        select other;

    /// <summary>Whether the chain stores an object whose own field is the holder for the same write.</summary>
    public bool CarriesHolder(Chain chain) =>
        (chain.Fact.Path?.Slots ?? [])
            .Where(slot => slot.IsOwnField && slot != chain.Arrival.Field)
            .SelectMany(slot => _byField[slot])
            .Any(inner =>
                !IsCached(inner) && inner.Start == chain.Start && chain.Writes.Contains(inner.Writes.LastOrDefault())
            );
}
