using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Runs pressure checks, logs what they find, and keeps it for the health check and the page.</summary>
internal sealed class PressureMonitor
{
    private readonly ILogger _logger;
    private readonly MemoryTrace? _guardedTrace;
    private volatile Exception? _failure;

    public PressureMonitor(
        MemoryTrace trace,
        IOptions<MemTraceOptions> accessor,
        HostLimits limits,
        ILoggerFactory loggers,
        IMemoryUsageSource? source = null
    )
    {
        MemTraceOptions options = accessor.Value;
        _logger = loggers.CreateLogger(Log.Category);
        SourceName = source is null ? limits.Source.ToString() : "Custom";
        source ??= limits.Source switch
        {
            UsageSource.GarbageCollector => new GarbageCollectorMemoryUsage(),
            UsageSource.Process => new ProcessMemoryUsage(),
            UsageSource.Cgroup => new CgroupMemoryUsage(),
            _ => new RootUsage(trace),
        };
        _guardedTrace = limits.AreSeparate && source is not RootUsage ? trace : null;
        Pressure = new MemoryPressure(
            source,
            new MemoryPressureOptions
            {
                LimitBytes = source is RootUsage ? null : limits.SourceBytes,
                Trace = _guardedTrace,
                HighMark = options.HighMark,
                NearHighMark = options.NearHighMark,
                LowMark = options.LowMark,
                RequestsCollections = options.RequestsCollections,
                LevelChanged = LogLevelChange,
            }
        );
    }

    public MemoryPressure Pressure { get; }

    /// <summary>The name of a <see cref="UsageSource"/>, or <c>Custom</c>.</summary>
    public string SourceName { get; }

    /// <summary>Why the last check failed, or null.</summary>
    public Exception? Failure => _failure;

    public bool IsOverLimit =>
        Pressure.UsedBytes > Pressure.LimitBytes || _guardedTrace?.TotalBytes > _guardedTrace?.LimitBytes;

    public void Check()
    {
        try
        {
            Pressure.Check();
            _failure = null;
        }
        catch (Exception exception)
        {
            // A source that cannot be read must neither stop the host nor flood its log.
            if (_failure is null)
                _logger.CheckFailed(exception);
            _failure = exception;
        }
    }

    private void LogLevelChange(MemoryPressureLevel level, MemoryUsage usage) =>
        _logger.PressureChanged(
            level == MemoryPressureLevel.High ? LogLevel.Warning : LogLevel.Information,
            level,
            usage.UsedBytes,
            usage.LimitBytes
        );

    /// <summary>Unlike <see cref="TraceMemoryUsage"/>, it follows a limit that changes.</summary>
    private sealed class RootUsage(MemoryTrace trace) : IMemoryUsageSource
    {
        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => new(trace.TotalBytes, trace.LimitBytes ?? long.MaxValue);
    }
}
