namespace MemTrace.Analyzers.Tests.Holders.Forms;

/// <summary>A handle has no bytes. It gets them from the cache inside a member that the compiler calls.</summary>
[LongTest]
public sealed class ImplicitCallTests
{
    private const string Conversion = "public static implicit operator byte[](Row row) => row.Load();";
    private const string Parts = "public void Deconstruct(out int key, out byte[] page) => (key, page) = (1, Load());";
    private const string Indexer = "public int Length => 2; public byte[] this[int i] => Load();";
    private const string Slices =
        "public int Length => 2; public int this[int i] => i; public byte[] Slice(int a, int b) => Load();";
    private const string Iterator = "public IEnumerator<byte[]> GetEnumerator() { yield return Load(); }";
    private const string Cursor = "public Cursor GetEnumerator() => new(cache);";

    /// <summary>The members of the handle, the types beside it, and code that stores the bytes of <c>ROW</c>.</summary>
    private static readonly (string Members, string Types, string Use)[] s_calls =
    [
        (Conversion, "", "_kept.Add(ROW);"),
        (Conversion, "", "foreach (byte[] page in new[] { ROW }) _kept.Add(page);"),
        (Conversion, "", "byte[][] pages = [.. new[] { ROW }]; _kept.AddRange(pages);"),
        (Conversion, "", "_kept.Add(ROW ?? new byte[1]);"),
        (Conversion.Replace("implicit", "explicit", StringComparison.Ordinal), "", "_kept.Add((byte[])ROW);"),
        ("public static byte[] operator +(Row row, int skip) => row.Load();", "", "_kept.Add(ROW + 1);"),
        (Parts, "", "var (_, page) = ROW; _kept.Add(page);"),
        (Parts, "", "foreach (var (_, page) in new[] { ROW }) _kept.Add(page);"),
        (Parts, "", "if (ROW is (1, var page)) _kept.Add(page);"),
        (
            "",
            "static class More { public static void Deconstruct(this Row row, out int key, out byte[] page) => (key, page) = (1, row.Load()); }",
            "var (_, page) = ROW; _kept.Add(page);"
        ),
        (
            "public System.Runtime.CompilerServices.TaskAwaiter<byte[]> GetAwaiter() => Task.FromResult(Load()).GetAwaiter();",
            "",
            "_kept.Add(await ROW);"
        ),
        ("public Waiter GetAwaiter() => new(cache);", "", "_kept.Add(await ROW);"),
        (Iterator, "", "_kept.AddRange([.. ROW]);"),
        (Iterator, "", "foreach (var page in ROW) _kept.Add(page);"),
        (Cursor, "", "_kept.AddRange([.. ROW]);"),
        (Cursor, "", "foreach (var page in ROW) _kept.Add(page);"),
        (Indexer, "", "_kept.Add(ROW[^1]);"),
        (Indexer, "", "if (ROW is [var page, ..]) _kept.Add(page);"),
        (Slices, "", "_kept.Add(ROW[1..]);"),
        (Slices, "", "if (ROW is [_, .. var rest]) _kept.Add(rest);"),
        ("public byte[] Select(Func<int, int> map) => Load();", "", "_kept.Add(from key in ROW select key + 1);"),
    ];

    /// <summary>Ways to have a handle in a method that need not name its type: a header, other declarations, and the expression.</summary>
    private static readonly (string Header, string Types, string Row)[] s_ways =
    [
        ("(Row row)", "", "row"),
        ("(Table table)", "public class Table { public Row First => null; }", "table.First"),
        ("(Table table)", "public class Table { public Row this[string key] => null; }", "table[\"a\"]"),
        ("(Rows rows)", "public class Rows : Stack<Row>;", "rows.Peek()"),
        ("(Opener open)", "public delegate Row Opener();", "open()"),
        ("(Pair pair)", "public record Pair(Row Left);", "pair.Left"),
        (" : Stack<Row>", "", "Peek()"),
        ("(Table table)", "public class Table { public Task<Row> FindAsync() => null; }", "(await table.FindAsync())"),
    ];

    public static TheoryData<int> Calls => [.. Enumerable.Range(0, s_calls.Length)];

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task The_bytes_reach_the_holder_however_the_method_gets_the_handle(int call)
    {
        foreach (var way in new[] { 0, 1 + (call % (s_ways.Length - 1)) })
            Assert.Equal("MT1010 _kept", await Program(call, way, "cache.Get(1)").FindingsAsync());
    }

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Bytes_that_are_not_from_the_cache_have_no_holder(int call) =>
        Assert.Equal("", await Program(call, 0, "new byte[cache.Get(1).Length]").FindingsAsync());

    [Fact]
    public void A_method_that_cannot_have_the_handle_is_not_built()
    {
        var others = string.Concat(
            Enumerable.Range(0, 50).Select(i => $"class Other{i} {{ int Run(int a) => a + 1; }}")
        );
        var graph = HolderRun.GraphOf(Program(0, 0, "cache.Get(1)", others));

        Assert.NotEmpty(MemTrace.Analyzers.Holders.HolderAnalysis.Run(graph));
        Assert.InRange(graph.FunctionCount, 1, 20);
    }

    private static Microsoft.CodeAnalysis.Compilation Program(int call, int way, string bytes, string others = "") =>
        HolderRun.Project(
            "App",
            $$"""
            public interface ICache { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public class Row(ICache cache) { public byte[] Load() => {{bytes}}; {{s_calls[call].Members}} }
            public class Cursor(ICache cache) { public bool MoveNext() => true; public byte[] Current => {{bytes}}; }
            public class Waiter(ICache cache) : System.Runtime.CompilerServices.INotifyCompletion
            {
                public bool IsCompleted => true;
                public void OnCompleted(Action next) { }
                public byte[] GetResult() => {{bytes}};
            }
            {{s_calls[call].Types}} {{s_ways[way].Types}} {{others}}
            public class Reader{{s_ways[way].Header}}
            {
                private readonly List<byte[]> _kept = [];
                public async Task RunAsync() { {{s_calls[call].Use.Replace(
                "ROW",
                s_ways[way].Row,
                StringComparison.Ordinal
            )}} }
            }
            """
        );
}
