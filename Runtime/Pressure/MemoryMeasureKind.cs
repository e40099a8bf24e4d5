namespace MemTrace;

/// <summary>What a <see cref="MemoryMeasure"/> measures.</summary>
public enum MemoryMeasureKind
{
    /// <summary>A trace, against its limit or a budget.</summary>
    Trace,

    /// <summary>The managed heap, as the last garbage collection has left it.</summary>
    Heap,

    /// <summary>The working set.</summary>
    Process,

    /// <summary>The Linux control group.</summary>
    Container,

    /// <summary>An <see cref="IMemoryUsageSource"/> of your own.</summary>
    Custom,
}
