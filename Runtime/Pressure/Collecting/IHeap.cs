namespace MemTrace;

/// <summary>The garbage collector, or a simulation of it. Thread-safe.</summary>
internal interface IHeap
{
    /// <summary>All that the process has allocated. Reading it is cheap, and allocates nothing.</summary>
    long AllocatedBytes { get; }

    /// <summary>The part of it that the calling thread has allocated.</summary>
    long AllocatedByThread { get; }

    /// <summary>How many collections of any kind have begun. They are numbered from one.</summary>
    long Collections { get; }

    /// <summary>The number of the last full collection that has ended, or zero.</summary>
    long LastFullCollection { get; }

    /// <summary>A collection would end such a region, and the program's call that ends it would then throw.</summary>
    bool IsInNoGCRegion { get; }

    /// <summary>Whether the program has asked the collector to avoid blocking collections.</summary>
    bool PrefersLowLatency { get; }

    /// <summary>The room that the collector and a first reading of the holders need, however low the limit is.</summary>
    long WorkingBytes { get; }

    /// <summary>What the running readings of holders have allocated for their tables.</summary>
    long ReadingBytes { get; }

    /// <summary>About how much the readings have kept to describe types.</summary>
    long DescriptionBytes { get; }

    HeapFigures Read();

    /// <summary>Runs a collection, and waits for its end. Only <see cref="Collector"/> calls it.</summary>
    void Collect(CollectionKind kind);
}
