using System.Buffers;

namespace MemTrace.Tests.Eviction;

/// <summary>An entry cache whose entries are one unit each, and its own count of what could be evicted.</summary>
internal sealed class SimulatedLog(MemoryTrace node)
{
    /// <summary>Half a unit holds all tables and records, so whole units decide what fits.</summary>
    public const int Unit = 1 << 20;

    private static readonly byte[] s_unit = new byte[Unit];

    private readonly List<(CachedEntries Copy, MemoryTrace Node)> _reported = [];

    public EntryCache Cache { get; } = new(node);

    public void Append() => Cache.Append([new LogEntry(Cache.LastIndex + 1, 1, 0, new UnitBuffer().Memory)]);

    public void ReportOldestEntry(MemoryTrace target)
    {
        if (!Cache.TryCopyRange(Cache.FirstIndex, Cache.FirstIndex + 1, out CachedEntries? copy))
            return;

        target.Report(copy);
        _reported.Add((copy, target));
    }

    public void ReleaseOldestCopy()
    {
        if (_reported is not [var oldest, ..])
            return;

        _reported.RemoveAt(0);
        oldest.Copy.Dispose();
    }

    public long EvictableUnder(MemoryTrace limit)
    {
        long bytes = 0;
        for (long index = Cache.FirstIndex; index <= Cache.PersistedIndex && limit.Contains(node); index++)
        {
            MemoryTrace? payer = _reported.Find(one => one.Copy[0].Index == index).Node;
            bytes += payer is not null && limit.Contains(payer) ? 0 : Unit;
        }

        return bytes;
    }

    /// <summary>A buffer of its own for the cache, which costs the test no memory.</summary>
    private sealed class UnitBuffer : MemoryManager<byte>
    {
        public override Span<byte> GetSpan() => s_unit;

        public override MemoryHandle Pin(int elementIndex = 0) => throw new NotSupportedException();

        public override void Unpin() { }

        protected override void Dispose(bool disposing) { }
    }
}
