using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <summary>One call of a wrapped object, which it gives its fault. Emitted code calls the methods that end it. Immutable.</summary>
/// <param name="wrapper">The wrapper of that object.</param>
/// <param name="fault">Null if the call has none.</param>
/// <param name="token">The call's own token.</param>
[RequiresDynamicCode(WrapperEmitter.NeedsDynamicCode)]
[RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
internal sealed class WrappedCall(Wrapper wrapper, FaultKind? fault, CancellationToken token)
{
    // Other work can queue up behind the call meanwhile.
    private static readonly TimeSpan s_waitBeforeFailure = TimeSpan.FromMilliseconds(5);

    /// <summary>If not, the methods that end it get no task.</summary>
    public bool ReachesOutside => fault is null or FaultKind.EndsAsCanceled;

    public void ThrowIfFailingAtOnce(bool isAsync)
    {
        if (ReachesOutside || (isAsync && fault != FaultKind.ThrowsAtOnce))
            return;

        End();
        throw CreateException();
    }

    public void End() => CancelIfDueAsync().GetAwaiter().GetResult();

    public T EndWithResult<T>(T result)
    {
        End();
        return wrapper.WrapResult(result);
    }

    public Task EndTask(Task task) => fault is null ? task : InjectAsync(task);

    public ValueTask EndValueTask(ValueTask task) => fault is null ? task : new(InjectAsync(task.AsTask()));

    public Task<T> EndTaskOf<T>(Task<T> task) => IsUnchanged<T>() ? task : FinishAsync(task);

    public ValueTask<T> EndValueTaskOf<T>(ValueTask<T> task) =>
        IsUnchanged<T>() ? task : new(FinishAsync(task.AsTask()));

    private bool IsUnchanged<T>() => fault is null && !Wrapper.IsWrappedAsResult(typeof(T));

    private async Task<T> FinishAsync<T>(Task<T> task)
    {
        await EndTask(task).ConfigureAwait(false);
        return wrapper.WrapResult(await task.ConfigureAwait(false));
    }

    private async Task InjectAsync(Task task)
    {
        wrapper.Injector.AddWaitingCalls(1);
        try
        {
            await (ReachesOutside ? task : Task.Delay(s_waitBeforeFailure, CancellationToken.None)).ConfigureAwait(
                false
            );
            await CancelIfDueAsync().ConfigureAwait(false);
            if (!ReachesOutside)
                throw CreateException();
        }
        finally
        {
            wrapper.Injector.AddWaitingCalls(-1);
        }
    }

    private Task CancelIfDueAsync() =>
        fault is FaultKind.IsCanceled or FaultKind.EndsAsCanceled ? wrapper.Injector.CancelAsync() : Task.CompletedTask;

    private Exception CreateException()
    {
        string message = $"A sweep has injected this fault: {wrapper.Injector.Fault}.";
        return fault switch
        {
            FaultKind.TimesOut => new TaskCanceledException(message, new TimeoutException(), token),
            FaultKind.IsCanceled => new OperationCanceledException(message, token),
            _ => wrapper.CreateFailure(message),
        };
    }
}
