using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Puts entries into the real cache, and evicts them from it. Thread-safe.</summary>
/// <remarks>
/// The cache calls the user's tokens, so no lock is held. A lookup settles races instead: it polls the tokens of the entry
/// that the key has now, and removes just that entry if it has expired. With <c>TrackStatistics</c>, a lookup counts as a
/// hit or a miss, so only rival writers make one.
/// </remarks>
internal sealed class EntryStore(TracedMemoryCache cache, LinkFilter? links, bool countsLookups)
{
    private readonly RivalWrites? _rivals = countsLookups ? new() : null;

    /// <returns>Whether the cache has kept the entry.</returns>
    public bool Commit(TracedEntry traced, ICacheEntry entry)
    {
        int keyHash = _rivals is null ? 0 : entry.Key.GetHashCode();
        bool needsLookup;
        using EntryToken.Scope scope = traced.MakeCurrent();
        _rivals?.Begin(keyHash);
        try
        {
            entry.Dispose();
        }
        finally
        {
            needsLookup = _rivals?.End(keyHash) ?? true;
        }

        if (!traced.WasStored || !needsLookup)
            return traced.WasStored;

        // The token misses a removal or a replacement that comes before the cache has subscribed to it.
        traced.WasPolled = false;
        LookUp(entry.Key);
        return traced.WasPolled;
    }

    /// <summary>Removes an entry, unless it has left. A user's token may throw afterwards.</summary>
    public void Remove(in Victim victim)
    {
        if (victim.Traced.HasLeft)
            return;

        using EntryToken.Scope scope = victim.Traced.MakeCurrent();
        try
        {
            if (victim.Traced.HasCallbacks)
                ReplaceReason(victim.Entry.PostEvictionCallbacks, victim.Reason);
            if (countsLookups)
                RemoveAndCount(victim);
            else
                LookUp(victim.Entry.Key);
        }
        catch (ObjectDisposedException) when (cache.IsDisposed)
        {
            // A disposed cache serves no entry.
        }
        catch
        {
            // A token that throws when it is unsubscribed leaves its expired entry in the cache.
            LookUp(victim.Entry.Key);
            throw;
        }
    }

    private void RemoveAndCount(in Victim victim)
    {
        cache.Remove(victim.Entry.Key);
        if (victim.Traced.HasLeft)
            EvictionStatistic.Increment(cache);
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

    private void LookUp(object key)
    {
        try
        {
            using ICacheEntry? discardedOptions = links?.Open();
            cache.TryGetValue(key, out _);
        }
        catch (ObjectDisposedException) when (cache.IsDisposed)
        {
            // The plain cache ignores a commit after its disposal.
        }
    }
}
