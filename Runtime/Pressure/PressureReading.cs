namespace MemTrace;

/// <summary>What one check has left under all limits. Immutable.</summary>
internal sealed class PressureReading
{
    /// <param name="limits">The limits. The first is that of the source.</param>
    /// <param name="usages">The usage of each.</param>
    public PressureReading(Limit[] limits, Usage[] usages)
    {
        (MemoryMeasure Measure, MemoryPressureLevel Level)[] all =
        [
            .. limits.Zip(usages, (limit, usage) =>
                (new MemoryMeasure(limit.Kind, usage.KeptBytes, usage.LimitBytes), limit.Marks.LevelOf(usage))
            ),
        ];
        (Source, Level) = (all[0].Measure, all.Max(one => one.Level));
        Measures = [.. all.OrderByDescending(one => (one.Level, one.Measure.Fullness)).Select(one => one.Measure)];
    }

    public MemoryMeasure Source { get; }

    public MemoryPressureLevel Level { get; }

    /// <summary>The one that decides the level comes first.</summary>
    public IReadOnlyList<MemoryMeasure> Measures { get; }
}
