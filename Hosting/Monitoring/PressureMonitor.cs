using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Runs pressure checks, logs what they find, and keeps it for the health check and the page.</summary>
internal sealed class PressureMonitor
{
    private readonly ILogger _logger;
    private volatile Exception? _failure;

    public PressureMonitor(
        MemoryTrace trace,
        IOptions<MemTraceOptions> accessor,
        HostLimits limits,
        GuardedLogger logger,
        HostPlatform platform,
        PlainCaches plainCaches,
        IMemoryUsageSource? source = null,
        CgroupMemoryUsage? container = null
    )
    {
        MemTraceOptions options = accessor.Value;
        _logger = logger;
        SourceName = source is null ? limits.Source.ToString() : "Custom";
        bool isRootTheSource = source is null && limits.Source == UsageSource.Trace;
        source ??= limits.Source switch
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
                Container = container ?? new CgroupMemoryUsage(),
                HighMark = options.HighMark,
                NearHighMark = options.NearHighMark,
                LowMark = options.LowMark,
                RequestsCollections = options.RequestsCollections,
                LevelChanged = LogLevelChange,
            },
            platform.Heap,
            platform.ReadClock
        );
        Pressure.Register(plainCaches);
    }

    public MemoryPressure Pressure { get; }

    /// <summary>The name of a <see cref="UsageSource"/>, or <c>Custom</c>.</summary>
    public string SourceName { get; }

    /// <summary>Why the last check failed, or null.</summary>
    public Exception? Failure => _failure;

    /// <summary>A check that runs out of memory is no failure of the source, and throws. Not thread-safe.</summary>
    public void Check()
    {
        try
        {
            Pressure.Check();
            _failure = null;
        }
        catch (Exception exception) when (!exception.IsOutOfMemory)
        {
            // A source or a cache that keeps failing must neither stop the host nor flood its log.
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
            usage.LimitBytes,
            Pressure.Measures[0].Kind
        );
}
