using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;
using Shop;

namespace MemTrace.Tests.Recounting;

/// <summary>A count covers only its own bytes. Each rule that leaves bytes out has a fault beside it, which still throws.</summary>
public sealed class CoverTests : WatchTest
{
    private const int Size = 100_000;

    private readonly Broker _broker = new();

    [Fact]
    public void SeededPrograms_ThrowExactlyIfAHolderIsUncounted()
    {
        SeededBroker[] programs =
        [
            .. Enumerable.Range(0, LongTests.Scale(3000)).Select(seed => new SeededBroker(seed)),
        ];

        Assert.Empty(programs.Where(one => one.Uncounted.Count > 0 != one.Message is not null).Select(one => one.Seed));
        Assert.All(programs.Where(one => one.Uncounted.Count == 1), one =>
            Assert.True(one.NamesFirst(one.Uncounted[0]), $"Seed {one.Seed}: {one.Message}")
        );
        Assert.InRange(programs.Count(one => one.Message is null), programs.Length / 4, 3 * programs.Length / 4);
    }

    [Theory]
    [InlineData(WatchKind.Holder)]
    [InlineData(WatchKind.Cache)]
    public void Watch_CoversItsBuffers_AndItsOverheadHidesNothing(WatchKind kind)
    {
        for (int key = 0; key < 10_000; key++)
            _broker.Retained[key] = new byte[128];
        Watch("retained", _broker.Retained, kind);
        Root.Recount(_broker).ThrowIfUncounted(0);

        Assert.Contains("Left out because they are watched: Broker.Retained.", MessageWithAFault());
    }

    [Fact]
    public void CountedCacheWatch_IsNoCount()
    {
        _broker.Retained[0] = new byte[Size];
        _broker.InFlight.Add(_broker.Retained[0]);
        Watch("retained", _broker.Retained, WatchKind.CountedCache);
        Watch("flight", _broker.InFlight);

        Assert.StartsWith("100,000 bytes are not counted.", MessageOf(Root.Recount(_broker)));
    }

    [Fact]
    public void WatchOutsideTheNode_CoversNothingThere_AndTakesNothingFromItsOwn()
    {
        _broker.Ready.Enqueue(new byte[Size]);
        Watch("older", _broker.Ready.ToArray());
        Assert.Contains("Broker.Ready", MessageOf(Root.Child("own").Recount(_broker)));

        Watch("own", _broker.Ready);
        Root.Child("own").Recount(_broker).ThrowIfUncounted(0);
    }

    /// <summary>Another process runs it, because a test of this one needs the first use of that trace.</summary>
    [Fact, LongTest]
    public async Task WatchOnlyInTheDefaultTrace_IsNamed() =>
        Assert.Single(
            await SubjectProcess.RunAsync("watch-in-default"),
            "Watched only in MemoryTrace.Default, so recount on that trace or pass this one to the class: Broker.Ready."
        );

    [Fact]
    public void GaugeOfAnotherObjectOfTheSameClass_CoversNothing()
    {
        var earlier = new Broker();
        _broker.Ready.Enqueue(new byte[Size]);
        Root.Child("ready").Gauge(earlier, _ => 10 * Size);
        Root.Child("ready").Gauge(_broker, _ => Size);
        Root.Recount(_broker).ThrowIfUncounted(0);

        MessageWithAFault();
        Assert.Equal(11 * Size, Root.Recount(_broker).CountedBytes);
        GC.KeepAlive(earlier);
    }

    [Fact]
    public void GaugesThatTheRootsDoNotReach_StillCount_WithoutARival()
    {
        var onAnotherNode = new Broker();
        _broker.Ready.Enqueue(new byte[4 * Size]);
        Root.Child("a").Gauge(_broker, _ => 0);
        Root.Child("a").Gauge(this, _ => Size);
        Root.Child("a").Gauge(typeof(Broker), _ => Size);
        Root.Child("a").Gauge(typeof(Message), _ => Size);
        Root.Child("b").Gauge(onAnotherNode, _ => Size);
        Root.Recount(_broker, typeof(Broker)).ThrowIfUncounted(0);

        MessageWithAFault();
        GC.KeepAlive(onAnotherNode);
    }

    [Theory]
    [InlineData("Store.Backlog", "await in Mailer.Send")]
    [InlineData("Store", "Mailer")]
    public void Without_LeavesOutRowsAndClasses_AndChangesNothingElse(string field, string method)
    {
        var gate = new TaskCompletionSource();
        _ = Mailer.Send(new byte[Size], gate.Task);
        var engine = new Engine(Size);
        MemoryRecount all = Root.Recount(engine, gate);

        MemoryRecount accepted = all.Without(field).Without(method, "Empty.Holder");

        accepted.ThrowIfUncounted(0);
        Assert.Equal(all.ToString(), accepted.ToString());
        Assert.StartsWith("200,000 bytes", MessageOf(all.Without("Stor", "Store.Back", "Backlog", "await in Mail")));
        _broker.Poison(new byte[30_000]);
        Assert.Contains(
            "size of Broker.Poisoned.",
            MessageOf(Root.Recount(engine, gate, _broker).Without(field, method))
        );
    }

    [Fact]
    public void Without_RefusesAMissingName()
    {
        MemoryRecount recount = Root.Recount(_broker);

        Assert.Throws<ArgumentNullException>(() => recount.Without(null!));
        Assert.Throws<ArgumentNullException>(() => recount.Without("Broker", null!));
        Assert.Throws<ArgumentException>(() => recount.Without(""));
    }

    [Fact]
    public void QueuesOfKeys_AreNoBuffers_ButTheArraysInAQueueAre()
    {
        object[] keys = [new Queue<long>(Size), new Stack<int>(Size), new PriorityQueue<long, long>(Size)];
        Root.Recount(keys).ThrowIfUncounted(0);

        object[] data = [new Queue<long[]>([new long[Size / 8]]), new Queue<byte>(Size), new List<long>(Size / 8)];
        Assert.StartsWith("300,000 bytes are not counted.", MessageOf(Root.Recount([.. keys, .. data])));
    }

    [Theory]
    [InlineData(
        30_000,
        30_000,
        "30,000 bytes are not counted. That is the size of Broker.Poisoned.",
        "Broker.Poisoned"
    )]
    [InlineData(
        31_500,
        30_000,
        "30,000 bytes are not counted. That is the size of Broker.Poisoned.",
        "Broker.Poisoned"
    )]
    [InlineData(31_501, 30_000, "30,000 bytes are not counted.", "Broker.Ready")]
    [InlineData(250_000, 250_000, "250,000 bytes are not counted.", "Broker.Poisoned")]
    public void Message_NamesTheOneRowWithinFivePercentFirst(int poisoned, int missing, string opening, string firstRow)
    {
        _broker.Ready.Enqueue(new byte[400_000]);
        _broker.InFlight.Add(new byte[250_000]);
        _broker.Poison(new byte[poisoned]);
        Root.Add(650_000 + poisoned - missing);

        string[] lines = MessageOf(Root.Recount(_broker)).Split('\n');

        Assert.Equal(opening, lines[0]);
        Assert.EndsWith(firstRow, lines[2]);
    }

    private static string MessageOf(MemoryRecount recount) =>
        Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message;

    private string MessageWithAFault()
    {
        _broker.Poison(new byte[30_000]);
        string message = MessageOf(Root.Recount(_broker));
        Assert.StartsWith("30,000 bytes are not counted. That is the size of Broker.Poisoned.", message);
        return message;
    }
}
