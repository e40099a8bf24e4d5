using System.Buffers;
using System.Collections;
using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;
using MemTrace.Tests.Recounting;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Shop;

namespace MemTrace.Tests.Growth;

public sealed class HolderGrowthTests : WatchTest
{
    private static readonly Dictionary<string, Func<(object, Action<int>)>> s_collections = new()
    {
        ["List"] = Of(() => new List<int>(), (all, one) => all.Add(one)),
        ["ArrayList"] = Of(() => new ArrayList(), (all, _) => all.Add(null)),
        ["Queue"] = Of(() => new Queue<int>(), (all, one) => all.Enqueue(one)),
        ["Stack"] = Of(() => new Stack<int>(), (all, one) => all.Push(one)),
        ["PriorityQueue"] = Of(() => new PriorityQueue<int, int>(), (all, one) => all.Enqueue(one, one)),
        ["SortedList"] = Of(() => new SortedList<int, int>(), (all, one) => all.Add(one, one)),
        ["Dictionary"] = Of(() => new Dictionary<int, int>(), (all, one) => all.Add(one, one)),
        ["HashSet"] = Of(() => new HashSet<int>(), (all, one) => all.Add(one)),
        ["ArrayBufferWriter"] = Of(() => new ArrayBufferWriter<int>(), (all, one) => all.Write([one])),
        ["MemoryStream"] = Of(() => new MemoryStream(), (all, _) => all.WriteByte(1)),
        ["StringBuilder"] = Of(() => new StringBuilder(), (all, _) => all.Append('x')),
        ["ConcurrentQueue"] = Of(() => new ConcurrentQueue<int>(), (all, one) => all.Enqueue(one)),
        ["Channel"] = Of(() => Channel.CreateBounded<int>(5000), (all, one) => all.Writer.TryWrite(one)),
    };

    private readonly Broker _broker = new();

    public static TheoryData<string> Collections => [.. s_collections.Keys];

    public static TheoryData<string> DoubleNames => [.. Doubles.ByName.Keys];

    [Fact, LongTest, OwnProcess]
    public void WeakTable_GrowsOnlyIfItsKeysLive()
    {
        ConditionalWeakTable<object, byte[]> table = [];
        List<object> keysOutsideTheRoots = [];

        Assert.Null(Root.MeasureGrowth(() => Add(new object()), 128, table).Failure());

        Assert.Contains(
            "1 Byte[]",
            Root.MeasureGrowth(() => keysOutsideTheRoots.Add(Add(new object())), 128, table).Failure()
        );
        GC.KeepAlive(keysOutsideTheRoots);

        object Add(object key)
        {
            table.Add(key, new byte[100]);
            return key;
        }
    }

    [Fact]
    public void Message_HasTheRow_ItsBytes_AndItsNewObjects()
    {
        var bus = new Bus();

        MemoryGrowth growth = Root.Repeat(() => bus.Changed += new Version().ToString, bus);

        Assert.Equal(
            "Bus.Changed grows by 96 bytes with each run: 1 Func<String>, 1 Version.\n"
                + "  Kept by: Bus.Changed\n"
                + "If it has a limit that 128 runs do not reach, pass its name to Without.",
            growth.Failure()
        );
        Assert.Equal(
            [("Func<String>", 1.0, 56.0), ("Version", 1, 32), ("Delegate.Wrapper[]", 0, 8)],
            Assert.Single(growth.Holders).Types.Select(type => (type.Name, type.CountPerRun, type.BytesPerRun))
        );
        Assert.StartsWith($"{growth.Holders[0]}\n", growth.ToString());
    }

    [Fact]
    public void EventOfAWrapper_NamesItsRow_AndIsAcceptedByEitherName()
    {
        var map = new LockedMap<int>(0);

        MemoryGrowth growth = Root.Repeat(() => map.Changed += new List<int>().Clear, new Catalog(map));

        Assert.Equal("LockedMap.Changed", Assert.Single(growth.Holders).Name);
        Assert.Null(growth.Without("LockedMap.Changed").Failure());
        Assert.Null(growth.Without("Catalog.Prices").Failure());
    }

    /// <summary>The names of their fields are internal to .NET.</summary>
    [Theory, MemberData(nameof(Collections))]
    public void CollectionOfNumbers_Grows_AlsoWhileItsArrayHasRoom(string name)
    {
        foreach (int atStart in new[] { 0, 20, 600 })
        {
            (object collection, Action<int> add) = s_collections[name]();
            int count = 0;
            while (count < atStart)
                add(count++);

            Assert.StartsWith(
                "Broker.outside grows by",
                Root.Repeat(() => add(count++), new Broker(collection)).Failure()
            );
        }
    }

    [Fact]
    public void CollectionsThatAreEmptied_DoNotGrow()
    {
        (Dictionary<int, int> map, HashSet<int> set, ConcurrentQueue<int> queue) = ([], [], []);
        int run = 0;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                map.Add(++run, 0);
                set.Add(run);
                queue.Enqueue(run);
                Assert.True(map.Remove(run) && set.Remove(run) && queue.TryDequeue(out _));
            },
            map,
            set,
            queue
        );

        Assert.Equal("Nothing grows in 128 runs.", growth.ToString());
    }

    [Fact, LongTest]
    public void OwnArrayThatDoubles_IsFound_AtAnyPaceAndFirstSize()
    {
        for (int first = 1; first <= 16; first++)
        {
            for (int eachRun = 2; eachRun <= 20; eachRun++)
            {
                var bus = new Bus { Times = new long[first] };
                int count = 0;
                MemoryGrowth growth = Root.Repeat(
                    () =>
                    {
                        for (count += eachRun; bus.Times.Length < count; )
                            bus.Times = new long[2 * bus.Times.Length];
                    },
                    bus
                );

                Assert.Matches(@"^Bus.Times grows by .* a longer Int64\[\]\.\n", growth.Failure());
            }
        }
    }

    [Fact]
    public void LongStringThatGetsLonger_IsFound()
    {
        string[] log = [new string('x', 100_000)];

        Assert.StartsWith(
            "libraries grows by 6 bytes with each run: a longer String.",
            Root.Repeat(() => log[0] += "run", [log]).Failure()
        );
    }

    [Fact]
    public void ValueThatIsLargerEachTimeByChance_DoesNotGrow()
    {
        int run = 0;

        MemoryGrowth growth = Root.Repeat(
            () =>
                _broker.Retained[0] = new byte[
                    ++run switch
                    {
                        12 => 5000,
                        32 => 5240,
                        64 => 5520,
                        128 => 6400,
                        _ => 5500,
                    }
                ],
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void SegmentsOfAQueue_AreNotInTheMessage()
    {
        var queue = new System.Collections.Concurrent.ConcurrentQueue<byte[]>();

        MemoryGrowth growth = Root.Repeat(() => queue.Enqueue(new byte[1000]), queue);

        Assert.Matches(@"^\S+ grows by [\d,]+ bytes with each run: 1 Byte\[\]\.\n", growth.Failure());
    }

    [Fact]
    public void LeakOfEveryTenthRun_IsFound()
    {
        int run = 0;

        MemoryGrowth growth = Root.Repeat(() => _broker.Retained[run++ / 10] = new byte[1000], _broker);

        Assert.Matches(@"^Broker.Retained grows by \d+ bytes with each run: 0.09 Byte\[\]\.", growth.Failure());
    }

    [Fact]
    public void Leak_IsFound_InARowThatAlsoFillsUp()
    {
        int run = 0;

        MemoryGrowth growth = Root.Repeat(
            () => _broker.InFlight.AddRange(Enumerable.Range(0, ++run <= 40 ? 20 : 1).Select(_ => Block())),
            _broker
        );

        Assert.StartsWith("Broker.InFlight grows by 1,024 bytes with each run: 1 Byte[].", growth.Failure());
    }

    [Fact]
    public void Leak_IsFound_AlthoughItsClassFirstLooksLongLived()
    {
        List<Session> sessions = [];

        MemoryGrowth growth = Root.Repeat(() => sessions.Add(new Session([], Block())), new Broker(sessions));

        Assert.Equal("Broker.outside", Assert.Single(growth.Holders).Name);
        Assert.Contains("1 Byte[], 1 List<Byte[]>, 1 Session.", growth.Failure());
    }

    [Fact]
    public void Message_NamesEightTypes()
    {
        List<object> all = [];
        Type[] types = [.. Enumerable.Range(1, 10).Select(rank => typeof(int).MakeArrayType(rank))];

        MemoryGrowth growth = Root.Repeat(() => all.AddRange(types.Select(type => Array.CreateInstance(type, 0))), all);

        Assert.Matches(@"^libraries grows by [\d,]+ bytes with each run: (1 Int32\S+, ){8}2 more\.", growth.Failure());
    }

    [Theory, MemberData(nameof(DoubleNames))]
    public void Double_MayRecordItsCalls_AndHidesNoLeak(string name)
    {
        Action<byte[]> record = Doubles.ByName[name]();
        var broker = new Broker(record);
        Root.Repeat(() => record(Block()), broker).ThrowIfGrowing();

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                broker.InFlight.Add(Block());
                record(broker.InFlight[^1]);
            },
            broker
        );

        Assert.Equal("Broker.InFlight", Assert.Single(growth.Holders).Name);
    }

    [Fact]
    public void ServicesThatOnlyADoubleKeeps_DoNotGrow()
    {
        var store = new FakeStore();

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                ServiceProvider services = new ServiceCollection().AddLogging().BuildServiceProvider();
                services.GetRequiredService<ILoggerFactory>();
                store.Subscribers.Add(services);
            },
            new Broker(store)
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void SuspendedMethodBehindADouble_Grows()
    {
        var store = new FakeStore();

        MemoryGrowth growth = Root.Repeat(() => _ = Broker.SendAsync(store, Block()), new Broker(store));

        Assert.Equal("await in Broker.SendAsync", Assert.Single(growth.Holders).Name);
    }

    [Fact]
    public void ClassAsARoot_StandsForItsStaticFields() =>
        Assert.StartsWith(
            "Registry.Names grows by 4 bytes with each run: a longer Int32[].\n  Kept by: static Registry.Names\n",
            Root.Repeat(() => Registry.Names.Add(1), typeof(Registry)).Failure()
        );

    [Fact]
    public void Without_AcceptsRowsAndClasses_AndChangesNothingElse()
    {
        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                _broker.Poison(new byte[100]);
                _broker.Ready.Enqueue(Block());
            },
            _broker
        );

        Assert.Matches("^Broker.Ready grows.*\n.*\nBroker.Poisoned grows.*\n.*\nIf one has a limit", growth.Failure());
        Assert.StartsWith("Broker.Poisoned", growth.Without("Broker.Ready", "Broker.Poison").Failure());
        Assert.Null(growth.Without("Broker.Ready").Without("Broker.Poisoned").Failure());
        Assert.Null(growth.Without("Broker").Failure());
        Assert.Equal(growth.Holders, growth.Without("Broker").Holders);
        Assert.Throws<ArgumentException>(() => growth.Without(""));
    }

    private static Func<(object, Action<int>)> Of<T>(Func<T> create, Action<T, int> add)
        where T : class =>
        () =>
        {
            T collection = create();
            return (collection, number => add(collection, number));
        };

    private static class Registry
    {
        public static List<int> Names { get; } = [];
    }

    private sealed class Bus
    {
        public Func<string>? Changed { get; set; }

        public long[] Times { get; set; } = [];
    }
}
