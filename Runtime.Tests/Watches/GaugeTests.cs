using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Tests.Watches;

public sealed class GaugeTests : WatchTest
{
    private long _bytes = 100;

    [Fact]
    public void Gauges_AddUp_AreNoLeak_AndLeaveWhenDisposed()
    {
        IDisposable first = Gauge();
        Gauge();
        Assert.Equal([200], Measure("a"));
        Root.ThrowIfLeaked();

        first.Dispose();
        first.Dispose();
        Assert.Equal(100, Root.GetStatistics().TotalBytes);

        _bytes = 7;
        Assert.Equal([7], Measure("a"));
        Assert.Equal(200, Root.PeakBytes);
    }

    [Fact]
    public async Task Gauge_HoldsUpAReservation_UntilItFalls()
    {
        Gauge();
        Root.Measure();
        Root.LimitBytes = 100;
        ValueTask<MemoryReservation> request = Root.ReserveAsync(60, TestContext.Current.CancellationToken);
        Assert.Single(Root.FindWaiters());

        _bytes = 40;
        Root.Measure();

        Assert.Empty(Root.FindWaiters());
        (await request).Dispose();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void FunctionThatThrowsOrIsNegative_KeepsItsLastFigure_AsIncomplete(long divisor)
    {
        Root.Child("a").Gauge(this, self => 500 / self._bytes);
        Root.Measure();
        MemoryTraceSnapshot complete = Root.Snapshot();

        _bytes = divisor;
        Assert.Equal([5], Measure("a"));
        Assert.True(Root.GetStatistics().IsIncomplete);
        Assert.True(complete.Since(Root.Snapshot()).IsIncomplete);
        Assert.NotEqual(complete, Root.Snapshot());
        Assert.Equal("a (incomplete)  5\n", Root.Child("a").Snapshot().ToString());
        Assert.Equal(
            """{"name":"a","ownBytes":5,"totalBytes":5,"measuredBytes":5,"isIncomplete":true}""",
            Root.Child("a").Snapshot().ToJson()
        );

        _bytes = 100;
        Root.Measure();
        Assert.Equal(complete, Root.Snapshot());
        Assert.Equal("a (measured)  5\n", Root.Child("a").Snapshot().ToString());
    }

    [Fact]
    public void HugeGauges_Saturate_AndRecover()
    {
        (Root.LimitBytes, _bytes) = (10, long.MaxValue);
        Gauge();
        Gauge();
        Assert.Equal([long.MaxValue], Measure("a"));

        _bytes = 1;
        Root.Measure();
        Assert.Equal(2, Root.TotalBytes);
    }

    [Fact]
    public void BytesThatMove_SetNoPeak()
    {
        Root.LimitBytes = 1000;
        Root.Gauge(this, self => 100 - self._bytes);
        Gauge();
        Root.Measure();

        _bytes = 0;
        Root.Measure();

        Assert.Equal(100, Root.PeakBytes);
    }

    [Fact]
    public void SlowReading_NeitherBlocksNorOverwritesALaterOne()
    {
        int calls = 0;
        Root.Child("a").Gauge(this, Read);

        Assert.Equal([2], Measure("a"));
        Assert.False(Root.Snapshot().IsIncomplete);

        long Read(GaugeTests _)
        {
            if (++calls > 1)
                return calls;

            var later = new Thread(Root.Measure);
            later.Start();
            return later.Join(TimeSpan.FromMinutes(1)) ? 1 : -1;
        }
    }

    [Fact]
    public void FunctionThatMeasures_DoesNotRecurse()
    {
        Root.Child("a").Gauge(this, self => self.Measure("a")[0] + 1);

        Assert.Equal([1], Measure("a"));
    }

    [Fact]
    public void RemovedNode_EndsItsRegistrations_AndTakesNoMore()
    {
        MemoryTrace node = Root.Child("a");
        Root.LimitBytes = 1000;
        Gauge();
        Assert.True(Root.Remove("a"));

        Timers.Running[0].Fire();

        Assert.Equal((0, 0), (Root.TotalBytes, Timers.Running.Count));
        Assert.Throws<InvalidOperationException>(() => node.Gauge(this, _ => 1));
        Assert.Throws<InvalidOperationException>(() => node.Watch(this));
    }

    [Fact]
    public void BadArguments_AreNamed()
    {
        Assert.Throws<ArgumentNullException>("owner", () => Root.Gauge<object>(null!, _ => 1));
        Assert.Throws<ArgumentNullException>("bytes", () => Root.Gauge(this, null!));
        Assert.Throws<ArgumentNullException>("owner", () => Root.Watch<object>(null!, _ => 1));
        Assert.Throws<ArgumentNullException>("field", () => Root.Watch(this, null!));
        Assert.Throws<ArgumentNullException>("collection", () => Root.Watch<object>(null!));
        Assert.Throws<ArgumentOutOfRangeException>("kind", () => Root.Watch(this, (WatchKind)3));
    }

    [Theory]
    [InlineData(17, "measured")]
    [InlineData(16, "added")]
    public void Metrics_HaveTheBytes_WithinTheirBudget(int maxSeries, string part)
    {
        MemoryTrace root = Timers.NewRoot("gauge-root");
        using var metrics = new MemoryTraceMetrics(root) { MaxSeries = maxSeries };
        root.Child("a").Gauge(this, _ => 5);
        root.Measure();

        var usage = Collect(root, "memtrace.usage");

        Assert.Equal((5, 5), (usage[("gauge-root/a", part)], usage.Values.Sum()));
    }

    [Fact]
    public void IncompleteNode_IsFound_AndHasAMetric()
    {
        MemoryTrace root = Timers.NewRoot("incomplete-root");
        using var metrics = new MemoryTraceMetrics(root);
        Assert.Empty(Collect(root, "memtrace.incomplete"));
        Assert.Empty(root.FindIncompleteNodes());
        root.Child("empty").Gauge(this, _ => 0);
        root.Child("a").Child("broken").Gauge(this, _ => -1);
        root.Measure();

        var incomplete = Collect(root, "memtrace.incomplete");

        Assert.Equal((1, 0), (incomplete[("incomplete-root/a", "")], incomplete[("incomplete-root/empty", "")]));
        Assert.Equal("broken", Assert.Single(root.FindIncompleteNodes()).Name);
        Assert.Empty(root.Child("empty").FindIncompleteNodes());
        Assert.True(root.Remove("a"));
        Assert.Empty(root.FindIncompleteNodes());
    }

    private IDisposable Gauge() => Root.Child("a").Gauge(this, static self => self._bytes);
}
