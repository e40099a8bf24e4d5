using System.Diagnostics.Metrics;
using static MemTrace.Tests.Support.CacheScenario;
using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Tests.Tracing;

public sealed class MetricSeriesTests
{
    [Fact]
    public void ManyGroups_GetABoundedNumberOfSeries_ThatSumToTheTotal()
    {
        var root = new MemoryTrace("wide-root");
        for (int group = 0; group < 5_000; group++)
            root.Child($"{group}").Add(1);
        using var metrics = new MemoryTraceMetrics(root);

        var usage = Collect(root, "memtrace.usage");

        Assert.Equal(250, usage.Keys.Select(key => key.Trace).Distinct().Count());
        Assert.Equal(5_000, usage.Values.Sum());
    }

    [Fact]
    public void Counters_NeverFall_WhenANodeIsRemovedAndItsPlaceIsFree()
    {
        var root = new MemoryTrace("churn-root");
        foreach (string name in (string[])["first", "second"])
        {
            using var cache = new EntryCache(root.Child(name));
            cache.TryGetEntry(1, out _);
        }

        using var metrics = new MemoryTraceMetrics(root) { MaxNodes = 2 };
        Assert.Equal(1, Collect(root, "memtrace.cache.misses")[("churn-root", "")]);

        root.Remove("first");
        root.Child("third");

        var misses = Collect(root, "memtrace.cache.misses");
        Assert.Equal((2, 1, 0), (misses.Count, misses[("churn-root", "")], misses[("churn-root/third", "")]));
    }

    [Fact]
    public void RemovedNodes_AddToTheirAncestor_OnlyWhatTheirOwnSeriesNeverShowed()
    {
        var root = new MemoryTrace("heir-root");
        using var metrics = new MemoryTraceMetrics(root, depth: 2);
        Miss(root.Child("tenant"), times: 100);
        Miss(root.Child("tenant").Child("a"), times: 10);
        Miss(root.Child("tenant").Child("b"), times: 1000);
        Assert.Equal(1110, Collect(root, "memtrace.cache.misses").Values.Sum());
        root.Child("tenant").Remove("b");
        Assert.Equal(100, Collect(root, "memtrace.cache.misses")[("heir-root/tenant", "")]);

        Miss(root.Child("tenant").Child("a"), times: 3);
        root.Remove("tenant");

        Assert.Equal(3, Assert.Single(Collect(root, "memtrace.cache.misses")).Value);
        Assert.Equal(1113, root.GetStatistics().Misses);
    }

    [Fact]
    public void NodeThatIsReplacedBetweenTwoScrapes_ContinuesItsSeries()
    {
        var root = new MemoryTrace("replaced-root");
        using var metrics = new MemoryTraceMetrics(root);
        Miss(root.Child("group"), times: 10);
        Collect(root, "memtrace.cache.misses");

        root.Remove("group");
        Miss(root.Child("group"), times: 2);

        var misses = Collect(root, "memtrace.cache.misses");
        Assert.Equal((0, 12), (misses[("replaced-root", "")], misses[("replaced-root/group", "")]));
    }

    [Fact]
    public void PublishedNodeThatIsRemoved_KeepsAllItsSeries()
    {
        var parent = new MemoryTrace("store");
        MemoryTrace root = parent.Child("removed-root");
        using var metrics = new MemoryTraceMetrics(root);
        Miss(root, times: 1);
        Miss(root.Child("group"), times: 2);
        Collect(root, "memtrace.cache.misses");

        parent.Remove(root.Name);

        Assert.Equal([1, 2], Collect(root, "memtrace.cache.misses").Values.Order());
    }

    [Fact]
    public void InstrumentsOfOneScrape_ShareOneWalkOfALargeTree()
    {
        var root = new MemoryTrace("store");
        for (int group = 0; group < 1_000; group++)
            root.Child($"{group}");
        var scrape = new MetricScrape(new MetricSeries(root, depth: 0));

        // A thread that is paused between two instruments starts a new scrape, so one of several must show it.
        Assert.Contains(Enumerable.Range(0, 20), _ => scrape.Read("first", 1) == scrape.Read("second", 1));
        root.Add(7);
        Assert.Equal(7, scrape.Read("second", 1)[0].Reading.Added);
    }

    [Fact]
    public void WaitingAndRefusedRequests_ArePublished()
    {
        var root = new MemoryTrace("waiting-root") { LimitBytes = 10 };
        using var metrics = new MemoryTraceMetrics(root);
        MemoryTrace group = root.Child("group");
        Assert.True(group.TryReserve(8, out MemoryReservation? held));

        Assert.False(group.TryReserve(3, out _));
        Assert.False(held.TryResize(11));
        Assert.True(group.ReserveAsync(11, TestContext.Current.CancellationToken).AsTask().IsFaulted);
        Task waiting = group.ReserveAsync(5, TestContext.Current.CancellationToken).AsTask();

        Assert.Equal((1, 3), (Of("waiting"), Of("refused")));
        held.Dispose();
        Assert.Equal((0, 3, true), (Of("waiting"), Of("refused"), waiting.IsCompletedSuccessfully));

        long Of(string name) => Collect(root, $"memtrace.reservations.{name}")[("waiting-root/group", "")];
    }

    [Fact]
    public void SlashesInNames_DoNotMergeSeries()
    {
        var root = new MemoryTrace("slash-root");
        root.Child("a/b").Add(1);
        root.Child("a").Child("b").Add(2);
        root.Child(@"a\").Child("b").Add(4);
        using var metrics = new MemoryTraceMetrics(root, depth: 2);

        var usage = Collect(root, "memtrace.usage");

        Assert.Equal((1, 7), (usage[(@"slash-root/a\/b", "added")], usage.Values.Sum()));
    }

    [Fact]
    public void SecondDisposeAndReservations_ArePublished()
    {
        var root = new MemoryTrace("twice-root");
        using var cache = new EntryCache(root);
        cache.Append(Entries(1, 1));
        using (CachedEntries copy = cache.CopyRange(1, 2))
            copy.Dispose();
        Assert.True(root.TryReserve(7, out _));
        using var metrics = new MemoryTraceMetrics(root);

        Assert.Equal(1, Collect(root, "memtrace.copies.disposed_twice").Values.Sum());
        Assert.Equal(7, Collect(root, "memtrace.usage")[("twice-root", "reserved")]);
    }

    [Fact]
    public void SecondDispose_AfterTheGroupIsRemoved_CountsInItsParent()
    {
        var root = new MemoryTrace("late-root");
        var cache = new EntryCache(root.Child("group"));
        cache.Append(Entries(1, 1));
        CachedEntries copy = cache.CopyRange(1, 2);
        copy.Dispose();
        cache.Dispose();
        root.Remove("group");
        using var metrics = new MemoryTraceMetrics(root);

        copy.Dispose();

        Assert.Equal(1, Collect(root, "memtrace.copies.disposed_twice")[("late-root", "")]);
    }

    [Fact]
    public void Dispose_StopsEveryInstrument_OfAMeterThatAFactoryOwns()
    {
        var root = new MemoryTrace("factory-root");
        var pressure = new MemoryPressure(new TraceMemoryUsage(root, 10));
        using var factory = new Factory();
        var metrics = new MemoryTraceMetrics(root, pressure: pressure, meterFactory: factory);
        Assert.NotEmpty(Collect(root, "memtrace.rejections"));

        metrics.Dispose();

        Assert.Empty(Collect(root, "memtrace.usage"));
        Assert.Empty(Collect(root, "memtrace.rejections"));
    }

    private static void Miss(MemoryTrace node, int times)
    {
        using var cache = new EntryCache(node);
        for (int lookup = 0; lookup < times; lookup++)
            cache.TryGetTerm(1, out _);
    }

    // As in dependency injection, the meter ignores Dispose and ends with its factory.
    private sealed class Factory : IMeterFactory
    {
        private readonly OwnedMeter _meter = new();

        public Meter Create(MeterOptions options) => _meter;

        public void Dispose() => _meter.End();

        private sealed class OwnedMeter() : Meter(MemoryTraceMetrics.MeterName)
        {
            public void End() => base.Dispose(disposing: true);

            protected override void Dispose(bool disposing) { }
        }
    }
}
