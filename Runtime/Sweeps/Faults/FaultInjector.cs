using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <summary>Numbers the wrapped calls of one run, and decides which of them fail. After its disposal, none does. Thread-safe.</summary>
/// <param name="fault">Null for the run that only plans the faults.</param>
internal sealed class FaultInjector(Fault? fault) : IDisposable
{
    // More than a program retries, and few enough for one that retries without end.
    private const int FailuresOfAnOutage = 20;

    // A callback of the token may wait for the very call that cancels it.
    private static readonly TimeSpan s_maxCallbackTime = TimeSpan.FromSeconds(1);

    // It is never disposed, because the work may keep its token.
    private readonly CancellationTokenSource _cancellation = new();
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _numbers = [];
    private readonly FaultPlan _plan = new();
    private volatile InjectedFault? _injected;
    private int _failuresLeft;
    private int _waitingCalls;
    private bool _isOver;

    public Fault? Fault => fault;

    /// <summary>Null until the work has reached the fault.</summary>
    public InjectedFault? Injected => _injected;

    public CancellationToken Token => _cancellation.Token;

    /// <summary>Whether a call waits for its fault.</summary>
    public bool IsInCall => Volatile.Read(ref _waitingCalls) > 0;

    /// <returns>Null if the call has no fault.</returns>
    [RequiresUnreferencedCode(WrapperEmitter.NeedsDynamicCode)]
    public FaultKind? NoteCall(string method, bool isAsync, bool hasToken)
    {
        lock (_lock)
        {
            if (_isOver)
                return null;

            int number = _numbers[method] = _numbers.GetValueOrDefault(method) + 1;
            if (fault is null)
            {
                _plan.Add(new(method, number, isAsync, hasToken), CallSite.Capture());
                return null;
            }

            if ((method, number) == (fault.Method, fault.Number))
            {
                _injected = new(fault, CallSite.Capture().Caller);
                _failuresLeft = fault.Kind == FaultKind.BeginsOutage ? FailuresOfAnOutage : 1;
            }

            if (_failuresLeft == 0)
                return null;

            _failuresLeft--;
            return fault.Kind;
        }
    }

    public void AddWaitingCalls(int count) => Interlocked.Add(ref _waitingCalls, count);

    /// <summary>Cancels the token, and waits for its callbacks, so that linked tokens are canceled too. It never fails.</summary>
    public Task CancelAsync() => Task.WhenAny(_cancellation.CancelAsync(), Task.Delay(s_maxCallbackTime));

    /// <summary>Call it after the disposal. It is empty if the run had a fault.</summary>
    public Fault[] PlanFaults() => _plan.Faults;

    /// <summary>Cancels the token too, which ends what the work has left running.</summary>
    public void Dispose()
    {
        lock (_lock)
            _isOver = true;
        _ = _cancellation.CancelAsync();
    }
}
