using MemTrace.Tool.HeapDumps;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Reports;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>Where objects gather that no holder of the program reaches.</summary>
public sealed class PileTests
{
    private const long MB = 1_000_000;

    private static readonly Place s_static = new(PlaceKind.LibraryStatic, "", "Lib.Host", "s_current");

    private readonly TestHeap _heap = new();

    private enum Shape
    {
        List,
        Chain,
        DoublyLinkedRing,
        ChainOfTwoTypes,
        Tree,
    }

    [Fact]
    public void Pile_HasItsPath_AndItsElementsBeforeItsLargestTypes()
    {
        var contexts = Many(800, () => _heap.Object("Context", ("Orders", _heap.List(Many(5, () => Order(10_000))))));
        var scope = _heap.InLibrary("Lib.Scope", ("_disposables", _heap.List(contexts)));
        _heap.Root(_heap.InLibrary("Lib.Provider", ("Root", scope)), s_static);

        Assert.Equal(
            """
                 MB  +cache  holder
               40.0          Scope._disposables
                               static > Host.s_current > Provider.Root > Scope._disposables
                               800 Context; 4,000 Order; 4,000 Byte[] (40.0 MB)
               40.0 live, and the program has no trace

            """,
            new TextHeapReport(Report(), hasColors: false).Render()
        );
    }

    /// <summary>Each heap has up to four piles of any shape and of few or many elements, behind wrappers and short chains.</summary>
    [Fact]
    public void EachPileOfARandomHeap_IsOneRow_WithAllItsBytes()
    {
        foreach (var seed in Enumerable.Range(0, 300))
        {
            var (random, heap) = (new Random(seed), new TestHeap());
            Dictionary<string, long> expected = [];
            List<(string, int)> fields = [];
            for (var pile = random.Next(1, 5); pile > 0; pile--)
            {
                var count = random.Next(2) == 0 ? random.Next(4, 10) : random.Next(100, 400);
                var size = random.Next(10, 40) * MB / count;
                var elements = Many(count, () => heap.Object("Order", ("Document", heap.Buffer(size))));
                var node = heap.InLibrary(
                    $"Lib.Owner{pile}",
                    ("_all", Gather(heap, (Shape)random.Next(5), elements, pile))
                );
                for (var depth = random.Next(4); depth > 0; depth--)
                    node = heap.InLibrary($"Lib.Wrapper{pile}{random.Next(2)}", ($"_inner{depth}", node));
                fields.Add(($"_part{pile}", node));
                expected[$"Owner{pile}._all"] = count * size;
            }

            var top = heap.InLibrary("Lib.Host", [.. fields]);
            for (var links = random.Next(4); links > 0; links--)
                top = heap.InLibrary("Lib.Timer", ("_next", top));
            heap.Root(top, s_static);

            var rows = DumpAnalysis.WithoutSource(new(heap.ToGraph()), []).Rows;
            Assert.Equal(expected, rows.ToDictionary(row => row.Name, row => row.Bytes));
        }
    }

    [Fact]
    public void WhatTwoPilesShare_IsInOneRow()
    {
        var shared = Many(100, () => Order(100_000));
        var index = _heap.InLibrary(
            "Lib.Index",
            ("_byKey", _heap.List([.. shared, .. Many(50, () => Order(100_000))]))
        );
        _heap.Root(_heap.InLibrary("Lib.Tracker", ("_all", _heap.List(shared)), ("_index", index)), s_static);

        AssertRows(("Tracker._all", 10 * MB), ("Index._byKey", 5 * MB));
    }

    [Fact]
    public void PileInsideAnElementOfAPile_HasItsOwnRow()
    {
        var large = _heap.InLibrary("Lib.Log", ("_lines", _heap.List(Many(100, () => Order(200_000)))));
        var all = _heap.List([large, .. Many(100, () => Order(50_000))]);
        _heap.Root(_heap.InLibrary("Lib.Scope", ("_services", all)), s_static);

        AssertRows(("Log._lines", 20 * MB), ("Scope._services", 5 * MB));
    }

    [Fact]
    public void FinalizerQueue_GetsOnlyWhatNothingElseKeeps()
    {
        var live = _heap.List(Many(100, () => Order(10_000)));
        for (var count = 0; count < 20; count++)
            _heap.Root(_heap.Object("Upload", ("_data", _heap.Buffer(MB)), ("_live", live)), Place.FinalizerQueue);
        _heap.Root(_heap.InLibrary("Lib.A", ("_b", _heap.InLibrary("Lib.B", ("_all", live)))), s_static);

        AssertRows(("finalizer queue", 20 * MB), ("B._all", MB));
    }

    [Fact]
    public void LibraryObjectInAFieldOfTheProgram_HasThatFieldInItsPath()
    {
        var client = _heap.Root(_heap.InLibrary("Lib.Client", ("_pending", _heap.List(Many(50, () => Order(MB))))));
        _heap.Service("Server", ("_client", client));

        Assert.Equal("handle > Server._client > Client._pending", $"{Report().Rows[0].Path}");
    }

    [Fact]
    public void PilesBehindAVariable_HaveTheirOwnRows_AndItsElementsStayWithIt()
    {
        Place local = new(PlaceKind.Local, "App", "Jobs", "Run");
        var (events, scopes) = (_heap.List(Many(30, () => Order(MB))), _heap.List(Many(20, () => Order(MB))));
        _heap.Root(_heap.InLibrary("Lib.Host", ("_events", events), ("_scopes", scopes)), local);
        foreach (var order in Many(3, () => Order(5 * MB)))
            _heap.Root(order, local);

        AssertRows(("Host._events", 30 * MB), ("Host._scopes", 20 * MB), ("local of Jobs.Run", 15 * MB));
    }

    [Fact]
    public void LongPath_KeepsItsEnds_AndTheProgramsField()
    {
        var node = _heap.List(Many(50, () => Order(MB)));
        for (var depth = 0; depth < 30; depth++)
            node =
                depth == 15
                    ? _heap.Object("Server", ("_engine", node))
                    : _heap.InLibrary($"Lib.T{depth}", ("_f", node));
        _heap.Root(node, s_static);

        Assert.Equal(
            "static > Host.s_current > ... > Server._engine > ... > T3._f > T2._f > T1._f > T0._f",
            $"{Report().Rows[0].Path}"
        );
    }

    [Fact]
    public void ChainOfAMillion_HasAShortPath()
    {
        var head = Gather(_heap, Shape.Chain, Many(1_000_000, () => _heap.Buffer(24)), pile: 0);
        _heap.Root(_heap.InLibrary("Lib.Source", ("_first", head)), s_static);

        Assert.Equal("static > Host.s_current > Source._first", $"{Assert.Single(Report().Rows).Path}");
    }

    [Fact]
    public void EachLargeCacheOfALibrary_HasItsOwnRow_AndSmallOnesShareOne()
    {
        foreach (var (name, bytes) in new[] { ("A", 30 * MB), ("B", 20 * MB), ("C", 10), ("D", 20) })
        {
            var cache = _heap.Root(_heap.InLibrary("Lib.MemoryCache"), new(PlaceKind.Local, "App", "Program", "Main"));
            _heap.Refer(
                cache,
                _heap.List(Order(bytes), _heap.InLibrary("Lib.Entry", ("_cache", cache))),
                new(PlaceKind.LibraryCache, "", "Lib.MemoryCache", "")
            );
            _heap.Root(_heap.Object(name, ("_cache", cache)), new(PlaceKind.Local, "App", "Program", "Main"));
        }

        var rows = Report().Rows;
        Assert.Equal([30 * MB, 20 * MB, 30], rows.Select(row => row.Bytes));
        Assert.Equal(["A._cache", "B._cache"], rows.Take(2).Select(row => row.Path!.Steps[1]));
    }

    private static int[] Many(int count, Func<int> make) => [.. Enumerable.Range(0, count).Select(_ => make())];

    private static int Gather(TestHeap heap, Shape shape, int[] elements, int pile)
    {
        if (shape == Shape.List)
            return heap.List(elements);
        var type = $"Lib.Node{pile}";
        var nodes = Array.ConvertAll(elements, element => heap.InLibrary(type, ("Value", element)));
        Place next = new(PlaceKind.LibraryField, "", type, "Next"),
            previous = next with { Member = "Previous" };
        for (var index = 1; index < nodes.Length; index++)
        {
            var node =
                shape == Shape.ChainOfTwoTypes
                    ? heap.InLibrary($"Lib.Link{pile}", ("Target", nodes[index]))
                    : nodes[index];
            heap.Refer(nodes[shape == Shape.Tree ? (index - 1) / 2 : index - 1], node, next);
            if (shape == Shape.DoublyLinkedRing)
                heap.Refer(node, nodes[index - 1], previous);
        }

        if (shape == Shape.DoublyLinkedRing)
            heap.Refer(nodes[0], nodes[^1], previous);
        return nodes[0];
    }

    private int Order(long bytes) => _heap.Object("Order", ("Document", _heap.Buffer(bytes)));

    private HeapReport Report() => DumpAnalysis.WithoutSource(new(_heap.ToGraph()), []);

    private void AssertRows(params (string Name, long Bytes)[] expected) =>
        Assert.Equal(expected, Report().Rows.Select(row => (row.Name, row.Bytes)));
}
