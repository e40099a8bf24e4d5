using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Runs pressure checks, and tells the log and the health check what they found.</summary>
internal sealed class PressureMonitor : IHealthCheck
{
    private readonly ILogger _logger;
    private readonly IMemoryUsageSource _source;
    private volatile Exception? _failure;

    public PressureMonitor(
        MemoryTrace trace,
        IOptions<MemTraceOptions> accessor,
        ILoggerFactory loggers,
        IMemoryUsageSource? source = null
    )
    {
        MemTraceOptions options = accessor.Value;
        _logger = loggers.CreateLogger(Log.Category);
        _source = source
            ?? options.Source switch
            {
                UsageSource.GarbageCollector => new GarbageCollectorMemoryUsage(),
                UsageSource.Process => new ProcessMemoryUsage(),
                UsageSource.Cgroup => new CgroupMemoryUsage(),
                _ => new RootUsage(trace),
            };
        Pressure = new MemoryPressure(
            _source,
            new MemoryPressureOptions
            {
                LimitBytes = _source is RootUsage ? null : options.LimitBytes,
                HighMark = options.HighMark,
                NearHighMark = options.NearHighMark,
                LowMark = options.LowMark,
                RequestsCollections = options.RequestsCollections,
                LevelChanged = LogLevelChange,
            }
        );
    }

    public MemoryPressure Pressure { get; }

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

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken)
    {
        if (_failure is { } failure)
            return Task.FromResult(HealthCheckResult.Unhealthy("The memory pressure check failed.", failure));

        // A full cache passes through NearHigh before every eviction, so that level is healthy.
        MemoryPressureLevel level = Pressure.Level;
        long used = _source.Read().UsedBytes;
        HealthStatus status =
            level != MemoryPressureLevel.High ? HealthStatus.Healthy
            : used <= Pressure.LimitBytes ? HealthStatus.Degraded
            : HealthStatus.Unhealthy;
        return Task.FromResult(new HealthCheckResult(status, $"Memory pressure is {level}: {used} bytes are in use."));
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
