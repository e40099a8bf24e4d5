using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <content>Repeats some work in a test, and finds what grows with each run.</content>
public sealed partial class MemoryTrace
{
    /// <summary>Runs the work 128 times on this thread, and finds the holders and counts that rise with each run.</summary>
    /// <remarks>It pauses briefly a few times, and for a second if something seems to grow. An exception of the work ends it.</remarks>
    /// <param name="work">One run. It should leave the program as it has found it.</param>
    /// <param name="roots">As for <see cref="Recount"/>.</param>
    /// <returns>The result. Call its <see cref="MemoryGrowth.ThrowIfGrowing"/>.</returns>
    /// <exception cref="ArgumentNullException">An argument or a root is null.</exception>
    /// <exception cref="ArgumentException">The work is asynchronous, there is no root, or one is a struct or an open generic type.</exception>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public MemoryGrowth MeasureGrowth(Action work, params object[] roots) =>
        MeasureGrowth(work, GrowthMeasurement.DefaultRuns, roots);

    /// <summary>Runs the work so many times on this thread, and finds the holders and counts that rise with each run.</summary>
    /// <param name="work">One run. It should leave the program as it has found it.</param>
    /// <param name="runs">At least 16. A holder that is full after half of them does not grow.</param>
    /// <param name="roots">As for <see cref="Recount"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">There are fewer than 16 runs.</exception>
    /// <inheritdoc cref="MeasureGrowth(Action, object[])"/>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public MemoryGrowth MeasureGrowth(Action work, int runs, params object[] roots)
    {
        GrowthMeasurement measurement = PrepareGrowth(work, runs, roots);
        if (
            Array.Exists(work.GetInvocationList(), one =>
                one.Method.IsDefined(typeof(AsyncStateMachineAttribute), false)
            )
        )
            throw AsynchronousWork(nameof(work));

        return measurement.Run(work, Thread.Sleep);
    }

    /// <typeparam name="TResult">What the work returns, which is dropped. It must not be a task.</typeparam>
    /// <inheritdoc cref="MeasureGrowth(Action, object[])"/>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public MemoryGrowth MeasureGrowth<TResult>(Func<TResult> work, params object[] roots) =>
        MeasureGrowth(work, GrowthMeasurement.DefaultRuns, roots);

    /// <typeparam name="TResult">What the work returns, which is dropped. It must not be a task.</typeparam>
    /// <inheritdoc cref="MeasureGrowth(Action, int, object[])"/>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    [UnconditionalSuppressMessage("Trimming", "IL2090", Justification = "It only refuses a wrong argument.")]
    public MemoryGrowth MeasureGrowth<TResult>(Func<TResult> work, int runs, params object[] roots)
    {
        // Without this overload, C# would convert a lambda that returns a task to an Action.
        ArgumentNullException.ThrowIfNull(work);
        if (typeof(TResult).GetMember(nameof(Task.GetAwaiter)).Length > 0)
            throw AsynchronousWork(nameof(work));

        return MeasureGrowth(new Action(() => work()), runs, roots);
    }

    /// <summary>Runs the work 128 times, one after another, and finds the holders and counts that rise with each run.</summary>
    /// <exception cref="ArgumentException">There is no root, or one is a struct or an open generic type.</exception>
    /// <exception cref="InvalidOperationException">The work returns null.</exception>
    /// <inheritdoc cref="MeasureGrowth(Action, object[])"/>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public Task<MemoryGrowth> MeasureGrowthAsync(Func<Task> work, params object[] roots) =>
        MeasureGrowthAsync(work, GrowthMeasurement.DefaultRuns, roots);

    /// <summary>Runs the work so many times, one after another, and finds the holders and counts that rise with each run.</summary>
    /// <exception cref="ArgumentException">There is no root, or one is a struct or an open generic type.</exception>
    /// <exception cref="InvalidOperationException">The work returns null.</exception>
    /// <inheritdoc cref="MeasureGrowth(Action, int, object[])"/>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public Task<MemoryGrowth> MeasureGrowthAsync(Func<Task> work, int runs, params object[] roots) =>
        PrepareGrowth(work, runs, roots).RunAsync(work, Task.Delay);

    private static ArgumentException AsynchronousWork(string parameter) =>
        new($"The work is asynchronous, so nothing would wait for it. Call {nameof(MeasureGrowthAsync)}.", parameter);

    private GrowthMeasurement PrepareGrowth(Delegate work, int runs, object[] roots)
    {
        ArgumentNullException.ThrowIfNull(work);
        ArgumentOutOfRangeException.ThrowIfLessThan(runs, GrowthMeasurement.MinRuns);
        ThrowIfInvalid(roots);
        return new GrowthMeasurement(this, runs, [.. roots]);
    }
}
