using System.Collections;

namespace MemTrace;

/// <summary>
/// A copy of cached entries: their records, with the payload shared by reference. Its bytes have to be reported to a
/// <see cref="MemoryTrace"/> once, and released by disposing it once, at the end of use.
/// </summary>
/// <remarks>
/// Reporting, releasing and the byte counts are safe from any thread; the entries may be read by many threads until one releases the
/// copy. An instance is never reused, so a second <see cref="Dispose"/> does nothing, and any other use after the release throws.
/// </remarks>
public sealed class CachedEntries : IReadOnlyList<LogEntry>, IDisposable
{
    private readonly int _count;

    // Null once the copy is released, because the array then belongs to the cache's pool.
    private volatile LogEntry[]? _records;

    internal CachedEntries(CopyLedger ledger, CopyAccount account, LogEntry[] records, int count)
    {
        Ledger = ledger;
        Account = account;
        _records = records;
        _count = count;
    }

    /// <summary>The index of the first entry.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    public long FirstIndex => Span[0].Index;

    /// <summary>The index after that of the last entry.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    public long EndIndex => Span[^1].Index + 1;

    /// <summary>How many entries it has; at least one.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    public int Count => Span.Length;

    /// <summary>The entries. They may be read until the copy is released.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    [LendsMemory]
    public ReadOnlySpan<LogEntry> Span => new(_records ?? throw Released(), 0, _count);

    /// <summary>The entry at a place in the copy, counted from zero.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such place.</exception>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    [LendsMemory]
    public LogEntry this[int index]
    {
        get
        {
            var entries = Span;
            if ((uint)index >= (uint)entries.Length)
                throw new ArgumentOutOfRangeException(nameof(index), index, $"The copy has {entries.Length} entries.");
            return entries[index];
        }
    }

    /// <summary>
    /// The payload of its entries that the cache holds no longer, in bytes, each buffer once and as a whole. It grows as entries
    /// leave the cache. Counted for this copy alone: what other copies hold too is not set off.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    [MemoryBytes(MemoryPortion.Dangling)]
    public long DanglingBytes => Ledger.SizesOf(this).Dangling;

    /// <summary>Everything else the copy holds, in bytes: its records and itself, and the payload that the cache holds too.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    [MemoryBytes(MemoryPortion.NonDangling)]
    public long NonDanglingBytes => Ledger.SizesOf(this).NonDangling;

    /// <summary>All bytes that the copy holds: the sum of the two portions at one moment.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    [MemoryBytes]
    public long TotalBytes
    {
        get
        {
            var (dangling, nonDangling) = Ledger.SizesOf(this);
            return dangling + nonDangling;
        }
    }

    /// <summary>Whether its bytes count in a trace: it was reported, and is not released.</summary>
    public bool IsReported => Ledger.IsReported(this);

    internal CopyLedger Ledger { get; }

    /// <summary>Null once the copy is released. Used inside the ledger's gate only.</summary>
    internal CopyAccount? Account { get; private set; }

    /// <summary>What the copy object and its records cost, in bytes.</summary>
    internal long ObjectBytes => ObjectSizes.CachedEntries + HeapSize.OfArray(_records);

    /// <summary>
    /// Releases the copy: its bytes leave the trace, and its entries must not be used any longer. A copy that was never reported is
    /// just given up. A second call does nothing, and is counted in the metric <c>memtrace.copies.disposed_twice</c>.
    /// </summary>
    [ReleasesMemory]
    public void Dispose()
    {
        if (Ledger.TryRelease(this)) return;
        Ledger.Node.CountSecondDispose();
        RunScope.CountsAt(Ledger.Node)?.NoteInvalidRelease(CountChange.Of(Ledger.Node, "has a copy that was disposed twice."));
    }

    /// <summary>Enumerates the entries. Prefer <see cref="Span"/> where it can be used: it costs nothing.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released, now or during the enumeration.</exception>
    [LendsMemory]
    public IEnumerator<LogEntry> GetEnumerator() => _records is null ? throw Released() : Enumerate();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Marks the copy as released, and returns its array, cleared so that it keeps no payload alive.</summary>
    internal LogEntry[] TakeRecords()
    {
        var records = _records!;
        (_records, Account) = (null, null);
        records.AsSpan(0, _count).Clear();
        return records;
    }

    private static ObjectDisposedException Released() => new(nameof(CachedEntries), "The copy is released; its entries may be gone.");

    private IEnumerator<LogEntry> Enumerate()
    {
        for (var at = 0; at < Count; at++) yield return this[at];
    }
}
