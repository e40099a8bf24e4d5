using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>
/// How many buffers some entries have, and their bytes, without a lookup. Neighbors that slice one buffer count it once.
/// A buffer that comes back later counts again, so the number is an upper bound.
/// </summary>
internal readonly record struct PayloadSurvey(int Buffers, long Bytes)
{
    /// <param name="entries">The entries.</param>
    /// <param name="skipsWhole">Whether to leave out the entries that <see cref="OwnedArrays"/> takes.</param>
    public static PayloadSurvey Of(ReadOnlySpan<LogEntry> entries, bool skipsWhole = false)
    {
        (int buffers, long bytes) = (0, 0);
        (object? lastData, object? lastContext) = (null, null);
        foreach (ref readonly LogEntry entry in entries)
        {
            if (entry.IsWhole && skipsWhole)
                continue;

            if (entry.DataBuffer is { } data)
            {
                buffers += data == lastData ? 0 : 1;
                bytes += BytesOf(entry, data, lastData, entry.DataLength);
                lastData = data;
            }

            if (PayloadLedger.SecondBuffer(entry) is { } context)
            {
                buffers += context == lastContext ? 0 : 1;
                bytes += BytesOf(entry, context, lastContext, entry.PayloadLength - entry.DataLength);
                lastContext = context;
            }
        }

        return new PayloadSurvey(buffers, bytes);
    }

    // A whole array is not read, because it may be far from the processor. A memory manager could throw if it were asked.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long BytesOf(in LogEntry entry, object buffer, object? previous, long length) =>
        entry.HasManager && buffer is not byte[] ? length
        : buffer == previous ? 0
        : HeapSize.OfBytes(entry.IsWhole ? (int)length : ((byte[])buffer).Length);
}
