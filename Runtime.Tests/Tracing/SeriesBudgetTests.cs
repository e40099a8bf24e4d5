using MemTrace.Tests.Proofs;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace MemTrace.Tests.Tracing;

/// <summary>The meters of other tests would use up the collector's series.</summary>
[Collection(AloneCollection.Name)]
public sealed class SeriesBudgetTests
{
    private readonly MemoryTrace _root = new("store");

    [Fact]
    public void NodesThatComeAndGo_NeverOverflowOpenTelemetry_AndAllBytesAreExported()
    {
        List<MetricSnapshot> exported = [];
        using MeterProvider provider = Sdk.CreateMeterProviderBuilder()
            .AddMeter(MemoryTraceMetrics.MeterName)
            .AddInMemoryExporter(exported)
            .Build();
        using var metrics = new MemoryTraceMetrics(_root);
        for (int generation = 0; generation < 4; generation++)
        {
            List<MemoryTrace> nodes = [.. Enumerable.Range(0, 150).Select(at => _root.Child($"{generation}-{at}"))];
            List<IDisposable> held = [.. nodes.SelectMany(Hold)];
            exported.Clear();

            Assert.True(provider.ForceFlush());

            IReadOnlyList<MetricPoint> points = exported.Single(metric => metric.Name == "memtrace.usage").MetricPoints;
            Assert.All(points, point => Assert.Equal(2, point.Tags.Count));
            Assert.Equal(_root.TotalBytes, points.Sum(point => point.GetSumLong()));
            held.ForEach(one => one.Dispose());
            nodes.ForEach(node => _root.Remove(node.Name));
        }
    }

    [Fact]
    public void MaxSeries_FollowsMaxNodes_UnlessItIsSet()
    {
        using var wide = new MemoryTraceMetrics(_root) { MaxNodes = 1000 };
        using var narrow = new MemoryTraceMetrics(_root) { MaxNodes = 1000, MaxSeries = 50 };

        Assert.Equal((9000, 50), (wide.MaxSeries, narrow.MaxSeries));
    }

    private static IDisposable[] Hold(MemoryTrace node)
    {
        Assert.True(node.TryReserve(5, out MemoryReservation? reservation));
        return [reservation, new TracedMemoryPool<byte>(node).Rent(16)];
    }
}
