using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>The ledger's record of one entry of the real cache. It is changed only under the ledger's lock.</summary>
/// <remarks>
/// Every entry pays for each field here: see <see cref="EntrySizer.OverheadBytes"/>. To save an object, the record is also
/// the list of registrations that <see cref="DirectEntryAccess"/> gives to the real entry.
/// </remarks>
internal sealed class TracedEntry(ICacheEntry entry) : List<IDisposable>(capacity: 1), IDisposable
{
    private volatile ICacheEntry? _entry = entry;
    private byte _priority;

    // The parts of the cost. As one struct, they would be padded.
    private long _bytes;
    private SharedObject[]? _shared;
    private SizeSource _source;

    /// <summary>Null once it is released, so that a stale reference to this record keeps no value alive.</summary>
    public ICacheEntry? Entry => _entry;

    /// <summary>What it is charged for. The default until then, and after its release.</summary>
    public EntryCost Cost
    {
        get => new(_bytes, _shared, _source);
        set => (_bytes, _shared, _source) = value;
    }

    public bool IsCharged => _bytes != 0;

    public CacheItemPriority Priority
    {
        get => (CacheItemPriority)_priority;
        set => _priority = (byte)value;
    }

    public bool IsPinned => Priority == CacheItemPriority.NeverRemove;

    /// <summary>A hash of the last use that its queue knows of.</summary>
    public ushort UseStamp { get; set; }

    /// <summary>Its row in the <see cref="EntryTable"/>, while it is charged.</summary>
    public int Row { get; set; }

    public void NoteReleased() => (_entry, Cost) = (null, default);

    void IDisposable.Dispose()
    {
        if (Entry is { } removed)
            DirectEntryAccess.ReportRemoval(removed, this);
    }
}
