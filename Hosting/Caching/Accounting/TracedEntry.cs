using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>The ledger's record of one entry of the real cache. Its charge and its place change only under the ledger's lock.</summary>
/// <remarks>Every entry pays for each field here: see <see cref="EntrySizer.OverheadBytes"/>.</remarks>
internal sealed class TracedEntry(ICacheEntry entry, TracedMemoryCache cache) : EntryToken(cache)
{
    public const long NoDeadline = long.MaxValue;

    private volatile ICacheEntry? _entry = entry;
    private byte _priority;

    // The parts of the cost, with the source in the two low bits. As one struct, they would be padded.
    private long _bytesAndSource;
    private SharedObject[]? _shared;

    /// <summary>Null once it is released, so that a stale reference to this record keeps no value alive.</summary>
    public ICacheEntry? Entry => _entry;

    /// <summary>What it is charged for. The default until then, and after its release.</summary>
    public EntryCost Cost
    {
        get => new(_bytesAndSource >> 2, _shared, (SizeSource)(_bytesAndSource & 3));
        set => (_bytesAndSource, _shared) = (value.Bytes << 2 | (long)value.Source, value.Shared);
    }

    public override bool IsCharged => _bytesAndSource != 0;

    public CacheItemPriority Priority
    {
        get => (CacheItemPriority)_priority;
        set => _priority = (byte)value;
    }

    public bool IsPinned => Priority == CacheItemPriority.NeverRemove;

    /// <summary>Whether the entry has a list of callbacks. To ask the entry would create one, and a task for its removal.</summary>
    public bool HasCallbacks { get; set; }

    /// <summary>Whether it is in the queue of <see cref="ReadValues"/>.</summary>
    public bool AwaitsWalkAfterRead { get; set; }

    /// <summary>Its row in the <see cref="EntryTable"/>, while it is charged.</summary>
    public int Row { get; set; }

    /// <summary>When the charged entry has expired at the latest, unless it is read before. In UTC ticks.</summary>
    public long Deadline
    {
        get
        {
            (long absolute, long seenAt) = (_entry!.AbsoluteExpiration?.UtcTicks ?? NoDeadline, LastSeenAt);
            return _entry.SlidingExpiration is { } sliding
                ? seenAt + Math.Min(absolute - seenAt, sliding.Ticks)
                : absolute;
        }
    }

    protected override bool IsReleased => _entry is null;

    public void NoteReleased() => (_entry, Cost) = (null, default);

    // Only a value with references can grow, and a declared size is the user's to keep true.
    protected override void OnRead()
    {
        if (!AwaitsWalkAfterRead && Cost.Source is SizeSource.Estimated or SizeSource.Incomplete)
            Cache.ReadValues.Add(this);
    }

    protected override void OnLeft(bool isReplaced) => Cache.Ledger.Release(this, keepsRoom: isReplaced);
}
