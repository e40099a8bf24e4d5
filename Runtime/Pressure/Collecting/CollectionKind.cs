namespace MemTrace;

/// <summary>The garbage collections that can make room.</summary>
internal enum CollectionKind
{
    Generation0,

    Generation1,

    /// <summary>A full collection beside which the other threads go on, unless concurrent collection is off.</summary>
    Background,

    /// <summary>A full collection that stops all threads, and can compact the heap.</summary>
    Blocking,

    /// <summary>A blocking collection that compacts, and returns free memory to the operating system.</summary>
    Decommitting,

    /// <summary>A background collection, and then a reading of the limit's tree.</summary>
    WithReading,
}
