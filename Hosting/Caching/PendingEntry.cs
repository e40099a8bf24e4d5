using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>An entry that is being set. Its value reaches the real entry at the end, once it has been measured.</summary>
internal sealed class PendingEntry(ICacheEntry entry, EntryWriter writer) : ICacheEntry
{
    private ICacheEntry _entry = entry;
    private TracedEntry? _traced;
    private int _generation;
    private bool _hasValue;
    private bool _isDisposed;

    public object Key => _entry.Key;

    public object? Value
    {
        get;
        set => (field, _hasValue) = (value, true);
    }

    public DateTimeOffset? AbsoluteExpiration
    {
        get => _entry.AbsoluteExpiration;
        set => EntryToChange().AbsoluteExpiration = value;
    }

    public TimeSpan? AbsoluteExpirationRelativeToNow
    {
        get => _entry.AbsoluteExpirationRelativeToNow;
        set => EntryToChange().AbsoluteExpirationRelativeToNow = value;
    }

    public TimeSpan? SlidingExpiration
    {
        get => _entry.SlidingExpiration;
        set => EntryToChange().SlidingExpiration = value;
    }

    public CacheItemPriority Priority
    {
        get => _entry.Priority;
        set => EntryToChange().Priority = value;
    }

    public long? Size
    {
        get => _entry.Size;
        set => EntryToChange().Size = value;
    }

    public IList<IChangeToken> ExpirationTokens =>
        _isDisposed ? writer.Access.TokensOf(EntryToSubscribe()) : EntryToSubscribe().ExpirationTokens;

    public IList<PostEvictionCallbackRegistration> PostEvictionCallbacks => EntryToSubscribe().PostEvictionCallbacks;

    /// <summary>Whether the user has got the list of tokens or callbacks, and so may add to it at any time.</summary>
    public bool HasSubscriptions { get; private set; }

    /// <summary>Names the entry that gets the value. A lazy value can change options after the disposal.</summary>
    public void Bind(ICacheEntry target, TracedEntry traced) =>
        (_entry, _generation, _traced) = (target, traced.Generation, traced);

    public void Dispose()
    {
        if (_isDisposed)
            return;

        // An entry without a value is not cached, but its scope for linked entries must end.
        _isDisposed = true;
        using ICacheEntry created = _entry;
        if (_hasValue)
            writer.Commit(this, created);
    }

    private ICacheEntry EntryToChange() =>
        _traced is null ? _entry : writer.EntryForLateChange(_entry, _traced, _generation);

    private ICacheEntry EntryToSubscribe()
    {
        HasSubscriptions = true;
        return EntryToChange();
    }
}
