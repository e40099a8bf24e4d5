using System.Collections.Concurrent;

namespace MemTrace.Analyzers.Tests.Differential.Execution;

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

    /// <summary>Goes on until nothing is left to run, and the task that a method may have returned has ended.</summary>
    /// <returns>What the method returned, or the result of its task.</returns>
    /// <exception cref="NeverEndsException">It waits for something that nobody does.</exception>
    public object? ResultOf(object? returned)
    {
        // A `ValueTask`, with a result or without.
        var task = (returned?.GetType().GetMethod(nameof(ValueTask.AsTask))?.Invoke(returned, null) ?? returned) as Task ?? Task.FromResult(returned);
        RunUntil(() => task.IsCompleted && _posted.IsEmpty);
        task.GetAwaiter().GetResult();
        return task.GetType().GetProperty("Result")?.GetValue(task);
    }

    /// <exception cref="NeverEndsException">Nobody makes it so.</exception>
    public void RunUntil(Func<bool> isOver)
    {
        while (!isOver())
        {
            if (_posted.TryDequeue(out var next))
                next();
            else if (!SpinWait.SpinUntil(() => isOver() || !_posted.IsEmpty, Patience))
                throw new NeverEndsException();
        }
    }

    public void Dispose() => SetSynchronizationContext(_outer);
}
