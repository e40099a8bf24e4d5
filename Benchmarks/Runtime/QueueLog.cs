using System.Runtime.CompilerServices;

namespace MemTrace.Benchmarks;

/// <summary>A list under a lock, with a counter that is updated for each entry. It counts shared payload twice.</summary>
/// <param name="removesLazily">
/// Clears compacted entries, and shifts the list only when half of it is cleared. Otherwise each compaction shifts it.
/// </param>
internal sealed class PlainLog(bool removesLazily) : ILog
{
    private const int ArrayHeader = 24;

    private readonly Lock _lock = new();
    private readonly List<LogEntry> _entries = [];
    private long _listStart = 1;
    private int _cleared;
    private long _bytes;

    public void Append(ReadOnlySpan<LogEntry> entries)
    {
        lock (_lock)
        {
            foreach (ref readonly LogEntry entry in entries)
            {
                if (entry.Index != _listStart + _entries.Count)
                    throw new ArgumentException("Entries must be consecutive.", nameof(entries));
                _entries.Add(entry);
                Interlocked.Add(ref _bytes, BytesOf(entry));
            }
        }
    }

    public void Apply(long first, long end)
    {
        var copy = new LogEntry[end - first];
        lock (_lock)
            _entries.CopyTo((int)(first - _listStart), copy, 0, copy.Length);

        foreach (ref readonly LogEntry entry in copy.AsSpan())
            Interlocked.Add(ref _bytes, BytesOf(entry));
        foreach (ref readonly LogEntry entry in copy.AsSpan())
            Interlocked.Add(ref _bytes, -BytesOf(entry));
    }

    public void CompactTo(long index)
    {
        lock (_lock)
        {
            for (; _listStart + _cleared < index; _cleared++)
            {
                Interlocked.Add(ref _bytes, -BytesOf(_entries[_cleared]));
                if (removesLazily)
                    _entries[_cleared] = default;
            }

            if (removesLazily && _cleared < _entries.Count / 2)
                return;

            _entries.RemoveRange(0, _cleared);
            _listStart += _cleared;
            _cleared = 0;
        }
    }

    private static long BytesOf(in LogEntry entry) =>
        Unsafe.SizeOf<LogEntry>() + ArrayHeader + entry.Data.Length + entry.Context.Length;
}
