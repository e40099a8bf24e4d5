using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;
using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Tests.Pressure;

/// <summary>A source that fails, and a source beside a trace with a limit of its own.</summary>
public sealed class UsageSourceTests
{
    private readonly Source _source = new();

    [Fact]
    public void UnreadableSource_LetsWritesGoOn_UpToTheLimitBetweenTwoChecks()
    {
        var pressure = new MemoryPressure(_source, new() { LimitBytes = 100 }, new SimulatedHeap(), clock: () => 0);

        for (int check = 0; check < 3; check++)
        {
            Assert.Equal((false, true), (pressure.MustReject(100), pressure.MustReject(1)));
            Assert.Throws<IOException>(() => pressure.Check());
        }
    }

    [Fact]
    public void Trace_IsKeptUnderItsOwnLimit_ByEvictingItsOwnCaches()
    {
        var root = new MemoryTrace("store") { LimitBytes = 100_000 };
        _source.Usage = new MemoryUsage(500_000, 10_000_000);
        var pressure = new MemoryPressure(_source, new MemoryPressureOptions { Trace = root });
        using EntryCache inside = new(root);
        using EntryCache outside = new(new MemoryTrace("other"));
        foreach (EntryCache cache in (EntryCache[])[inside, outside])
        {
            pressure.Register(cache);
            cache.Append(Entries(1, 100));
            cache.MarkPersisted(100);
        }

        Assert.Equal(MemoryPressureLevel.Normal, pressure.Check());

        Assert.Equal((50, 100), (inside.Count, outside.Count));
        Assert.Equal((500_000, 10_000_000), (pressure.UsedBytes, pressure.LimitBytes));
        Assert.Equal((true, false), (pressure.MustReject(100_001), pressure.MustReject(60_000)));
        Assert.Equal((25, 100), (inside.Count, outside.Count));
    }

    [Theory]
    [InlineData(95, 10, MemoryPressureLevel.High, 95)]
    [InlineData(10, 850, MemoryPressureLevel.NearHigh, 850)]
    public void HigherLevel_Decides_AndIsPublished(long traced, long measured, MemoryPressureLevel level, long deciding)
    {
        var root = new MemoryTrace($"level-root-{level}") { LimitBytes = 100 };
        root.Add(traced);
        _source.Usage = new MemoryUsage(measured, 1000);
        List<(MemoryPressureLevel, long)> changes = [];
        var pressure = new MemoryPressure(
            _source,
            new MemoryPressureOptions { Trace = root, LevelChanged = (to, usage) => changes.Add((to, usage.UsedBytes)) }
        );
        using var metrics = new MemoryTraceMetrics(root, pressure: pressure);

        pressure.Check();

        Assert.Equal([(level, deciding)], changes);
        Assert.Equal((long)level, Assert.Single(Collect(root, "memtrace.pressure.level")).Value);
        Assert.Equal(measured, Assert.Single(Collect(root, "memtrace.pressure.usage")).Value);
    }

    private sealed class Source : IMemoryUsageSource
    {
        public MemoryUsage? Usage { get; set; }

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => Usage ?? throw new IOException("The usage cannot be read.");
    }
}
