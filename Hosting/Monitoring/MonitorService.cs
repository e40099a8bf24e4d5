using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Publishes the metrics and runs the periodic work.</summary>
internal sealed class MonitorService(
    RootTrace root,
    PressureMonitor monitor,
    StallMonitor stalls,
    MemoryHistory history,
    IMeterFactory meters,
    IOptions<MemTraceOptions> options
) : BackgroundService
{
    private readonly MemoryTraceMetrics _metrics = new(
        root.Trace,
        options.Value.MetricsDepth,
        monitor.Pressure,
        meters
    );

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        // The first request must already see the limit and the level.
        monitor.Check();
        return base.StartAsync(cancellationToken);
    }

    public override void Dispose()
    {
        _metrics.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(
            RepeatAsync(Check, options.Value.CheckInterval, stoppingToken),
            RepeatAsync(history.Record, options.Value.SampleInterval, stoppingToken),
            RepeatAsync(root.LogOldCopies, options.Value.LeakAge, stoppingToken)
        );

    private void Check()
    {
        monitor.Check();
        stalls.LogChange();
    }

    private static async Task RepeatAsync(Action action, TimeSpan interval, CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(interval);
        using CancellationTokenRegistration stop = stoppingToken.Register(timer.Dispose);
        while (await timer.WaitForNextTickAsync(CancellationToken.None).ConfigureAwait(false))
            action();
    }
}
