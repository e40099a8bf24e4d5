using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>Keeps the limit through the public API alone, for a version of <see cref="MemoryCache"/> with other internals.</summary>
/// <remarks>Removals are reported from the thread pool, reads are not seen, and an eviction's reason is <c>Removed</c>.</remarks>
internal sealed class PublicEntryAccess(TracedMemoryCache cache) : IEntryAccess
{
    private readonly PostEvictionDelegate _release = (_, _, _, traced) => cache.Ledger.Release((TracedEntry)traced!);

    public object? Storage => null;

    public TracedEntry? FindRecord(object key) => null;

    // The callback comes first, so that a slow one of the user's does not delay it.
    public TracedEntry Watch(ICacheEntry entry)
    {
        var traced = new TracedEntry(entry);
        entry.PostEvictionCallbacks.Insert(0, new() { EvictionCallback = _release, State = traced });
        return traced;
    }

    public IList<IChangeToken> TokensOf(ICacheEntry entry) => entry.ExpirationTokens;

    public (int Tokens, int Callbacks) CountSubscriptions(ICacheEntry entry) =>
        (entry.ExpirationTokens.Count, entry.PostEvictionCallbacks.Count);

    public long? LastUsedAt(ICacheEntry entry) => null;

    // This can hit a newer value of the key, which costs a miss. That value's own callback then releases it.
    public void Remove(ICacheEntry entry, EvictionReason reason) => cache.Remove(entry.Key);
}
