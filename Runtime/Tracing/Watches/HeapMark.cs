namespace MemTrace;

/// <summary>The figures of an <see cref="IHeap"/> when a reading began.</summary>
internal readonly record struct HeapMark(
    long AllocatedBytes,
    long AllocatedByThread,
    long LastFullCollection,
    HeapFigures Heap
);
