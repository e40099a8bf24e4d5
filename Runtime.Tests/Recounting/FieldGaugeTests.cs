using System.Globalization;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;
using Shop;

namespace MemTrace.Tests.Recounting;

/// <summary>Counts on a node that is named for a field, and gauges without a valid figure.</summary>
public sealed class FieldGaugeTests : WatchTest
{
    private const int Size = 100_000;

    private readonly Broker _broker = new();

    [Fact]
    public void SeededFieldsThatShareBuffers_ThrowExactlyForAnUncountedOne()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(500)), seed =>
        {
            var random = new Random(seed);
            MemoryTrace trace = new ManualTimers().NewRoot();
            Broker[] brokers = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => new Broker())];
            byte[][] bodies = [.. Enumerable.Range(0, 6).Select(_ => new byte[random.Next(128, 9000)])];
            foreach (Broker broker in brokers)
            {
                broker.InFlight.AddRange(bodies.Where(_ => random.Next(2) == 0));
                Array.ForEach(bodies[..random.Next(7)], broker.Ready.Enqueue);
                trace.Child("Broker.InFlight").Gauge(broker, self => self.InFlight.Sum(body => body.Length));
                trace.Child("Broker.Ready").Gauge(broker, self => self.Ready.Sum(body => body.Length));
            }

            trace.Recount(brokers).ThrowIfUncounted(0);
            brokers[0].Poison(new byte[128]);
            Assert.StartsWith("128 bytes are not counted.", MessageOf(trace.Recount(brokers).ThrowIfUncounted));
        });
    }

    [Fact]
    public void SeededCountsOfFields_HideNoOtherHolder_HoweverHighTheyAre()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(500)), seed =>
        {
            var random = new Random(seed);
            MemoryTrace trace = new ManualTimers().NewRoot();
            Broker[] brokers = [.. Enumerable.Range(0, random.Next(1, 30)).Select(_ => new Broker())];
            (bool addsReady, bool addsInFlight) = (random.Next(2) == 0, random.Next(2) == 0);
            foreach (Broker broker in brokers)
            {
                broker.Ready.Enqueue(new byte[random.Next(128, 9000)]);
                broker.InFlight.Add(random.Next(2) == 0 ? broker.Ready.Peek() : new byte[random.Next(128, 9000)]);
                Count(trace.Child("Broker.Ready"), broker, addsReady, broker.Ready.Peek().Length * random.Next(1, 99));
                Count(trace.Child("Broker.InFlight"), broker, addsInFlight, broker.InFlight[0].Length);
            }

            trace.Recount(brokers).ThrowIfUncounted(0);
            brokers[0].Poison(new byte[20_000]);
            Assert.Contains("bytes are not counted.", MessageOf(trace.Recount(brokers).ThrowIfUncounted));
        });

        static void Count(MemoryTrace node, Broker owner, bool adds, long bytes)
        {
            if (adds)
                node.Add(bytes);
            else
                node.Gauge(owner, _ => bytes);
        }
    }

    [Theory]
    [InlineData("ready")]
    [InlineData("Broker.Missing")]
    [InlineData("Lobby.Ready")]
    public void AddOnANodeOfNoFieldThatTheRootsReach_CoversAnyBuffers(string node)
    {
        _broker.Poison(new byte[Size]);
        Root.Child(node).Add(Size);

        Root.Recount(_broker).ThrowIfUncounted(0);
    }

    [Fact]
    public void AddOfAStaticField_CoversOnlyThatField()
    {
        Root.Child("Outbox.Letters").Add(Size);

        Assert.Contains(
            "bytes are not counted.",
            MessageOf(Root.Recount(typeof(Outbox), new byte[Size]).ThrowIfUncounted)
        );
    }

    [Fact]
    public void CountOfAField_CoversWhatLiesBehindItsDelegates()
    {
        byte[] body = new byte[Size];
        var broker = new Broker(new Func<object>(body.Clone));
        Root.Child("Broker.outside").Add(Size);

        Root.Recount(broker).ThrowIfUncounted(0);
    }

    [Fact]
    public void GaugeOfOnlyTheUnsharedBytes_IsEnough_ButAnotherFieldsGaugeIsNot()
    {
        _broker.Retained[0] = new byte[Size];
        _broker.InFlight.AddRange([_broker.Retained[0], new byte[5000]]);
        Gauge("Broker.Retained", Size);
        Gauge("Broker.InFlight", 5000);
        Root.Recount(_broker).ThrowIfUncounted(0);

        _broker.Ready.Enqueue(_broker.Retained[0]);
        Gauge("Broker.Ready", Size);
        _broker.Poison(new byte[30_000]);
        Gauge("Broker.Poisoned", 0);

        Assert.StartsWith("30,000 bytes are not counted.", MessageOf(Root.Recount(_broker).ThrowIfUncounted));
    }

    [Fact]
    public void BuffersThatAWatchHasToo_UseTheGaugeUp()
    {
        _broker.Ready.Enqueue(new byte[Size]);
        Gauge("Broker.Ready", Size);
        Watch("cache", _broker.Ready.Peek(), WatchKind.Cache);
        _broker.Poison(new byte[30_000]);

        Assert.StartsWith("30,000 bytes are not counted.", MessageOf(Root.Recount(_broker).ThrowIfUncounted));
    }

    [Fact]
    public void FieldThatTurnsOverDuringTheRecount_StaysCovered()
    {
        Gauge("Broker.Retained", Size);

        // A recount calls this function before and after it has listed the field's buffers.
        Root.Watch(this, _ => (_broker.Retained[0] = new byte[Size]).Length.ToString(CultureInfo.InvariantCulture));

        Root.Recount(_broker).ThrowIfUncounted(0);
    }

    [Fact]
    public void ReferenceBackToTheOwner_AddsNothingToTheField()
    {
        List<object> outside = [];
        var broker = new Broker(outside);
        outside.Add(broker);
        broker.Poison(new byte[Size]);
        Root.Child("Broker.Poisoned").Gauge(broker, _ => Size);
        Root.Child("Broker.outside").Gauge(broker, _ => 30_000);

        Assert.Matches(
            "^29,9.. bytes are not counted",
            MessageOf(Root.Recount(broker, new byte[30_000]).ThrowIfUncounted)
        );
    }

    [Fact]
    public void GaugeAboveAllThatTheRootsHold_IsOvercounted()
    {
        Gauge("Broker.Ready", Size);
        MemoryRecount recount = Root.Recount(_broker);

        Assert.StartsWith(
            $"A gauge of 'root/Broker.Ready' counts 100,000 bytes, and the roots hold {recount.HeldBytes}.\n",
            MessageOf(recount.ThrowIfOvercounted)
        );
        recount.ThrowIfOvercounted(Size - recount.HeldBytes);
        Root.Recount(new object()).ThrowIfOvercounted(0);
    }

    [Theory]
    [InlineData("ready")]
    [InlineData("Broker.Missing")]
    [InlineData("Lobby.Ready")]
    public void GaugeOnAnotherNode_IsNeverOvercounted(string node)
    {
        Gauge(node, Size);

        Root.Recount(_broker).ThrowIfOvercounted(0);
    }

    [Fact]
    public void InheritedAndStaticFields_HaveTheNamesThatFixesWrite()
    {
        var spool = new FastSpool();
        Root.Child("Spool.Jobs").Gauge(spool, _ => Size);
        Root.Child("Outbox.Letters").Gauge(typeof(Outbox), _ => Size);

        Assert.StartsWith("A gauge of 'root/Spool.Jobs'", MessageOf(Root.Recount(spool).ThrowIfOvercounted));
        Assert.StartsWith(
            "A gauge of 'root/Outbox.Letters'",
            MessageOf(Root.Recount(typeof(Outbox)).ThrowIfOvercounted)
        );
    }

    [Fact]
    public void FieldThatCannotBeRead_LeavesItsGaugeToOtherBuffers()
    {
        Root.Child("BrokenStatics.Table").Gauge(typeof(BrokenStatics), _ => Size);

        Root.Recount(new byte[Size]).ThrowIfUncounted(0);
    }

    [Theory]
    [InlineData(false, "The gauge is negative.")]
    [InlineData(true, "The function has thrown InvalidDataException.")]
    public void GaugeWithoutAValidFigure_FailsBothAssertions_IfTheRootsReachItsOwner(bool throws, string reason)
    {
        Root.Child("meter").Gauge(_broker, _ => throws ? throw new InvalidDataException() : -1);
        MemoryRecount reaching = Root.Recount(new List<Broker> { _broker });
        MemoryRecount other = Root.Recount(new Broker());

        string expected = $"A gauge of 'root/meter' has no valid figure. {reason}";
        Assert.Equal(expected, MessageOf(reaching.ThrowIfUncounted));
        Assert.Equal(expected, MessageOf(reaching.ThrowIfOvercounted));
        other.ThrowIfUncounted();
        other.ThrowIfOvercounted();
    }

    private static string MessageOf(Action<long> assertion) =>
        Assert.Throws<MemoryMismatchException>(() => assertion(0)).Message;

    private void Gauge(string node, long bytes) => Root.Child(node).Gauge(_broker, _ => bytes);

    private static class Outbox
    {
        public static List<byte[]> Letters { get; } = [];
    }
}
