namespace MemTrace;

/// <summary>One usage that a <see cref="MemoryPressure"/> keeps under a limit. Immutable.</summary>
public readonly struct MemoryMeasure
{
    internal MemoryMeasure(MemoryMeasureKind kind, long usedBytes, long limitBytes) =>
        (Kind, UsedBytes, LimitBytes) = (kind, usedBytes, limitBytes);

    /// <summary>What is measured.</summary>
    public MemoryMeasureKind Kind { get; }

    /// <summary>The bytes in use. Evicted bytes that are not yet collected are left out.</summary>
    public long UsedBytes { get; }

    /// <summary>The lowest limit that applies, in bytes, or <see cref="long.MaxValue"/> if there is none.</summary>
    public long LimitBytes { get; }

    /// <summary>The used share of the limit. A measure without a limit is below all others.</summary>
    internal double Fullness =>
        LimitBytes switch
        {
            long.MaxValue => -1,
            <= 0 => double.PositiveInfinity,
            _ => (double)UsedBytes / LimitBytes,
        };
}
