using System.Numerics;
using System.Runtime.CompilerServices;

namespace MemTrace.Benchmarks;

/// <summary>
/// The baseline: a circular queue under a lock, and a counter that each call updates once. It counts shared payload twice.
/// </summary>
/// <param name="capacity">How many entries it holds at most.</param>
internal sealed class QueueLog(int capacity) : ILog
{
    private const int ArrayHeader = 24;

    private readonly Lock _lock = new();
    private readonly LogEntry[] _entries = new LogEntry[BitOperations.RoundUpToPowerOf2((uint)capacity)];
    private long _first = 1;
    private long _end = 1;
    private long _bytes;

    private ref LogEntry this[long index] => ref _entries[index & (_entries.Length - 1)];

    public void Append(ReadOnlySpan<LogEntry> entries)
    {
        lock (_lock)
        {
            foreach (ref readonly LogEntry entry in entries)
            {
                if (entry.Index != _end)
                    throw new ArgumentException("Entries must be consecutive.", nameof(entries));
                this[_end++] = entry;
            }
        }

        Interlocked.Add(ref _bytes, BytesOf(entries));
    }

    public void Apply(long first, long end)
    {
        var copy = new LogEntry[end - first];
        lock (_lock)
        {
            for (int at = 0; at < copy.Length; at++)
                copy[at] = this[first + at];
        }

        long bytes = BytesOf(copy);
        Interlocked.Add(ref _bytes, bytes);
        Interlocked.Add(ref _bytes, -bytes);
    }

    public void CompactTo(long index)
    {
        long bytes = 0;
        lock (_lock)
        {
            for (; _first < index; _first++)
            {
                bytes += BytesOf(this[_first]);
                this[_first] = default;
            }
        }

        Interlocked.Add(ref _bytes, -bytes);
    }

    private static long BytesOf(ReadOnlySpan<LogEntry> entries)
    {
        long bytes = 0;
        foreach (ref readonly LogEntry entry in entries)
            bytes += BytesOf(entry);
        return bytes;
    }

    private static long BytesOf(in LogEntry entry) =>
        Unsafe.SizeOf<LogEntry>() + ArrayHeader + entry.Data.Length + entry.Context.Length;
}
