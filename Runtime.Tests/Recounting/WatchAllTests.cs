using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using MemTrace.Tests.Watches;
using Shop;

namespace MemTrace.Tests.Recounting;

public sealed class WatchAllTests : WatchTest
{
    private const int Size = 1 << 20;

    private static Action? s_duringReading;

    // A field keeps it alive.
    private readonly Engine _engine = new(Size);

    [Fact]
    public void Timer_SeesAFieldThatFillsLater()
    {
        using IDisposable watch = Root.WatchAll(_engine);
        Assert.Null(Root.LastRecount);
        Assert.Single(Timers.Running).Fire();
        long before = Root.TotalBytes;

        _engine.Store.Index.Capacity = Size;
        Timers.Running[0].Fire();

        Assert.InRange(before, Size, Size + 200);
        Assert.Equal(before + 4 * Size, Root.TotalBytes);
        Assert.Equal("Store.Index", Root.LastRecount!.Holders[0].Name);
        Assert.Null(Root.Child("a").LastRecount);
    }

    [Fact]
    public void AfterEachReading_TheTotalIsTheHigherOfHeldAndCounted()
    {
        var random = new Random(1);
        (long gauged, long added) = (0, 0);
        using IDisposable all = Root.WatchAll(_engine);
        using IDisposable field = Root.Child("field").Watch(_engine.Store, static self => self.Index);
        using IDisposable gauge = Root.Child("gauge").Gauge(_engine, _ => gauged);
        for (int step = 0; step < 200; step++)
        {
            _engine.Store.Index.Capacity = 2 * random.Next(1, Size / 8);
            Root.Child("added").Subtract(added);
            Root.Child("added").Add(added = random.Next(Size));
            gauged = random.Next(Size);

            long counted = Measure("field", "gauge", "added").Sum();

            long held = Size + 4L * _engine.Store.Index.Capacity + 136;
            Assert.Equal((held, counted), (Root.LastRecount!.HeldBytes, Root.LastRecount.CountedBytes));
            Assert.Equal(Math.Max(held, counted), Root.TotalBytes);
        }
    }

    [Fact]
    public void BytesThatAreSubtractedDuringAReading_AreNotChargedAgain()
    {
        Root.Add(2 * Size);
        s_duringReading = () => Root.Subtract(2 * Size);
        using IDisposable watch = Root.WatchAll(_engine, typeof(ReadingHook));

        Root.Measure();

        Assert.Equal(0, Root.TotalBytes);
    }

    [Fact]
    public void ItsBytes_AreNoCountForAnAssertion()
    {
        using IDisposable watch = Root.WatchAll(_engine);

        MemoryRecount recount = Root.Recount(_engine);

        Assert.Equal((0, recount.HeldBytes), (recount.CountedBytes, Root.TotalBytes));
        Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted());
        Assert.Throws<MemoryMismatchException>(() => Root.LastRecount!.ThrowIfUncounted());
    }

    [Fact]
    public void SeveralCalls_ShareOneWalk_AndEndSeparately()
    {
        byte[] other = new byte[2 * Size];
        IDisposable first = Root.WatchAll(_engine, other);
        IDisposable second = Root.WatchAll(_engine.Store);
        Root.Measure();
        Assert.Equal((3, 3), (Root.TotalBytes / Size, Root.LastRecount!.RootCount));

        first.Dispose();
        Root.Measure();
        Assert.Equal((1, 1), (Root.TotalBytes / Size, Root.LastRecount.RootCount));

        second.Dispose();
        Assert.Equal((0, 0, 0), (Root.TotalBytes, Root.LastRecount.HeldBytes, Root.LastRecount.RootCount));
        Assert.Single(Timers.Running).Fire();
        Assert.Empty(Timers.Running);
        GC.KeepAlive(other);
    }

    [Fact]
    public void NeitherAWatchNorAResult_KeepsARootAlive()
    {
        (WeakReference root, MemoryRecount recount) = WatchAnEngine();

        GC.Collect();
        Root.Measure();

        Assert.False(root.IsAlive);
        Assert.Equal((0, 0), (Root.TotalBytes, Root.LastRecount!.RootCount));
        Assert.Equal("Store.Backlog", recount.Holders[0].Name);
    }

    [Fact]
    public void ItsBytes_CountTowardALimit_UnlessThatIsTurnedOff()
    {
        Root.LimitBytes = Size;
        using IDisposable watch = Root.WatchAll(_engine);
        Root.Measure();
        Assert.False(Root.TryAdd(1));

        Root.LimitsWatchedBytes = false;

        Assert.True(Root.TryAdd(1));
    }

    [Fact]
    public void Metric_HasTheTwentyLargestHolders_AndTheRestAsOther()
    {
        MemoryTrace root = Timers.NewRoot("holder-root");
        using var metrics = new MemoryTraceMetrics(root);
        Assert.Empty(CollectHolders(root));
        var wide = new Wide();
        using IDisposable watch = root.WatchAll(wide);
        root.Measure();

        Dictionary<string, long> series = CollectHolders(root);

        Assert.Equal((21, root.TotalBytes), (series.Count, series.Values.Sum()));
        Assert.Equal((BlockBytes, 2 * BlockBytes + 192), (series["Wide.T"], series["other"]));
        GC.KeepAlive(wide);
    }

    private static Dictionary<string, long> CollectHolders(MemoryTrace root)
    {
        Dictionary<string, long> series = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Name == "memtrace.holder.usage")
                self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>(
            (_, bytes, tags, _) =>
            {
                Dictionary<string, object?> byName = new(tags.ToArray());
                if (root.Name.Equals(byName["trace"]))
                    series.Add((string)byName["holder"]!, bytes);
            }
        );
        listener.Start();
        listener.RecordObservableInstruments();
        return series;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (WeakReference Root, MemoryRecount Recount) WatchAnEngine()
    {
        var engine = new Engine(Size);
        Root.WatchAll(engine);
        return (new WeakReference(engine), Root.Recount(engine));
    }

    private static class ReadingHook
    {
        public static readonly object Value = new();

        static ReadingHook() => s_duringReading!();
    }

    private sealed class Wide
    {
        // csharpier-ignore
        public readonly byte[] A = Block(), B = Block(), C = Block(), D = Block(), E = Block(), F = Block(), G = Block(), H = Block(),
            I = Block(), J = Block(), K = Block(), L = Block(), M = Block(), N = Block(), O = Block(), P = Block(),
            Q = Block(), R = Block(), S = Block(), T = Block(), U = Block(), V = Block();
    }
}
