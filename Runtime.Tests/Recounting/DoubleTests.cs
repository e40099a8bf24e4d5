using System.Collections;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;
using NSubstitute;

namespace MemTrace.Tests.Recounting;

/// <summary>What only test doubles keep has no buffers. The program's holders beside and behind them still do.</summary>
public sealed class DoubleTests : WatchTest
{
    private const int Size = 100_000;

    private static readonly Dictionary<string, Func<byte[], object>> s_noDoubles = new()
    {
        ["plain"] = body => new Plain([body]),
        ["disposable and comparable"] = body => new Comparable([body]),
        ["collection"] = body => new Bag([body]),
        ["type of MemTrace"] = body => new Source([body]),
        ["interface of its own assembly"] = body => new Local([body]),
    };

    private interface ILocal;

    public static TheoryData<string> Names => [.. Doubles.ByName.Keys];

    public static TheoryData<string> NoDoubles => [.. s_noDoubles.Keys];

    [Theory, MemberData(nameof(Names))]
    public void Double_HasNoBuffers_AndAFaultBesideItStillThrows(string name)
    {
        Action<byte[]> keep = Doubles.ByName[name]();
        var broker = new Broker(keep);
        keep(new byte[Size]);
        MemoryRecount correct = Root.Recount(broker);
        correct.ThrowIfUncounted(0);
        Assert.InRange(correct.HeldBytes, Size, long.MaxValue);

        // The program claims the body first, although the double has it too.
        broker.Poison(new byte[30_000]);
        keep(broker.Poisoned.Peek());

        Assert.Matches(
            $@"^30,000 bytes are not counted\. That is the size of Broker\.Poisoned\.\n(.*\n)*Left out as test doubles: .*{name}",
            MessageOf(broker)
        );
    }

    [Theory, MemberData(nameof(NoDoubles))]
    public void ClassThatReplacesNothing_IsNoDouble(string kind) =>
        Assert.StartsWith("100,000 bytes are not counted.", MessageOf(new Broker(s_noDoubles[kind](new byte[Size]))));

    [Fact]
    public void WithoutAClassOfTheProgram_NothingIsADouble()
    {
        var stream = new FakeStream { Capacity = Size };

        Assert.StartsWith("100,000 bytes are not counted. That is the size of FakeStream._buffer.", MessageOf(stream));
        Root.Recount(stream, typeof(Broker)).ThrowIfUncounted(0);
    }

    [Fact]
    public void FieldThatADoubleInheritsFromTheProgram_StillCounts()
    {
        Connection[] connections = [new FakeConnection(), new Moq.Mock<Connection>().Object];
        foreach (Connection connection in connections)
        {
            connection.Write(new byte[Size]);
            connection.Unsent.Enqueue(new byte[15_000]);
        }

        Assert.StartsWith(
            "30,000 bytes are not counted. That is the size of Connection.Unsent.",
            MessageOf(new Broker(connections))
        );
    }

    [Fact]
    public void LongLivedObjectBehindADouble_StillCounts_AndHasSharedBytesFirst()
    {
        var (store, broker) = (new FakeStore(), new Broker());
        broker.Poison(new byte[30_000]);
        store.Keep(broker.Poisoned.Peek());
        store.Keep(new byte[Size]);
        store.Subscribers.Add(broker);

        Assert.StartsWith("30,000 bytes are not counted. That is the size of Broker.Poisoned.", MessageOf(store));
    }

    [Theory]
    [InlineData("field of a fake")]
    [InlineData("local of a lambda")]
    [InlineData("result of Moq")]
    [InlineData("result of NSubstitute")]
    public void OnlyObjectOfADataClass_IsStillData_BehindADouble(string place)
    {
        var message = new Message(new byte[Size]);
        object outside = place switch
        {
            "field of a fake" => new FakeStore { Last = message },
            "local of a lambda" => new Func<Message>(() => message),
            "result of Moq" => Moq.Mock.Of<IMessageStore>(store => store.Load() == message),
            _ => SubstituteThatLoads(message),
        };
        var broker = new Broker(outside);
        Root.Recount(broker).ThrowIfUncounted(0);

        broker.Poison(new byte[30_000]);
        Assert.StartsWith("30,000 bytes are not counted. That is the size of Broker.Poisoned.", MessageOf(broker));
    }

    [Theory]
    [InlineData("method")]
    [InlineData("lambda")]
    [InlineData("interface")]
    public void ServiceThatADoubleCanCall_StillCounts_AlsoWithoutACollection(string way)
    {
        object listener = way switch
        {
            "method" => new Action(new Decoder().Notify),
            "lambda" => new Decoder().Repeating(1),
            _ => new ListeningDecoder(),
        };

        Assert.StartsWith(
            "30,000 bytes are not counted. That is the size of Decoder._window.",
            MessageOf(new FakeStore { Last = listener })
        );
    }

    [Fact]
    public void SuspendedMethodBehindADouble_StillCounts_AndThatOfTheDoubleDoesNot()
    {
        var store = new FakeStore();
        byte[] body = new byte[30_000];
        store.Keep(body);
        _ = Broker.SendAsync(store, body);

        Assert.StartsWith(
            "30,000 bytes are not counted. That is the size of await in Broker.SendAsync.",
            MessageOf(store)
        );
    }

    private static IMessageStore SubstituteThatLoads(Message message)
    {
        IMessageStore store = Substitute.For<IMessageStore>();
        store.Load().Returns(message);
        return store;
    }

    private string MessageOf(object root) =>
        Assert.Throws<MemoryMismatchException>(() => Root.Recount(root).ThrowIfUncounted()).Message;

    private sealed record Plain(List<byte[]> Bodies);

    private sealed record Local(List<byte[]> Bodies) : ILocal;

    private sealed record Comparable(List<byte[]> Bodies) : IDisposable, IComparable<Comparable>
    {
        public int CompareTo(Comparable? other) => 0;

        public void Dispose() => Bodies.Clear();
    }

    private sealed record Bag(List<byte[]> Bodies) : IEnumerable
    {
        public IEnumerator GetEnumerator() => Bodies.GetEnumerator();
    }

    private sealed record Source(List<byte[]> Bodies) : IMemoryUsageSource
    {
        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => default;
    }
}
