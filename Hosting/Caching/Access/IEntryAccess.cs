using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>What tracing needs from a <see cref="MemoryCache"/> beyond <see cref="IMemoryCache"/>. Thread-safe.</summary>
internal interface IEntryAccess
{
    /// <summary>An object that <c>Clear</c> replaces, or null if that cannot be seen.</summary>
    object? Storage { get; }

    /// <summary>The record of the key's entry. Null if there is none, or if entries cannot be overwritten.</summary>
    TracedEntry? FindRecord(object key);

    /// <summary>Makes the record of an entry that is about to be committed. The ledger learns when the cache drops it.</summary>
    TracedEntry Watch(ICacheEntry entry);

    /// <summary>The entry's tokens, in a list that the user may change.</summary>
    IList<IChangeToken> TokensOf(ICacheEntry entry);

    /// <summary>Counts the tokens and callbacks of a watched entry.</summary>
    (int Tokens, int Callbacks) CountSubscriptions(ICacheEntry entry);

    /// <summary>When the entry was last read or set, in UTC ticks, or null if that is unknown.</summary>
    long? LastUsedAt(ICacheEntry entry);

    /// <summary>Takes the entry out of the cache. It can run user code.</summary>
    void Remove(ICacheEntry entry, EvictionReason reason);
}
