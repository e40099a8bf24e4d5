using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>The user's view of an entry. Its disposal commits the entry, and later changes reach the ledger too.</summary>
internal sealed class PendingEntry : ICacheEntry
{
    private readonly TracedMemoryCache _cache;
    private readonly ICacheEntry _entry;
    private readonly ICacheEntry? _linkScope;
    private readonly TracedEntry _traced;
    private bool _hasValue;
    private bool _isDisposed;

    public PendingEntry(TracedMemoryCache cache, ICacheEntry entry, ICacheEntry? linkScope)
    {
        (_cache, _entry, _linkScope, _traced) = (cache, entry, linkScope, new TracedEntry(entry, cache));

        // Most entries get no second token.
        IList<IChangeToken> tokens = entry.ExpirationTokens;
        (tokens as List<IChangeToken>)?.Capacity = 1;
        tokens.Add(_traced);
    }

    public object Key => _entry.Key;

    public object? Value
    {
        get;
        set
        {
            if (_isDisposed)
                _cache.Writer.ReplaceValue(_traced, value);
            (field, _hasValue) = (value, true);
        }
    }

    public DateTimeOffset? AbsoluteExpiration
    {
        get => _entry.AbsoluteExpiration;
        set
        {
            _entry.AbsoluteExpiration = value;
            ReorderIfCommitted();
        }
    }

    public TimeSpan? AbsoluteExpirationRelativeToNow
    {
        get => _entry.AbsoluteExpirationRelativeToNow;
        set => _entry.AbsoluteExpirationRelativeToNow = value;
    }

    public TimeSpan? SlidingExpiration
    {
        get => _entry.SlidingExpiration;
        set
        {
            _traced.LastSeenAt = _cache.Now;
            _entry.SlidingExpiration = value;
            ReorderIfCommitted();
        }
    }

    public CacheItemPriority Priority
    {
        get => _entry.Priority;
        set
        {
            _entry.Priority = value;
            ReorderIfCommitted();
        }
    }

    public long? Size
    {
        get => _entry.Size;
        set => _entry.Size = value;
    }

    public IList<IChangeToken> ExpirationTokens => new UserTokens(_entry.ExpirationTokens);

    public IList<PostEvictionCallbackRegistration> PostEvictionCallbacks
    {
        get
        {
            _traced.HasCallbacks = true;
            return _entry.PostEvictionCallbacks;
        }
    }

    public void Dispose()
    {
        if (_isDisposed)
            return;

        _isDisposed = true;
        try
        {
            if (_hasValue)
                _cache.Writer.Commit(_traced, _entry, Value);
            else
                _traced.NoteReleased();
        }
        finally
        {
            // An entry without a value is not cached, but its scope for linked entries must end.
            _entry.Dispose();
            LinkFilter.Close(_linkScope);
        }
    }

    private void ReorderIfCommitted()
    {
        if (_isDisposed)
            _cache.Ledger.Reorder(_traced);
    }
}
