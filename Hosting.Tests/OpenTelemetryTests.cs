using OpenTelemetry.Metrics;

namespace MemTrace.Hosting.Tests;

public sealed class OpenTelemetryTests : HostTest
{
    [Fact]
    public async Task Example_ExportsTheHostsMetrics()
    {
        List<MetricSnapshot> exported = [];
        OpenTelemetryExample.AddTo(Builder);
        Builder.Services.ConfigureOpenTelemetryMeterProvider(metrics => metrics.AddInMemoryExporter(exported));
        await StartAsync("Name=exported");

        Assert.True(App.Services.GetRequiredService<MeterProvider>().ForceFlush());

        // The hosts of other tests publish through meters of the same name.
        Assert.Contains(exported, metric => metric.Name == "memtrace.pressure.level");
        Assert.Contains(
            exported.Where(metric => metric.Name == "memtrace.limit").SelectMany(metric => metric.MetricPoints),
            point => point.GetSumLong() == 512 << 20
        );
    }

    [Fact]
    public void Manual_ShowsTheExample()
    {
        IEnumerable<string> shown = Lines("hosting.md")
            .SkipWhile(line => line != "## OpenTelemetry")
            .SkipWhile(line => line != "```cs")
            .Skip(1)
            .TakeWhile(line => line != "```");

        Assert.Equal(
            Lines("OpenTelemetryExample.cs").Where(line => line.StartsWith("builder.", StringComparison.Ordinal)),
            shown
        );
    }

    private static string[] Lines(string resource)
    {
        using var reader = new StreamReader(typeof(OpenTelemetryTests).Assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd().Split('\n', StringSplitOptions.TrimEntries);
    }
}
