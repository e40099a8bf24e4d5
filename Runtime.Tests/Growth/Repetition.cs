namespace MemTrace.Tests.Growth;

internal static class Repetition
{
    /// <summary>Measures 128 runs as the public methods do, but it reads only the roots, and neither pauses nor collects.</summary>
    public static MemoryGrowth Repeat(this MemoryTrace trace, Action work, params object[] roots) =>
        trace.RepeatWithPauses(work, _ => { }, roots);

    /// <summary>The same without a number of runs.</summary>
    public static MemoryGrowth RepeatWhileGrowing(this MemoryTrace trace, Action work, params object[] roots) =>
        trace.RepeatWithPauses(work, _ => { }, roots, runs: null);

    /// <summary>The same, with an action in place of each pause.</summary>
    public static MemoryGrowth RepeatWithPauses(
        this MemoryTrace trace,
        Action work,
        Action<TimeSpan> pause,
        object[] roots,
        int? runs = 128,
        ManualTime? time = null,
        double coreShare = 1
    ) =>
        new GrowthMeasurement(trace, runs, roots, work: null)
        {
            Time = time ?? new ManualTime(),
            Budget = new(() => coreShare),
        }.Run(work, pause);

    /// <summary>Null if the assertion passes.</summary>
    public static string? Failure(this MemoryGrowth growth) =>
        Record.Exception(growth.ThrowIfGrowing) is { } failure
            ? Assert.IsType<MemoryMismatchException>(failure).Message
            : null;
}

/// <summary>A clock that only the test moves.</summary>
internal sealed class ManualTime : TimeProvider
{
    public TimeSpan Now { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Now.Ticks;
}
