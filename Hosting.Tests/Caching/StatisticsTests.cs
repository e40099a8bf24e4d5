using System.Diagnostics.Metrics;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class StatisticsTests
{
    [Fact]
    public void Evictions_AreInTheStatisticsAndTheHostsInstruments_AndAreNoMisses()
    {
        using ServiceProvider services = new ServiceCollection()
            .AddMemoryCache(options => options.TrackStatistics = true)
            .AddTracedMemoryCache()
            .AddMemTrace(options => options.TraceLimit = "1MB")
            .BuildServiceProvider();
        IMemoryCache cache = services.GetRequiredService<IMemoryCache>();

        for (int key = 0; key < 200; key++)
            cache.Set(key, new byte[20_000]);
        cache.Remove(199);

        MemoryCacheStatistics statistics = cache.GetCurrentStatistics()!;
        long evicted = 199 - statistics.CurrentEntryCount;
        Assert.InRange(evicted, 150, 199);
        Assert.Equal((evicted, 0), (statistics.TotalEvictions, statistics.TotalMisses));
        Assert.Equal([evicted], Observe(services.GetRequiredService<IMeterFactory>(), "dotnet.cache.evictions"));
    }

    private static List<long> Observe(IMeterFactory factory, string name)
    {
        List<long> values = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == factory && instrument.Name == name)
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((_, value, _, _) => values.Add(value));
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }
}
