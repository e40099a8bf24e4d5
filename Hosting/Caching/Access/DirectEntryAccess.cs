using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;
using static MemTrace.Hosting.MemoryCacheInternals;

namespace MemTrace.Hosting;

/// <summary>Reaches entries through <see cref="MemoryCacheInternals"/>.</summary>
/// <remarks>
/// However an entry leaves, the cache disposes its token registrations on the same thread. So a <see cref="TracedEntry"/>
/// poses as one. The public way to get there, a token for each entry, would alone double the entry's memory.
/// </remarks>
internal sealed class DirectEntryAccess(MemoryCache cache, bool linksEntries) : IEntryAccess
{
    // The cache disposes registrations only if the entry has a list of tokens. Invariant: this one stays empty.
    private readonly List<IChangeToken> _noTokens = [];

    /// <summary>Whether the loaded version of <see cref="MemoryCache"/> behaves as this class expects.</summary>
    public static bool IsSupported { get; } = PassesTrial();

    public object? Storage => StorageOf(cache);

    /// <summary>Tells the ledger of an entry's cache that the entry has left.</summary>
    public static void ReportRemoval(ICacheEntry entry, TracedEntry traced) =>
        ((TracedMemoryCache)CacheOf(entry)).Ledger.Release(
            traced,
            isReplaced: ReasonOf(entry) == EvictionReason.Replaced
        );

    // A linked entry passes its options to its parent when the real cache commits it.
    public TracedEntry? FindRecord(object key) =>
        !linksEntries && Storage is { } storage && TryGetValue(storage, key, out object? entry)
            ? RegistrationsIn(EnsureSubscriptions(entry!)) as TracedEntry
            : null;

    public TracedEntry Watch(ICacheEntry entry)
    {
        var traced = new TracedEntry(entry);
        traced.Add(traced);
        SetRegistrations(entry, traced);
        return traced;
    }

    public IList<IChangeToken> TokensOf(ICacheEntry entry)
    {
        Interlocked.CompareExchange(ref TokensIn(EnsureSubscriptions(entry)), [], _noTokens);
        return entry.ExpirationTokens;
    }

    public (int Tokens, int Callbacks) CountSubscriptions(ICacheEntry entry)
    {
        object subscriptions = EnsureSubscriptions(entry);
        return (TokensIn(subscriptions)!.Count, CallbacksIn(subscriptions)?.Count ?? 0);
    }

    public long? LastUsedAt(ICacheEntry entry) => LastAccessOf(entry).Ticks;

    public void Remove(ICacheEntry entry, EvictionReason reason)
    {
        try
        {
            SetExpired(entry, reason);
        }
        finally
        {
            // A user's token may throw when it is unsubscribed, and the entry is no longer counted.
            EntryExpired(cache, entry);
        }
    }

    private static bool PassesTrial()
    {
        try
        {
            using var cache = new MemoryCache(new MemoryCacheOptions());
            var access = new DirectEntryAccess(cache, linksEntries: false);
            var registration = new TrialRegistration();
            ICacheEntry entry = cache.CreateEntry("key").SetValue("old");
            var traced = new TracedEntry(entry) { registration };
            access.SetRegistrations(entry, traced);
            entry.Dispose();
            new Overwrite(traced, entry, DateTime.UtcNow.Ticks, Expiration: null).Apply("new");
            bool isWritable = access.FindRecord("key") == traced && cache.Get("key") is "new";
            bool isReadable =
                CacheOf(entry) == cache && access.LastUsedAt(entry) > 0 && access.CountSubscriptions(entry) == (0, 0);

            access.Remove(entry, EvictionReason.Capacity);
            return isReadable
                && isWritable
                && registration.IsDisposed
                && cache.Count == 0
                && ReasonOf(entry) == EvictionReason.Capacity;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return false;
        }
    }

    private void SetRegistrations(ICacheEntry entry, List<IDisposable> registrations)
    {
        object subscriptions = EnsureSubscriptions(entry);

        // A linked entry can inherit tokens at any time, so it needs a list of its own.
        TokensIn(subscriptions) ??= linksEntries ? [] : _noTokens;
        RegistrationsIn(subscriptions) = registrations;
    }

    private sealed class TrialRegistration : IDisposable
    {
        public bool IsDisposed { get; private set; }

        public void Dispose() => IsDisposed = true;
    }
}
