namespace MemTrace;

/// <summary>What one check has left under all limits. Immutable.</summary>
internal sealed class PressureReading
{
    /// <param name="limits">The limits. The first is that of the source.</param>
    /// <param name="usages">The usage of each.</param>
    /// <param name="marks">The marks.</param>
    public PressureReading(Limit[] limits, Usage[] usages, Marks marks)
    {
        MemoryMeasure[] measures =
        [
            .. limits.Zip(usages, (limit, usage) => new MemoryMeasure(limit.Kind, usage.KeptBytes, usage.LimitBytes)),
        ];
        (Source, Level) = (measures[0], usages.Max(marks.LevelOf));
        Measures =
        [
            .. measures
                .Zip(usages.Select(marks.LevelOf), (measure, level) => (Measure: measure, Level: level))
                .OrderByDescending(one => (one.Level, one.Measure.Fullness))
                .Select(one => one.Measure),
        ];
    }

    public MemoryMeasure Source { get; }

    public MemoryPressureLevel Level { get; }

    /// <summary>The one that decides the level comes first.</summary>
    public IReadOnlyList<MemoryMeasure> Measures { get; }
}
