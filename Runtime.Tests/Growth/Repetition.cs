namespace MemTrace.Tests.Growth;

internal static class Repetition
{
    /// <summary>Measures as the public methods do, without their pauses and their collection.</summary>
    public static MemoryGrowth Repeat(this MemoryTrace trace, Action work, params object[] roots) =>
        trace.RepeatWithPauses(work, _ => { }, roots);

    /// <summary>The same, with an action in place of each pause.</summary>
    public static MemoryGrowth RepeatWithPauses(
        this MemoryTrace trace,
        Action work,
        Action<TimeSpan> pause,
        object[] roots
    ) => new GrowthMeasurement(trace, GrowthMeasurement.DefaultRuns, roots) { Collect = () => { } }.Run(work, pause);

    /// <summary>Null if the assertion passes.</summary>
    public static string? Failure(this MemoryGrowth growth) =>
        Record.Exception(growth.ThrowIfGrowing) is { } failure
            ? Assert.IsType<MemoryMismatchException>(failure).Message
            : null;
}
