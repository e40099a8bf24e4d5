using System.Collections.Concurrent;

namespace MemTrace.Analyzers.Tests.Proof.Execution;

/// <summary>
/// Runs what follows the awaits of a program on the thread that runs the program, one after the other. A task that nobody awaits would otherwise ask for
/// answers while the next run has begun.
/// </summary>
internal sealed class OneAtATime : SynchronizationContext, IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<Action> _posted = new();
    private readonly SynchronizationContext? _outer = Current;

    /// <summary>Is the context of this thread until it is disposed.</summary>
    public OneAtATime() => SetSynchronizationContext(this);

    public override void Post(SendOrPostCallback d, object? state) => _posted.Enqueue(() => d(state));

    /// <summary>Goes on until the task has ended and nothing is left to run.</summary>
    /// <exception cref="NeverEndsException">It waits for something that nobody does.</exception>
    public void Finish(Task task)
    {
        while (!task.IsCompleted || !_posted.IsEmpty)
        {
            if (_posted.TryDequeue(out var next))
                next();
            else if (!SpinWait.SpinUntil(() => task.IsCompleted || !_posted.IsEmpty, Patience))
                throw new NeverEndsException();
        }
    }

    public void Dispose() => SetSynchronizationContext(_outer);
}
