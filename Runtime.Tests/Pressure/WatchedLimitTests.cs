using MemTrace.Tests.Measuring;
using static MemTrace.Tests.Pressure.WatchedLimitSimulation;

namespace MemTrace.Tests.Pressure;

/// <summary>A limit on watched bytes holds, although checks are more frequent than readings.</summary>
public sealed class WatchedLimitTests : MeasuringTest
{
    private const int Request = 1000;

    private readonly List<byte[]> _uploads = [];

    public WatchedLimitTests() => (Root.LimitBytes, Root.LimitsWatchedBytes) = (100 * Request, true);

    [Fact]
    public void SeededServers_PassTheirLimitByAtMostOneCheck_AndServeAgain()
    {
        int filled = 0;
        int seeds = LongTests.Scale(1000);
        for (int seed = 0; seed < seeds; seed++)
        {
            var server = new WatchedLimitSimulation(seed);
            server.Run(steps: 1500);
            Assert.True(
                server.PeakStoredBytes <= LimitBytes + server.LargestCheckBytes,
                $"Seed {seed} has passed the limit."
            );
            filled += server.PeakStoredBytes > 0.95 * LimitBytes ? 1 : 0;

            // Requests that keep nothing need one reading that has the empty store. After that, collections suffice.
            server.Keeps = false;
            server.DropAll();
            server.Read(fails: false);
            for (int check = 0; check < 400; check++)
            {
                server.Collect();
                server.Check();
                Assert.True(server.TryRequest(), $"Seed {seed} refuses a request that keeps nothing.");
            }
        }

        Assert.InRange(filled, 0.9 * seeds, seeds);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Checks_GiveTheSameRoomAwayOnlyOnce_UntilALaterReadingHasEnded(bool watchesAll)
    {
        _ = watchesAll ? Root.WatchAll(_uploads) : Root.Child("a").Watch(this, static self => self._uploads);
        var pressure = new MemoryPressure(new TraceMemoryUsage(Root), new() { RequestsCollections = false });
        Root.Measure();
        Timers.HeapBytes = long.MaxValue;

        Assert.Equal([99, 0, 0], [Flood(pressure), Flood(pressure), Flood(pressure)]);

        Root.Measure();
        Assert.Equal(99, Flood(pressure));
    }

    [Fact]
    public void BytesThatAreEvictedAfterAReading_MakeRoomOnlyOnce()
    {
        _uploads.Add(new byte[60 * Request]);
        Root.Add(60 * Request);
        Root.WatchAll(_uploads);
        var pressure = new MemoryPressure(new TraceMemoryUsage(Root), new() { RequestsCollections = false });
        Root.Measure();
        Root.Subtract(60 * Request);

        int admitted = Flood(pressure);
        Timers.HeapBytes = Root.TotalBytes + admitted * Request;

        Assert.Equal((99, 0), (admitted, Flood(pressure)));
    }

    [Fact]
    public void WatchedBytesThatCountTowardNoLimit_HoldUpNoRequest()
    {
        Root.LimitsWatchedBytes = false;
        Root.WatchAll(_uploads);
        var pressure = new MemoryPressure(new TraceMemoryUsage(Root));
        Timers.HeapBytes = long.MaxValue;

        Assert.Equal([100, 100], [Flood(pressure), Flood(pressure)]);
    }

    private static int Flood(MemoryPressure pressure)
    {
        pressure.Check();
        return Enumerable.Range(0, 1000).Count(_ => !pressure.MustReject(Request));
    }
}
