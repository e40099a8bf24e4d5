using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Runs pressure checks, logs what they find, and keeps it for the health check and the page.</summary>
internal sealed class PressureMonitor
{
    private readonly ILogger _logger;
    private volatile Exception? _failure;
    private bool _isChecking;

    public PressureMonitor(
        MemoryTrace trace,
        IOptions<MemTraceOptions> accessor,
        HostLimits limits,
        GuardedLogger logger,
        IMemoryUsageSource? source = null
    )
    {
        MemTraceOptions options = accessor.Value;
        _logger = logger;
        SourceName = source is null ? limits.Source.ToString() : "Custom";
        bool isRootTheSource = source is null && limits.Source == UsageSource.Trace;
        Source = source ??= limits.Source switch
        {
            UsageSource.GarbageCollector => new GarbageCollectorMemoryUsage(),
            UsageSource.Process => new ProcessMemoryUsage(),
            UsageSource.Cgroup => new CgroupMemoryUsage(),
            _ => new TraceMemoryUsage(trace),
        };
        Pressure = new MemoryPressure(
            source,
            new MemoryPressureOptions
            {
                LimitBytes = isRootTheSource ? null : limits.SourceBytes,
                Trace = isRootTheSource ? null : trace,
                HighMark = options.HighMark,
                NearHighMark = options.NearHighMark,
                LowMark = options.LowMark,
                RequestsCollections = options.RequestsCollections,
                LevelChanged = LogLevelChange,
            }
        );
    }

    public MemoryPressure Pressure { get; }

    public IMemoryUsageSource Source { get; }

    /// <summary>The name of a <see cref="UsageSource"/>, or <c>Custom</c>.</summary>
    public string SourceName { get; }

    /// <summary>Why the last check failed, or null.</summary>
    public Exception? Failure => _failure;

    /// <summary>Runs a check, unless one is running.</summary>
    public void Check()
    {
        if (!Interlocked.Exchange(ref _isChecking, true))
            RunClaimedCheck();
    }

    /// <summary>Starts a check, unless one is running, and waits for its end. It works while the thread pool is busy.</summary>
    public void CheckInBackground(TimeSpan maxWait)
    {
        if (!Interlocked.Exchange(ref _isChecking, true))
        {
            try
            {
                using AsyncFlowControl detached = ExecutionContext.SuppressFlow();
                _ = Task.Factory.StartNew(
                    RunClaimedCheck,
                    default,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                );
            }
            catch
            {
                Volatile.Write(ref _isChecking, false);
                throw;
            }
        }

        SpinWait.SpinUntil(() => !Volatile.Read(ref _isChecking), maxWait);
    }

    private void RunClaimedCheck()
    {
        try
        {
            Pressure.Check();
            _failure = null;
        }
        catch (Exception exception)
        {
            // A source or a cache that keeps failing must neither stop the host nor flood its log.
            if (_failure is null)
                _logger.CheckFailed(exception);
            _failure = exception;
        }
        finally
        {
            Volatile.Write(ref _isChecking, false);
        }
    }

    private void LogLevelChange(MemoryPressureLevel level, MemoryUsage usage) =>
        _logger.PressureChanged(
            level == MemoryPressureLevel.High ? LogLevel.Warning : LogLevel.Information,
            level,
            usage.UsedBytes,
            usage.LimitBytes,
            Pressure.Measures[0].Kind
        );
}
