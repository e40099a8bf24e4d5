using System.Buffers;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>
/// A raft log entry: a small record that refers to its payload. Copying the record does not copy the payload.
/// </summary>
/// <remarks>
/// An entry keeps the whole buffer alive that its data slices, so that buffer is what a cache charges for it. Empty data and an
/// empty context refer to no buffer at all.
/// </remarks>
[DebuggerDisplay("{Index}@{Term} ({PayloadLength} bytes)")]
public readonly struct LogEntry
{
    // The payload is kept in its parts rather than as ReadOnlyMemory: accounting needs the buffer behind it, and asking a
    // ReadOnlyMemory for that costs more than the rest of the accounting together.
    private readonly int _dataStart;
    private readonly int _contextStart;
    private readonly int _dataLength;
    private readonly int _contextLength;

    /// <summary>Makes an entry.</summary>
    /// <param name="index">The entry's place in the log.</param>
    /// <param name="term">The term in which it was proposed.</param>
    /// <param name="type">What kind of entry it is; the cache does not interpret it.</param>
    /// <param name="data">
    /// The payload. It is taken by reference: its bytes must not change while a cache or a copy holds the entry, unless that cache copies
    /// payload (<see cref="PayloadPolicy.Copy"/>).
    /// </param>
    /// <param name="context">A second, usually empty, piece of payload.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> or <paramref name="term"/> is negative, or there is no index after <paramref name="index"/>.</exception>
    public LogEntry(long index, long term, int type, ReadOnlyMemory<byte> data, ReadOnlyMemory<byte> context = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfEqual(index, long.MaxValue);
        ArgumentOutOfRangeException.ThrowIfNegative(term);
        Index = index;
        Term = term;
        Type = type;
        (DataBuffer, _dataStart, _dataLength) = Split(data);
        (ContextBuffer, _contextStart, _contextLength) = Split(context);
        HasManager = DataBuffer is not (null or byte[]) || ContextBuffer is not (null or byte[]);
        IsWhole = IsAllOf(DataBuffer, _dataLength) && IsAllOf(ContextBuffer, _contextLength) && (ContextBuffer is null || ContextBuffer != DataBuffer);
    }

    // The entry with its payload, data and context, in one buffer that has room for it.
    private LogEntry(in LogEntry entry, byte[] buffer)
    {
        (Index, Term, Type) = (entry.Index, entry.Term, entry.Type);
        (_dataLength, _contextLength) = (entry._dataLength, entry._contextLength);
        _contextStart = _dataLength;
        // Data that is empty names the buffer nevertheless: the cache finds a pooled buffer by it.
        DataBuffer = buffer;
        entry.Data.Span.CopyTo(buffer);
        if (_contextLength == 0) return;
        ContextBuffer = buffer;
        entry.Context.Span.CopyTo(buffer.AsSpan(_contextStart));
    }

    /// <summary>The entry's place in the log.</summary>
    public long Index { get; }

    /// <summary>The term in which the entry was proposed.</summary>
    public long Term { get; }

    /// <summary>What kind of entry it is; the cache does not interpret it.</summary>
    public int Type { get; }

    /// <summary>The payload.</summary>
    [LendsMemory]
    public ReadOnlyMemory<byte> Data => Join(DataBuffer, _dataStart, _dataLength);

    /// <summary>A second, usually empty, piece of payload.</summary>
    [LendsMemory]
    public ReadOnlyMemory<byte> Context => Join(ContextBuffer, _contextStart, _contextLength);

    /// <summary>Whether it is what an array has where no entry was put.</summary>
    internal bool IsDefault => Index == 0 && Term == 0 && Type == 0 && PayloadLength == 0;

    /// <summary>How many bytes of data and context the entry carries; what it keeps alive may be more.</summary>
    internal long PayloadLength => (long)_dataLength + _contextLength;

    /// <summary>The array or memory manager that the data slices; null if there is none.</summary>
    internal object? DataBuffer { get; }

    /// <summary>The array or memory manager that the context slices; null if there is none.</summary>
    internal object? ContextBuffer { get; }

    /// <summary>Whether the data or the context belongs to a memory manager, so that reading it may throw.</summary>
    internal bool HasManager { get; }

    /// <summary>Whether the data and the context are each empty or all of an array, and not of the same one.</summary>
    internal bool IsWhole { get; }

    internal int DataLength => _dataLength;

    /// <summary>What the arrays cost if <see cref="IsWhole"/>, in bytes.</summary>
    internal long WholeBytes => (_dataLength == 0 ? 0 : HeapSize.OfBytes(_dataLength)) + (_contextLength == 0 ? 0 : HeapSize.OfBytes(_contextLength));

    internal bool HasSameBuffers(in LogEntry other) => DataBuffer == other.DataBuffer && ContextBuffer == other.ContextBuffer;

    /// <summary>The same entry with its payload copied into the buffer, which is at least <see cref="PayloadLength"/> long.</summary>
    internal LogEntry CopiedTo(byte[] buffer) => new(this, buffer);

    /// <summary>Whether the two records stand for the same entry: same place, same content.</summary>
    internal bool IsSameEntry(in LogEntry other) =>
        Index == other.Index && Term == other.Term && Type == other.Type &&
        Data.Span.SequenceEqual(other.Data.Span) && Context.Span.SequenceEqual(other.Context.Span);

    private static bool IsAllOf(object? buffer, int length) => buffer is null || (buffer is byte[] array && array.Length == length);

    private static (object? Buffer, int Start, int Length) Split(ReadOnlyMemory<byte> memory)
    {
        if (memory.IsEmpty) return default;
        if (MemoryMarshal.TryGetArray(memory, out var segment)) return (segment.Array, segment.Offset, segment.Count);
        if (MemoryMarshal.TryGetMemoryManager<byte, System.Buffers.MemoryManager<byte>>(memory, out var manager, out var start, out var length))
            return (manager, start, length);
        throw new ArgumentException("The memory is backed by neither an array nor a memory manager.", nameof(memory));
    }

    private static ReadOnlyMemory<byte> Join(object? buffer, int start, int length) => buffer switch
    {
        null => default,
        byte[] array => new ReadOnlyMemory<byte>(array, start, length),
        _ => Managed<byte>.CreateMemory((MemoryManager<byte>)buffer, start, length),
    };

    private static class Managed<T>
    {
        // The start counts from the manager's span. Its Memory property may begin elsewhere, so slicing that would be wrong.
        [UnsafeAccessor(UnsafeAccessorKind.Method)]
        public static extern Memory<T> CreateMemory(MemoryManager<T> manager, int start, int length);
    }
}
