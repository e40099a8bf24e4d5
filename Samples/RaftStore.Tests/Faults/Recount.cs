using MemTrace;
using MemTrace.Tests.Support;

namespace RaftStore.Tests;

/// <summary>A node's trace, beside the size of the objects that its cache and reported copies really reach.</summary>
internal sealed record Recount(
    long TraceBytes,
    long HeapBytes,
    long ReservedBytes,
    long DanglingBytes,
    int Copies,
    int UnreportedCopies
)
{
    public static Recount Take(MemoryTrace root, EntryCache cache)
    {
        var walk = new HeapWalk();
        long heapBytes = walk.Add(cache) + walk.Payload.Sum(HeapWalk.SizeOf);
        MemoryTraceStatistics statistics = root.GetStatistics();
        return new Recount(
            root.TotalBytes,
            heapBytes,
            statistics.ReservedBytes,
            statistics.Parts.Dangling,
            cache.UnreleasedCopies,
            cache.UnreportedCopies
        );
    }
}
