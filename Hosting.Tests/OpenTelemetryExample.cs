namespace MemTrace.Hosting.Tests;

/// <summary>The example in docs/reference/runtime/hosting.md.</summary>
internal static class OpenTelemetryExample
{
    public static void AddTo(WebApplicationBuilder builder)
    {
        builder.Services.AddMemTrace(options => options.TraceLimit = "512MiB");
        builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter(MemoryTraceMetrics.MeterName));
    }
}
