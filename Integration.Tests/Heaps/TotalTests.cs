using System.Globalization;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

/// <summary>With <see cref="MemoryTrace.WatchAll"/>, the total has each byte once, wherever the program keeps it.</summary>
public sealed class TotalTests : WatchTest
{
    private const int Size = 1 << 20;

    [Fact]
    public async Task SeededPrograms_AreWithinFivePercentOfAPlainWalk()
    {
        int seeds = LongTests.Scale(2000);

        string[] lines = await SubjectProcess.RunAsync("totals", $"MEMTRACE_SEEDS={seeds}");

        Assert.Equal(seeds, lines.Length);
        Assert.All(lines, line =>
        {
            double[] figures = Array.ConvertAll(line.Split(' '), one =>
                double.Parse(one, CultureInfo.InvariantCulture)
            );
            Assert.InRange(figures[1] / figures[2], 0.95, 1.05);
        });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void CountOutsideTheRoots_HidesNothingInside_AndItsOwnerNamesARow(bool isGauge)
    {
        (var outside, byte[] inside) = (new Broker(), new byte[2 * Size]);
        outside.Poison(new byte[3 * Size]);
        using IDisposable all = Root.WatchAll(inside);
        using IDisposable count = isGauge
            ? Root.Gauge(outside, _ => 3 * Size)
            : Root.Watch(outside, self => self.Poisoned);

        Root.Measure();

        MemoryRecount recount = Root.LastRecount!;
        Assert.Equal((5, "Broker.Poisoned", 1), (Root.TotalBytes / Size, recount.Holders[0].Name, recount.RootCount));
        GC.KeepAlive((outside, inside));
    }

    [Fact]
    public void WatchedValueThatItsOwnerLacks_HidesNothing()
    {
        (byte[] watched, byte[] inside) = (new byte[3 * Size], new byte[2 * Size]);
        using IDisposable all = Root.WatchAll(inside);
        using IDisposable watch = Root.Watch(typeof(TotalTests), _ => watched);

        Root.Measure();

        Assert.Equal(5, Root.TotalBytes / Size);
        GC.KeepAlive(inside);
    }

    [Fact]
    public void OwnersThatTheRootsReach_StayInTheirRow()
    {
        var services = new Cluster([.. Enumerable.Range(0, 20).Select(_ => new Broker(new byte[Size]))]);
        using IDisposable all = Root.WatchAll(services);
        foreach (Broker broker in services.Brokers)
            Root.Gauge(broker, _ => 1);

        Root.Measure();

        Assert.Equal(
            ("Cluster.Brokers", 20),
            (Root.LastRecount!.Holders[0].Name, Root.LastRecount.Holders[0].Bytes / Size)
        );
        GC.KeepAlive(services);
    }

    private sealed record Cluster(Broker[] Brokers);
}
