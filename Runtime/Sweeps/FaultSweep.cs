using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <summary>Runs some work once, and then again with one fault at each outside call. Each run must release what it counts.</summary>
/// <remarks>An instance is the result of a sweep, and is immutable. Sweeps may run in parallel.</remarks>
public sealed class FaultSweep
{
    private readonly RunResult[] _runs;

    internal FaultSweep(RunResult[] runs) => _runs = runs;

    /// <summary>How often the work has run. It is 1 if the work has made no wrapped call.</summary>
    public int Runs => _runs.Length;

    /// <summary>Runs the sweep. An exception of the work is ignored after a fault, and thrown without one.</summary>
    /// <param name="work">Makes the program's objects, uses them and ends them. Each run starts on the thread pool.</param>
    /// <param name="only">The one run to repeat, as a failure names it.</param>
    /// <param name="cancellationToken">Ends the sweep, and cancels the token of its present run.</param>
    /// <returns>The result. Call its <see cref="ThrowIfLeaked"/>.</returns>
    /// <exception cref="ArgumentNullException">The work is null.</exception>
    /// <exception cref="ArgumentException"><paramref name="only"/> names no fault that the work reaches.</exception>
    /// <exception cref="InvalidOperationException">The work counts nothing, or returns null.</exception>
    /// <exception cref="OperationCanceledException">The sweep is canceled.</exception>
    [RequiresDynamicCode(WrapperEmitter.NeedsDynamicCode)]
    public static Task<FaultSweep> RunAsync(
        Func<FaultRun, Task> work,
        string? only = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(work);
        return new SweepRunner(work, SweepTimes.Default, cancellationToken).RunAsync(only);
    }

    /// <summary>Accepts what some nodes keep, such as a cache: <see cref="ThrowIfLeaked"/> of the result leaves that out.</summary>
    /// <remarks>A name may match nothing. A release that the trace has refused still fails.</remarks>
    /// <param name="nodes">Names or paths, such as <c>cache</c> or <c>app/cache</c>. Each includes the nodes below it.</param>
    /// <exception cref="ArgumentException">A name is null or empty.</exception>
    public FaultSweep Without(params string[] nodes)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        foreach (string node in nodes)
            ArgumentException.ThrowIfNullOrWhiteSpace(node, nameof(nodes));
        return new([.. _runs.Select(run => run.Without(nodes))]);
    }

    /// <summary>Asserts that each run has ended, with every count back where it started.</summary>
    /// <exception cref="MemoryLeakException">It describes the first run that has failed.</exception>
    public void ThrowIfLeaked()
    {
        if (Array.FindAll(_runs, run => run.HasFailed) is not [var first, ..] failed)
            return;

        throw new MemoryLeakException(
            string.Join('\n', [.. first.Describe(), $"{failed.Length} of {Runs} runs failed."]),
            [.. first.Changes.Select(change => change.Holder).OfType<MemoryHolder>()]
        );
    }
}
