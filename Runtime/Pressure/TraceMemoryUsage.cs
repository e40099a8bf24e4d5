namespace MemTrace;

/// <summary>What a trace counts, against a budget for it: the exact source, and the one that does not wait for the garbage collector.</summary>
public sealed class TraceMemoryUsage : IMemoryUsageSource
{
    private readonly MemoryTrace _trace;
    private readonly long? _budgetBytes;

    /// <summary>Makes a source whose budget is the node's <see cref="MemoryTrace.LimitBytes"/>, also if that is set or changed later.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="trace"/> is null.</exception>
    public TraceMemoryUsage(MemoryTrace trace)
    {
        ArgumentNullException.ThrowIfNull(trace);
        _trace = trace;
    }

    /// <summary>Makes a source that reads the node whenever it is asked.</summary>
    /// <param name="trace">The node whose <see cref="MemoryTrace.LimitedBytes"/> count.</param>
    /// <param name="budgetBytes">What it may come to, in bytes.</param>
    /// <exception cref="ArgumentNullException"><paramref name="trace"/> is null.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="budgetBytes"/> is negative.</exception>
    public TraceMemoryUsage(MemoryTrace trace, long budgetBytes)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentOutOfRangeException.ThrowIfNegative(budgetBytes);
        _trace = trace;
        _budgetBytes = budgetBytes;
    }

    /// <inheritdoc/>
    public bool ShowsFreedBytesAtOnce => true;

    /// <inheritdoc/>
    public MemoryUsage Read() => new(_trace.LimitedBytes, _budgetBytes ?? _trace.LimitBytes ?? long.MaxValue);

    internal MemoryTrace Trace => _trace;

    internal long? BudgetBytes => _budgetBytes;
}
