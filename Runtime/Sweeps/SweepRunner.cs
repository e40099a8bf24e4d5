using System.Diagnostics;

namespace MemTrace;

/// <summary>Runs the work of one sweep, one run after another, and waits for each to end and to settle. It runs once.</summary>
internal sealed class SweepRunner(Func<FaultRun, Task> work, SweepTimes times, CancellationToken cancellationToken)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMilliseconds(50);

    // A node that has failed after the whole wait gets no second one. Only its first failure can be reported.
    private readonly HashSet<string> _failedNodes = [];

    public async Task<FaultSweep> RunAsync(string? only)
    {
        var first = new FaultInjector(only is null ? null : Fault.Parse(only));
        List<RunResult> results = [await RunOnceAsync(first).ConfigureAwait(false)];
        if (only is not null && first.Injected is null && !results[0].Hangs)
            throw new ArgumentException($"The work does not reach the call of \"{only}\".", nameof(only));

        foreach (Fault fault in first.PlanFaults())
        {
            // Work that still runs may hold what the next run needs.
            if (results[^1].Hangs)
                break;
            results.Add(await RunOnceAsync(new FaultInjector(fault)).ConfigureAwait(false));
        }

        return new([.. results]);
    }

    private async Task<RunResult> RunOnceAsync(FaultInjector injector)
    {
        cancellationToken.ThrowIfCancellationRequested();
        using var scope = new RunScope();
        using (injector)
        {
            var running = Task.Run(() => Start(injector), CancellationToken.None);
            if (!await TryEndAsync(running, injector).ConfigureAwait(false))
                return new(injector.Injected, Changes: []) { Hangs = true };

            CountChange[] changes = await SettleAsync(scope.Counts, injector).ConfigureAwait(false);
            await running.ConfigureAwait(injector.Injected is null ? default : ConfigureAwaitOptions.SuppressThrowing);
            if (injector.Fault is null && scope.Counts.IsEmpty)
            {
                throw new InvalidOperationException(
                    "The work counts nothing, so the sweep would check nothing. "
                        + "For a budget of your own, call trace.Gauge(budget, b => b.Used) inside the work."
                );
            }

            return new(injector.Injected, changes);
        }
    }

    private Task Start(FaultInjector injector) =>
        work(new FaultRun(injector)) ?? throw new InvalidOperationException("The work has returned no task.");

    private async Task<bool> TryEndAsync(Task running, FaultInjector injector)
    {
        await WaitAsync(() => running.IsCompleted || injector.Injected is not null, times.Work, running)
            .ConfigureAwait(false);
        bool hasMetFault = injector.Injected is not null;
        if (
            await WaitAsync(() => running.IsCompleted, hasMetFault ? times.AfterFault : default, running)
                .ConfigureAwait(false)
        )
            return true;

        await injector.CancelAsync().ConfigureAwait(false);
        return hasMetFault
            && await WaitAsync(() => running.IsCompleted, times.AfterCancellation, running).ConfigureAwait(false);
    }

    private async Task<CountChange[]> SettleAsync(RunCounts counts, FaultInjector injector)
    {
        // The run without a fault waits all of this time, so that the plan has its late calls.
        await WaitAsync(() => injector.Injected is not null, times.LateCall).ConfigureAwait(false);

        // Counts can be right for a moment, as between a release and its repetition. So it takes two looks in a row.
        (CountChange[] changes, int settledLooks) = ([], 0);
        await WaitAsync(IsSettled, times.Settling).ConfigureAwait(false);
        _failedNodes.UnionWith(changes.Select(change => change.Path));
        return changes;

        bool IsSettled()
        {
            bool isInCall = injector.IsInCall;
            changes = counts.FindChanges();
            bool isAtRest = !isInCall && Array.TrueForAll(changes, change => _failedNodes.Contains(change.Path));
            settledLooks = isAtRest ? settledLooks + 1 : 0;
            return settledLooks == 2;
        }
    }

    // It adds its pauses up, and reads no clock. So a busy machine gets more time.
    private async Task<bool> WaitAsync(Func<bool> isDone, TimeSpan limit, Task? running = null)
    {
        (TimeSpan waited, TimeSpan pause) = (TimeSpan.Zero, s_firstPause);
        while (!isDone())
        {
            bool isDebugged = running is not null && Debugger.IsAttached;
            if (waited >= limit && !isDebugged)
                return false;

            var delay = Task.Delay(pause, cancellationToken);
            await Task.WhenAny(running ?? delay, delay).ConfigureAwait(false);
            cancellationToken.ThrowIfCancellationRequested();
            waited += pause;
            pause = waited < s_longestPause ? waited : s_longestPause;
        }

        return true;
    }
}
