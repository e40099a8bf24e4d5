using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>The ledger's record of one entry of the real cache. Once committed, it is changed only under the ledger's lock.</summary>
/// <remarks>
/// Every entry pays for each field here: see <see cref="EntrySizer.OverheadBytes"/>. To save an object, the record is also
/// the list of registrations that <see cref="DirectEntryAccess"/> gives to the real entry.
/// </remarks>
internal sealed class TracedEntry(ICacheEntry entry) : List<IDisposable>(capacity: 1), IDisposable
{
    private const byte MaxGeneration = 0x7F;
    private const byte SealedBit = 0x80;

    private volatile ICacheEntry? _entry = entry;
    private byte _priority = (byte)entry.Priority;
    private byte _generation;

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

    public bool IsCharged => _bytesAndSource != 0;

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

    /// <summary>How often an <see cref="Overwrite"/> has reused it.</summary>
    public int Generation => _generation & MaxGeneration;

    public bool IsReusable => IsCharged && _generation < MaxGeneration;

    /// <summary>Ends its reuse, because something depends on its present value.</summary>
    public void Seal() => _generation |= SealedBit;

    public void NoteReopened()
    {
        Cost = default;
        _generation++;
    }

    public void NoteReleased() => (_entry, Cost) = (null, default);

    void IDisposable.Dispose()
    {
        if (Entry is { } removed)
            DirectEntryAccess.ReportRemoval(removed, this);
    }
}
