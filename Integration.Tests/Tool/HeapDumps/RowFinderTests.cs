using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.HeapDumps.Source;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>A field named <c>_cached</c>, <c>_counted</c> or <c>_warned</c> is on the map, with that state.</summary>
public sealed class RowFinderTests
{
    private static readonly Place s_await = new(PlaceKind.Await, "App", "Jobs", "Send");

    private readonly TestHeap _heap = new();

    [Fact]
    public void Holders_RowInTurns()
    {
        int[] buffers = [_heap.Buffer(1), _heap.Buffer(10), _heap.Buffer(100), _heap.Buffer(1000)];
        _heap.Root(_heap.List(buffers), s_await);
        _heap.Service("Log", ("_all", _heap.List(buffers[..3])));
        _heap.Service("Outbox", ("_counted", _heap.List(buffers[..2])));
        _heap.Service("Cache", ("_cached", _heap.List(buffers[0])));

        AssertClaims(
            "await in Jobs.Send: 1000, 1 cached",
            "Log._all: 100, 1 cached",
            "Outbox._counted: 10, 1 cached",
            "Cache._cached: 1"
        );
    }

    [Fact]
    public void RunningMethodOfALibrary_TakesNothingFromAField()
    {
        var array = _heap.Library("System", _heap.Buffer(100));
        _heap.Service("Catalog", ("_items", _heap.List(array)));
        _heap.Root(array, Place.OtherStacks);

        AssertClaims("Catalog._items: 100");
    }

    [Fact]
    public void WhatOneTurnShares_IsAJointRow()
    {
        var (ofAll, ofTwo) = (_heap.Buffer(100), _heap.Buffer(10));
        _heap.Service("A", ("_items", _heap.List(ofAll, ofTwo)));
        _heap.Service("B", ("_items", _heap.List(ofAll, _heap.Buffer(1))));
        _heap.Service("C", ("_items", _heap.List(ofAll, ofTwo)));

        AssertClaims("A._items + B._items + C._items: 100", "A._items + C._items: 10", "B._items: 1");
    }

    [Fact]
    public void Row_StopsAtAService_AndAtAFieldOfTheMap()
    {
        var engine = _heap.Object("Engine", ("_scratch", _heap.Buffer(1000)));
        var calls = Enumerable
            .Range(0, 2)
            .Select(_ =>
                _heap.Object("Call", ("Engine", engine), ("Body", _heap.Buffer(1)), ("_warned", _heap.Buffer(10)))
            );
        _heap.Service("Server", ("_calls", _heap.List([.. calls])));

        AssertClaims("Engine._scratch: 1000", "Call._warned: 20", "Server._calls: 2");
    }

    [Theory]
    [InlineData(16, "Shard._log: 16")]
    [InlineData(17, "Store._shards: 17")]
    public void ObjectsWithACollection_AreServices_IfTheyAreFew(int count, string row)
    {
        var shards = Enumerable
            .Range(0, count)
            .Select(_ => _heap.Object("Shard", ("_log", _heap.List(_heap.Buffer(1)))));
        _heap.Service("Store", ("_shards", _heap.List([.. shards])));

        AssertClaims(row);
    }

    [Fact]
    public void NodesOfATree_AndNestedClasses_AreData()
    {
        var leaf = _heap.Object("Node", ("Children", _heap.List(_heap.Buffer(10))));
        var state = _heap.Object("Tree+State", ("Pages", _heap.List(_heap.Buffer(1))));
        _heap.Service("Tree", ("_root", _heap.Object("Node", ("Children", _heap.List(leaf)))), ("_state", state));

        AssertClaims("Tree._root: 10", "Tree._state: 1");
    }

    [Fact]
    public void WhatOnlyACacheKeeps_IsNoService()
    {
        _heap.Service("Cache", ("_cached", _heap.Object("Table", ("_slots", _heap.List(_heap.Buffer(10))))));

        AssertClaims("Cache._cached: 10");
    }

    [Fact]
    public void WhatALibraryKeepsByItself_StaysWithThatLibrary()
    {
        var logger = _heap.Root(_heap.Library("Logging", _heap.List(_heap.Buffer(100))));
        _heap.Service("Server", ("_logger", logger), ("_sessions", _heap.List(logger, _heap.Buffer(1))));

        AssertClaims("libraries: Logging: 100", "Server._sessions: 1");
    }

    [Fact]
    public void CollectionThatAContainerHasToo_StaysWithItsField()
    {
        var channel = _heap.List(_heap.List(_heap.Buffer(100)));
        _heap.Root(_heap.Library("Container", channel));
        _heap.Root(channel, new(PlaceKind.Static, "App", "Jobs", "s_queue"));

        AssertClaims("Jobs.s_queue: 100");
    }

    [Fact]
    public void Task_DoesNotHoldWhatItsWaiterHas()
    {
        var task = _heap.Library("Tasks");
        _heap.Refer(task, _heap.Library("Waiter", _heap.Buffer(100)), Place.Libraries);
        _heap.Service("Gate", ("_open", task));

        AssertClaims("libraries: Waiter: 100");
    }

    [Fact]
    public void WhatNoHolderReaches_GoesToItsLocal()
    {
        var items = Enumerable.Range(0, 2).Select(_ => _heap.Object("Item", ("Data", _heap.Buffer(5))));
        _heap.Root(_heap.List([.. items]), new(PlaceKind.Local, "App", "Jobs", "Run"));

        AssertClaims("local of Jobs.Run: 10");
    }

    [Fact]
    public void LongChain_NeedsNoStack()
    {
        var head = _heap.Buffer(1);
        for (var length = 0; length < 100_000; length++)
            head = _heap.Object("Link", ("Next", head));
        _heap.Service("Log", ("_head", head));

        AssertClaims("Log._head: 1");
    }

    [Fact]
    public void RowsOfRandomHeaps_AddUpToTheirBytes()
    {
        string[] fields = ["_cached", "_counted", "_warned", "_other"];
        foreach (var random in Enumerable.Range(0, 200).Select(seed => new Random(seed)))
        {
            var (heap, total) = (new TestHeap(), 0L);
            List<int> owners = [HeapGraph.Roots];
            for (var count = 0; count < 30; count++)
            {
                var (size, type) = (random.Next(1000), $"Class{random.Next(8)}");
                var node =
                    random.Next(2) == 0 ? heap.List(heap.Buffer(size)) : heap.Object(type, ("Data", heap.Buffer(size)));
                heap.Refer(owners[random.Next(owners.Count)], node, TestHeap.Field(type, fields[random.Next(4)]));
                owners.Add(node);
                heap.Refer(node, owners[random.Next(1, owners.Count)]);
                total += size;
            }

            Assert.Equal(total, RowFinder.Of(heap.ToGraph(), RoleOf).Sum(row => row.Bytes));
        }
    }

    private static PlaceRole RoleOf(Place place) =>
        place switch
        {
            { Member: "_cached" } => new(RowTurn.Caches, IsMapped: true),
            { Member: "_counted" } => new(RowTurn.CountedFields, IsMapped: true),
            { Kind: PlaceKind.Await } => new(RowTurn.Awaits, IsMapped: false),
            _ => new(RowTurn.OtherFields, IsMapped: place.Member == "_warned"),
        };

    private void AssertClaims(params string[] expected) =>
        Assert.Equal(
            expected,
            from row in RowFinder.Of(_heap.ToGraph(), RoleOf)
            orderby row.Bytes descending
            let names = string.Join(" + ", row.Places.Select(PlaceNames.Short).Order())
            select $"{names}: {row.Bytes}{(row.CachedBytes > 0 ? $", {row.CachedBytes} cached" : "")}"
        );
}
