using MemTrace.Tests.Growth;
using MemTrace.Tests.Subject;

namespace MemTrace.Tests.Watches;

/// <summary>The gauge of a field, beside a watch that has the same buffers.</summary>
public sealed class GaugeOverlapTests : WatchTest
{
    private const int Size = 1 << 20;
    private const string Field = "Broker.InFlight";

    private readonly Broker _broker = new();

    [Theory]
    [InlineData(Field, 1, 2)]
    [InlineData(Field, 2, 2)]
    [InlineData(Field, 3, 3)]
    [InlineData("native", 3, 5)]
    public void OneOwnersGaugeAndWatch_CountAsTheLarger_OnANodeOfItsField(string node, int gauged, int total)
    {
        _broker.InFlight.Add(new byte[2 * Size]);
        Root.Child(node).Gauge(_broker, _ => gauged * Size);
        Root.Child(node).Watch(_broker, self => self.InFlight);

        Assert.Equal(total, Measure(node)[0] / Size);
    }

    [Theory]
    [InlineData(Field, 1, 4)]
    [InlineData(Field, 4, 4)]
    [InlineData(Field, 5, 5)]
    [InlineData("native", 4, 8)]
    [InlineData("Broker.Missing", 4, 8)]
    public void AddAndTheWatchesOfAllOwners_CountAsTheLarger_OnANodeOfTheirField(string node, int added, int total)
    {
        Broker[] brokers = [_broker, new()];
        Root.Child(node).Add(added * Size);
        foreach (Broker broker in brokers)
        {
            broker.InFlight.Add(new byte[2 * Size]);
            Root.Child(node).Watch(broker, self => self.InFlight);
        }

        Assert.Equal(total, Measure(node)[0] / Size);
        GC.KeepAlive(brokers);
    }

    [Fact]
    public void AddAndAWatchInAnInitializer_CountAsTheLarger()
    {
        Root.Child(Field).Watch(_broker.InFlight).Add(new byte[2 * Size]);
        Root.Child(Field).Add(2 * Size);

        Assert.Equal(2, Measure(Field)[0] / Size);
    }

    [Fact]
    public void GaugeOfAnotherOwner_IsAdded()
    {
        var other = new Broker();
        _broker.InFlight.Add(new byte[2 * Size]);
        other.InFlight.Add(new byte[Size]);
        Root.Child(Field).Gauge(other, _ => Size);
        Root.Child(Field).Watch(_broker, self => self.InFlight);

        Assert.Equal(3, Measure(Field)[0] / Size);
        GC.KeepAlive(other);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void BufferThatAnotherWatchHas_CountsOnce_WhetherOrNotTheGaugeIncludesIt(int gauged)
    {
        byte[] shared = new byte[2 * Size];
        _broker.InFlight.AddRange([shared, new byte[Size]]);
        Root.Child(Field).Gauge(_broker, _ => gauged * Size);
        Watch("cache", new[] { shared, new byte[4 * Size] }, WatchKind.Cache);
        Watch("apart", new byte[8 * Size]);

        Assert.Equal([gauged, 7 - gauged, 8], Measure(Field, "cache", "apart").Select(bytes => bytes / Size));
    }

    [Fact]
    public void GaugeOfAStructField_HasAllItsReferences()
    {
        var pair = new Pair((new byte[Size], new byte[Size]));
        Root.Child("Pair.Buffers").Gauge(pair, _ => 2 * Size);
        Watch("both", new[] { pair.Buffers.First, pair.Buffers.Second });

        Root.Measure();

        Assert.Equal(2, Root.TotalBytes / Size);
        GC.KeepAlive(pair);
    }

    [Theory]
    [InlineData(1000, 0)]
    [InlineData(1300, 300)]
    public void RepeatedWork_OnAFieldWithBoth_DriftsOnlyByWhatTheGaugeHasTooMuch(int counted, int drift)
    {
        Root.Child(Field).Gauge(_broker, self => counted * self.InFlight.Count);
        Root.Child(Field).Watch(_broker, self => self.InFlight);

        MemoryGrowth growth = Root.Repeat(() => _broker.InFlight.Add(Block()), _broker);

        Assert.Equal(Field, Assert.Single(growth.Holders).Name);
        Assert.InRange(growth.DriftBytesPerRun, 0.8 * drift, drift);
    }

    [Fact]
    public void RepeatedWork_ThatDrainsAFieldWithBoth_Passes()
    {
        _broker.InFlight.AddRange(Enumerable.Range(0, 200).Select(_ => Block()));
        Root.Child(Field).Gauge(_broker, self => 1000 * self.InFlight.Count);
        Root.Child(Field).Watch(_broker, self => self.InFlight);

        Assert.Null(Root.Repeat(() => _broker.InFlight.RemoveAt(0), _broker).Failure());
    }

    private sealed record Pair((byte[] First, byte[] Second) Buffers);
}
