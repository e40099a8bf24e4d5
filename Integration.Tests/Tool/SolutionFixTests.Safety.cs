using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Fixing;

namespace MemTrace.Tool.Tests;

/// <content>What a fix refuses because it could do harm, and what it says about its counts.</content>
public sealed partial class SolutionFixTests
{
    private const string Rows = "private readonly List<byte[]> _rows = []; ";
    private const string AddRow = "public void Add(Cache cache) => _rows.Add(cache.Get(0).ToArray()); ";
    private const string AddCopy = "public void Add(Cache cache) { var row = cache.Get(0).ToArray(); _rows.Add(row); ";
    private const string OpenRows = "public readonly List<byte[]> _rows = []; " + AddRow;

    [Theory]
    [InlineData("[Serializable] class C { " + Rows + AddRow + "}", "may be deserialized without a constructor")]
    [InlineData(
        "[System.Runtime.Serialization.DataContract] class C { " + Rows + AddRow + "}",
        "may be deserialized without a constructor"
    )]
    [InlineData(
        "class C { " + Rows + AddRow + "public object Fork() => base.MemberwiseClone(); }",
        "is cloned without a constructor"
    )]
    [InlineData(
        "class B { public object Fork() => MemberwiseClone(); } class C : B { " + Rows + AddRow + "}",
        "is cloned without a constructor"
    )]
    [InlineData(
        "class C { "
            + Rows
            + AddRow
            + "static object Make() => System.Runtime.CompilerServices.RuntimeHelpers.GetUninitializedObject(typeof(C)); }",
        "is created without a constructor"
    )]
    [InlineData(
        "class C { [ThreadStatic] private static List<byte[]> _rows = []; " + AddRow + "}",
        "each thread or asynchronous flow has its own value"
    )]
    [InlineData(
        "class C(List<byte[]>[] lanes) { private readonly List<byte[]> _rows = lanes[0]; " + AddRow + "}",
        "holds only a part of a collection"
    )]
    [InlineData(
        "class C { private readonly List<byte[]> _rows; C(Dictionary<int, List<byte[]>> lanes) { lanes.TryGetValue(0, out var lane); _rows = lane!; } "
            + AddRow
            + "}",
        "holds only a part of a collection"
    )]
    [InlineData(
        "class C { private List<byte[]> _rows = []; public void Attach(List<byte[]> rows) => _rows = rows; "
            + AddRow
            + "}",
        "is not set only by constructors"
    )]
    [InlineData(
        "class C(List<byte[]>? given) { private readonly List<byte[]> _rows = given; " + AddRow + "}",
        "a collection that may be null"
    )]
    [InlineData(
        "class C { "
            + Rows
            + "long _size; "
            + AddCopy
            + "_size += row.Length; } public void Reset() { _rows.Clear(); _size = 0; } }",
        "annotation file: CountsMemory ; C._size"
    )]
    [InlineData(
        "class C { "
            + Rows
            + "long _size; "
            + AddCopy
            + "System.Threading.Interlocked.Add(ref _size, Of(row)); } static long Of(byte[] row) => row.Length + 8; }",
        "annotation file: CountsMemory ; C._size"
    )]
    public async Task ClassThatNoCountAndNoWatchFits_StaysAsItIs(string source, string cause)
    {
        var result = await FixWithRuntimeAsync(source, watches: true);

        Assert.Contains(source, $"{Assert.Single(result.Files).After}");
        Assert.Equal(["Cache._entries"], NodesIn(result));
        Assert.Contains(cause, Assert.Single(result.Left).Reason);
    }

    [Theory]
    [InlineData(
        "private readonly ICollection<byte[]> _rows = new HashSet<byte[]>(); " + AddRow,
        "may start with elements, or drop some"
    )]
    [InlineData(
        "private readonly IList<byte[]> _rows = new Ring(); class Ring : System.Collections.ObjectModel.Collection<byte[]>; "
            + AddRow,
        "may start with elements, or drop some"
    )]
    [InlineData(
        "[System.Text.Json.Serialization.JsonInclude] " + Rows + AddRow,
        "[JsonInclude] may give '_rows' other values"
    )]
    [InlineData(Rows + AddRow + "public void Double() => _rows.AddRange(_rows);", "'_rows.AddRange' may change")]
    [InlineData(
        "private readonly LinkedList<byte[]> _rows = new(); public void Add(Cache cache) => _rows.AddLast(cache.Get(0).ToArray()); public LinkedListNode<byte[]>? Oldest => _rows.First;",
        "gives '_rows.First' to a caller"
    )]
    [InlineData(
        "private readonly Queue<byte[]> _rows = new(); public void Add(Cache cache) => _rows.Enqueue(cache.Get(0).ToArray()); public void Take(byte[]?[] slots, int at) => _rows.TryDequeue(out slots[at++]);",
        "may change what '_rows' holds"
    )]
    [InlineData(
        "private readonly Dictionary<byte[], int> _rows; public C(IEqualityComparer<byte[]> byPrefix) => _rows = new(byPrefix); public void Add(Cache cache) => _rows.Add(cache.Get(0).ToArray(), 1); public void Drop(byte[] key) => _rows.Remove(key);",
        "finds a key that only equals its argument"
    )]
    [InlineData(
        "private readonly System.Collections.Concurrent.ConcurrentDictionary<int, byte[]> _rows = []; public void Add(Cache cache) => _rows.GetOrAdd(0, cache.Get(0));",
        "cannot write an update for '_rows.GetOrAdd(0, cache.Get(0))'"
    )]
    [InlineData(
        "private readonly List<ArraySegment<byte>[]> _rows = []; public void Add(Cache cache) => _rows.Add([cache.Get(0)]);",
        "may have slices"
    )]
    [InlineData(
        "record Row(ReadOnlyMemory<byte> Data); private readonly List<Row> _rows = []; public void Add(Cache cache) => _rows.Add(new(cache.Get(0).AsMemory(1)));",
        "may store a slice"
    )]
    [InlineData(
        "record Row(byte[] Data) { readonly byte[] _spare = new byte[4096]; } private readonly List<Row> _rows = []; public void Add(Cache cache) => _rows.Add(new(cache.Get(0)));",
        "has bytes in '_spare', which this class cannot read"
    )]
    [InlineData(
        "record Row(byte[] Data, Row[] Parts); private readonly List<Row> _rows = []; public void Add(Cache cache) => _rows.Add(new(cache.Get(0), []));",
        "has a 'Row', which leads to too many other objects"
    )]
    [InlineData(
        "record Row(byte[] Data, Lazy<byte[]> Packed); private readonly List<Row> _rows = []; public void Add(Cache cache) => _rows.Add(new(cache.Get(0), new()));",
        "has a 'Lazy<byte[]>', whose size the fix cannot read"
    )]
    [InlineData(Rows + AddRow + "public void Blank(int at) => _rows[at] = null!;", "'null!' may put null")]
    [InlineData(
        "private readonly List<(int, byte[] Data)> _rows = []; public void Add(Cache cache) => _rows.Add((1, cache.Get(0).ToArray())); public void Pad() => _rows.Add(default);",
        "'default' may put null"
    )]
    public async Task ChangeThatTheFixCannotFollow_GetsNoCounter(string members, string cause)
    {
        var result = await FixWithRuntimeAsync($"class C {{ {members} }}");

        Assert.Empty(result.Files);
        Assert.Contains(cause, Assert.Single(result.Left).Reason);
    }

    [Theory]
    [InlineData("long _written; " + AddCopy + "_written += row.Length; } public void Reset() => _rows.Clear();")]
    [InlineData("long _checksum; " + AddCopy + "_checksum += row[0]; }")]
    [InlineData(AddRow + "class Other { public object Fork() => base.MemberwiseClone(); }")]
    public async Task StatisticOrCloneOfAnotherClass_IsNoObstacle(string members) =>
        Assert.Empty((await FixWithRuntimeAsync($"class C {{ {Rows}{members} }}")).Left);

    [Fact]
    public async Task NodeThatAMethodWithoutAResultDrops_IsNoObstacle()
    {
        const string Members =
            "private readonly LinkedList<byte[]> _rows = new(); public void Add(Cache cache) => _rows.AddLast(cache.Get(0).ToArray());";

        Assert.Empty((await FixWithRuntimeAsync($"class C {{ {Members} }}")).Left);
    }

    [Theory]
    [InlineData("class C() : IDisposable { " + OpenRows + "public void Dispose() { } }")]
    [InlineData("class B : IDisposable { public void Dispose() { } } class C : B { " + Rows + AddRow + "}")]
    public async Task ClassWhoseDisposeCannotEndTheCount_IsFixed_AndTheReportSaysSo(string source)
    {
        var result = await FixWithRuntimeAsync(source, watches: true);

        Assert.Empty(result.Left);
        Assert.Contains("'C._rows' stays in the trace after 'Dispose'", ReportOf(result));
    }

    [Fact]
    public async Task NewCounterThatTheAnalysisDoubts_IsRefused()
    {
        const string Slots = """
            class C
            {
                private readonly Dictionary<int, byte[]> _rows = [];
                public void Add(Cache cache) => _rows[9] = cache.Get(0).ToArray();
                public void Reserve(int key, int length) => _rows[key] = new byte[length];
            }
            """;

        var result = await FixWithRuntimeAsync(Slots);

        Assert.Contains("it would cause MT5001", Assert.Single(result.Left).Reason);
    }

    [Fact]
    public async Task Report_NamesTheTotalOfEachCount()
    {
        const string Classes = $$"""
            class Plain { {{Rows}}{{AddRow}} }
            class Traced(MemTrace.MemoryTrace trace) { {{Rows}}{{AddRow}} }
            class Counting { [MemTrace.CountsMemory] private long _bytes; {{Rows}}{{AddRow}} }
            """;

        var result = await FixWithRuntimeAsync(Classes);

        Assert.Equal(
            [
                "Counted in MemoryTrace.Default: Plain._rows",
                "Counted in 'trace': Traced._rows",
                "Counted in 'Counting._bytes': Counting",
            ],
            result.Totals
        );
        Assert.Contains("Counted in MemoryTrace.Default: Plain._rows", ReportOf(result));
    }

    [Theory]
    [InlineData("static MemTrace.MemoryTrace Root = new(\"own\");", true)]
    [InlineData("static void Start() => new MemTrace.MemoryTrace(\"own\").IncludeDefault();", false)]
    public async Task Report_SaysWhetherTheOwnRootLacksTheDefaultTrace(string member, bool isLacking)
    {
        var result = await FixWithRuntimeAsync($"class Host {{ {member} }}\nclass C {{ {Rows}{AddRow} }}");

        const string Warning =
            "The root trace at App.cs:3 and its limit lack what is counted in MemoryTrace.Default. Call IncludeDefault()";
        Assert.Equal(isLacking, result.Totals[^1].StartsWith(Warning, StringComparison.Ordinal));
    }

    /// <summary>Without <paramref name="watches"/>, the project is for Native AOT, so that it gets only exact fixes.</summary>
    private Task<FixResult> FixWithRuntimeAsync(string source, bool watches = false)
    {
        _solution.Add("App", source + "\n" + s_growingCache);
        _solution.Configure("App", $"build_property.PublishAot = {!watches}");
        var project = _solution.DocumentOf("App").Project;
        _solution.Solution = project.WithMetadataReferences(TestCompilation.OnAllLibraries.References).Solution;
        return FixAsync(watches: watches);
    }
}
