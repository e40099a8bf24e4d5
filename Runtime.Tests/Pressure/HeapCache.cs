using MemTrace.Tests.Support;

namespace MemTrace.Tests.Pressure;

/// <summary>A cache whose bytes are on a simulated heap, and counted in a trace.</summary>
internal sealed class HeapCache(MemoryTrace trace, SimulatedHeap heap) : IEvictable
{
    public MemoryTrace Trace => trace;

    public long EvictableBytes => trace.OwnBytes;

    public void Add(long bytes)
    {
        heap.Keep(bytes);
        trace.Add(bytes);
    }

    public long Evict(long bytes)
    {
        heap.Drop(bytes);
        trace.Subtract(bytes);
        return bytes;
    }
}
