namespace MemTrace.Tests.Sweeps;

internal static class Sweep
{
    /// <summary>For work that has released what it ever will when it ends, and that never waits in vain.</summary>
    public static SweepTimes Quick { get; } =
        SweepTimes.Default with
        {
            AfterFault = TimeSpan.FromMinutes(1),
            Settling = TimeSpan.Zero,
            LateCall = TimeSpan.Zero,
        };

    public static Task<FaultSweep> RunAsync(Func<FaultRun, Task> work, SweepTimes? times = null, string? only = null) =>
        new SweepRunner(work, times ?? Quick, TestContext.Current.CancellationToken).RunAsync(only);

    /// <summary>Null if the sweep passes.</summary>
    public static async Task<string?> FailureOf(
        Func<FaultRun, Task> work,
        SweepTimes? times = null,
        string? only = null
    ) => (await RunAsync(work, times, only)).Failure();

    public static string? Failure(this FaultSweep sweep) =>
        Record.Exception(sweep.ThrowIfLeaked) is { } failure
            ? Assert.IsType<MemoryLeakException>(failure).Message
            : null;

    /// <summary>One asynchronous outside call without a token.</summary>
    public static Task SendAsync(this FaultRun run) => run.Wrap<Func<Task>>(() => Task.CompletedTask)();
}
