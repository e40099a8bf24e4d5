using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>An entry that is being set. Its value reaches the real entry at the end, once it has been measured.</summary>
internal sealed class PendingEntry(ICacheEntry entry, TracedEntry traced, EntryWriter writer) : ICacheEntry
{
    private bool _hasValue;
    private bool _isDisposed;

    public object Key => entry.Key;

    public object? Value
    {
        get;
        set => (field, _hasValue) = (value, true);
    }

    public DateTimeOffset? AbsoluteExpiration
    {
        get => entry.AbsoluteExpiration;
        set => entry.AbsoluteExpiration = value;
    }

    public TimeSpan? AbsoluteExpirationRelativeToNow
    {
        get => entry.AbsoluteExpirationRelativeToNow;
        set => entry.AbsoluteExpirationRelativeToNow = value;
    }

    public TimeSpan? SlidingExpiration
    {
        get => entry.SlidingExpiration;
        set => entry.SlidingExpiration = value;
    }

    public CacheItemPriority Priority
    {
        get => entry.Priority;
        set => entry.Priority = value;
    }

    public long? Size
    {
        get => entry.Size;
        set => entry.Size = value;
    }

    public IList<IChangeToken> ExpirationTokens => _isDisposed ? writer.Access.TokensOf(entry) : entry.ExpirationTokens;

    public IList<PostEvictionCallbackRegistration> PostEvictionCallbacks => entry.PostEvictionCallbacks;

    public void Dispose()
    {
        if (_isDisposed)
            return;

        // An entry without a value is not cached, but its scope for linked entries must end.
        _isDisposed = true;
        using (entry)
        {
            if (_hasValue)
                writer.Commit(entry, traced, Value);
        }
    }
}
