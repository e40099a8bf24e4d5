using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Seeded methods pass the check with any counting between their statements, and fail it with any other change.</summary>
[LongTest]
public sealed class CountingCheckTests
{
    /// <summary>Each has an effect. The second form also counts, and <c>#</c> is the number of the statement.</summary>
    private static readonly (string Plain, string Counted)[] s_statements =
    [
        ("_rows.Add(Read(#));", "var row# = Read(#); _rows.Add(row#); _bytes += row#.Length;"),
        ("_map.Remove(#);", "if (_map.Remove(#, out var old#)) trace.Subtract(old#.Length);"),
        (
            "_map[#] = Read(#);",
            "var new# = Read(#); if (_map.TryGetValue(#, out var old#)) _bytes -= old#.Length; _map[#] = new#;"
        ),
        ("_last ??= Read(#);", "if (_last is null) { _last = Read(#); Interlocked.Add(ref _bytes, _last.Length); }"),
        (
            "await peer.WriteAsync(Read(#));",
            "var sent# = Read(#); try { await peer.WriteAsync(sent#); } finally { lock (_map) _bytes -= sent#.Length; }"
        ),
        (
            "await foreach (var row# in _rows.ToAsyncEnumerable()) Read(#);",
            "await foreach (var row# in _rows.ToAsyncEnumerable()) { try { Read(#); } finally { _bytes -= row#.Length; } }"
        ),
        (
            "await using (peer) _rows.Add(Read(#));",
            "await using (peer) { var row# = Read(#); _rows.Add(row#); _bytes += row#.Length; }"
        ),
        ("lock (_rows) _rows.RemoveAt(#);", "lock (_rows) { _bytes -= _rows[#].Length; _rows.RemoveAt(#); }"),
        (
            "if (peer.CanRead) _turn += #;",
            "foreach (var row# in _rows) trace.Add(row#.Length); if (peer.CanRead) _turn += #;"
        ),
        (
            "_rows.RemoveAll(row => Read(#) == row);",
            "_rows.RemoveAll(row => { if (Read(#) == row) { _bytes -= row.Length; return true; } return false; });"
        ),
    ];

    private static readonly Dictionary<string, Action<List<string>, int>> s_harms = new()
    {
        ["empties a collection"] = (code, at) => code.Insert(at, "_rows.Clear();"),
        ["stores a copy"] = (code, at) => code[^1] = code[^1].Replace("Read(0)", "Read(0).ToArray()"),
        ["drops a statement"] = (code, at) => code.RemoveAt(at),
        ["swaps two statements"] = (code, at) => code.Reverse(at, 2),
        ["evaluates a call twice"] = (code, at) => code.Insert(at, "_bytes += Read(0).Length;"),
        ["skips a statement"] = (code, at) => code[^1] = $"if (_bytes > 0) {code[^1]}",
        ["repeats a statement"] = (code, at) => code[^1] = $"do {code[^1]} while (_bytes > 0);",
        ["returns early"] = (code, at) => code.Insert(at, "if (_bytes > 0) return;"),
        ["takes a lock"] = (code, at) => code[^1] = $"lock (this) {{ {code[^1]} }}",
    };

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 40))];

    [Fact]
    public async Task Difference_QuotesTheCodeAsItIsWritten()
    {
        const string Code = "_turn += peer is MemoryStream memory ? memory.Capacity * 2 : 0";
        AnalyzedDocument before = await OpenAsync(ClassWith(["Read(0);"]));

        Assert.Contains($"'{Code}'", await DifferenceAsync(before, ClassWith([Code + ";", "Read(0);"])));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Counting_Passes_AndAnyOtherChangeFails(int seed)
    {
        var random = new Random(seed);
        var chosen = random.GetItems(s_statements, 5);
        AnalyzedDocument before = await OpenAsync(ClassWith(Numbered(chosen.Select(one => one.Plain))));
        List<string> counted = Numbered(chosen.Select(one => random.Next(4) == 0 ? one.Plain : one.Counted));

        Assert.Null(await DifferenceAsync(before, ClassWith(counted)));
        foreach (var (name, harm) in s_harms)
        {
            List<string> harmed = [.. counted];
            harm(harmed, random.Next(chosen.Length));
            string source = ClassWith(harmed);
            Assert.True(await DifferenceAsync(before, source) is not null, $"It {name}:\n{source}");
        }
    }

    [Theory]
    [InlineData("class C(MemoryTrace trace)", "class C(MemoryTrace trace, int limit)")]
    [InlineData("trace)\n{", "trace) : IDisposable\n{ public void Dispose() { }")]
    [InlineData("private int _turn;", "private int _turn; public void Reset() => _rows.Clear();")]
    [InlineData("_rows = [];", "_rows = trace.Watch<List<byte[]>>([[1]]);")]
    public async Task ChangeOfTheClass_Fails(string part, string replacement)
    {
        string source = ClassWith([]);

        Assert.NotNull(await DifferenceAsync(await OpenAsync(source), source.Replace(part, replacement)));
    }

    /// <summary>The last statement is the same in all methods.</summary>
    private static List<string> Numbered(IEnumerable<string> statements) =>
        [.. statements.Select((code, index) => code.Replace("#", $"{index + 1}")), "_rows.Add(Read(0));"];

    private static string ClassWith(List<string> statements) =>
        $$"""
            public class C(MemoryTrace trace)
            {
                private readonly List<byte[]> _rows = [];
                private readonly Dictionary<int, byte[]> _map = [];
                private byte[]? _last;
                private int _turn;
                [CountsMemory] private long _bytes;

                private byte[] Read(int size) => new byte[size + _turn++];

                public async Task Run(Stream peer)
                {
                    {{string.Join('\n', statements)}}
                }
            }
            """;

    private static async Task<string?> DifferenceAsync(AnalyzedDocument before, string after) =>
        CountingCheck.Difference(before, await OpenAsync(after), TestContext.Current.CancellationToken);

    private static async Task<AnalyzedDocument> OpenAsync(string source)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([source]);
        Assert.DoesNotContain(await workspace.ProblemsAsync(), problem =>
            problem.Severity == Microsoft.CodeAnalysis.DiagnosticSeverity.Error
        );
        return (await AnalyzedDocument.OfAsync(workspace.Document(0), default))!;
    }
}
