using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>What tracing needs from a <see cref="MemoryCache"/> beyond <see cref="IMemoryCache"/>. Thread-safe.</summary>
internal interface IEntryAccess
{
    /// <summary>An object that <c>Clear</c> replaces, or null if that cannot be seen.</summary>
    object? Storage { get; }

    /// <summary>Makes the record for an entry that has just been created.</summary>
    TracedEntry CreateRecord(ICacheEntry entry);

    /// <summary>Makes the cache tell the ledger when it drops the entry. Called before the entry is committed.</summary>
    void Watch(ICacheEntry entry, TracedEntry traced);

    /// <summary>The entry's tokens, in a list that the user may change.</summary>
    IList<IChangeToken> TokensOf(ICacheEntry entry);

    /// <summary>Counts the tokens and callbacks of a watched entry.</summary>
    (int Tokens, int Callbacks) CountSubscriptions(ICacheEntry entry);

    /// <summary>When the entry was last read or set, in UTC ticks, or null if that is unknown.</summary>
    long? LastUsedAt(ICacheEntry entry);

    /// <summary>Takes the entry out of the cache. It can run user code.</summary>
    void Remove(ICacheEntry entry, EvictionReason reason);
}
