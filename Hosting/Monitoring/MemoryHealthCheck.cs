using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace MemTrace.Hosting;

internal sealed class MemoryHealthCheck(PressureMonitor monitor, StallMonitor stalls) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken)
    {
        if (monitor.Failure is { } failure)
            return Task.FromResult(HealthCheckResult.Unhealthy("The memory pressure check failed.", failure));

        MemoryPressureLevel level = monitor.Pressure.Level;
        string description = $"Memory pressure is {level}: {monitor.Pressure.UsedBytes} bytes are in use.";
        Stall? stall = stalls.Find();
        if (stall is not null)
        {
            description +=
                $" Requests have waited up to {stall.Oldest.Age.TotalSeconds:F0} s for the limit of '{stall.LimitedNode}'."
                + $" Count: {stall.Requests}.";
        }

        // A full cache passes through NearHigh before every eviction, so that level is healthy.
        HealthStatus status =
            level == MemoryPressureLevel.High && monitor.IsOverLimit ? HealthStatus.Unhealthy
            : level == MemoryPressureLevel.High || stall is not null ? HealthStatus.Degraded
            : HealthStatus.Healthy;
        return Task.FromResult(new HealthCheckResult(status, description));
    }
}
