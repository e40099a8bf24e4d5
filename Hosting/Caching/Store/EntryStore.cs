using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Puts entries into the real cache, and evicts them from it. Thread-safe.</summary>
/// <remarks>
/// The commits and evictions of a key take turns. Otherwise an eviction, which can only name the key, could remove a newer
/// value, and a rival writer could replace an entry before the cache has subscribed to its token.
/// </remarks>
internal sealed class EntryStore(MemoryCache cache, LinkFilter? links, bool countsLookups)
{
    private const int GateBits = 8;

    // The cache calls the user's tokens during a turn, and they may block. To go out of turn is better than a deadlock: it
    // risks a miss, or a record that stays until it is evicted.
    private const int MaxWaitMilliseconds = 1000;

    private readonly Lock[] _gates = [.. Enumerable.Range(0, 1 << GateBits).Select(_ => new Lock())];

    /// <returns>Whether the cache has kept the entry.</returns>
    public bool Commit(TracedEntry traced, ICacheEntry entry)
    {
        Lock? gate = EnterGateOf(entry.Key);
        try
        {
            traced.Commit(entry);

            // The token misses a removal that overlaps the commit. If a lookup would count as a hit, that is left to the
            // LostEntrySearch.
            return traced.WasStored && (countsLookups || Contains(entry.Key));
        }
        finally
        {
            gate?.Exit();
        }
    }

    /// <summary>Removes an entry, unless it has left. A user's token may throw afterwards.</summary>
    public void Remove(in Victim victim)
    {
        Lock? gate = EnterGateOf(victim.Entry.Key);
        try
        {
            if (victim.Traced.HasLeft)
                return;

            try
            {
                if (victim.Traced.HasCallbacks)
                    ReplaceReason(victim.Entry.PostEvictionCallbacks, victim.Reason);
            }
            finally
            {
                cache.Remove(victim.Entry.Key);
            }
        }
        catch (ObjectDisposedException)
        {
            // A disposed cache serves no entry.
        }
        finally
        {
            gate?.Exit();
        }
    }

    // The registrations are replaced, not changed, because entries with the same options share them.
    private static void ReplaceReason(IList<PostEvictionCallbackRegistration> callbacks, EvictionReason reason)
    {
        for (int index = 0; index < callbacks.Count; index++)
        {
            PostEvictionCallbackRegistration own = callbacks[index];
            callbacks[index] = new()
            {
                EvictionCallback = (key, value, _, _) => own.EvictionCallback?.Invoke(key, value, reason, own.State),
            };
        }
    }

    private bool Contains(object key)
    {
        try
        {
            using ICacheEntry? discardedOptions = links?.Open();
            return cache.TryGetValue(key, out _);
        }
        catch (ObjectDisposedException)
        {
            return false;
        }
    }

    private Lock? EnterGateOf(object key)
    {
        Lock gate = _gates[Sightings.Scatter(key.GetHashCode()) >> (32 - GateBits)];
        return gate.TryEnter(MaxWaitMilliseconds) ? gate : null;
    }
}
