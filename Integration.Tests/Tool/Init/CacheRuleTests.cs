using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Tests.Init;

/// <summary>A cache gets values after its construction, has a name and a limit, and may store anything but hashes.</summary>
public sealed class CacheRuleTests
{
    private const string Types = """
        public record Schema(string Definition);
        public interface IDatum;
        public class Datum<T> : IDatum { public T? Value; }
        public abstract class Node;
        public class Leaf : Node { public Dictionary<long, IDatum> Rows = []; }
        public record Point(int X, int Y);
        public record FileHash(byte[] Bytes);
        public record Value(string Text, byte[]? Blob);

        """;

    private static readonly (string Type, bool IsPayload)[] s_values =
    [
        ("string", true),
        ("object", true),
        ("Schema", true),
        ("Node", true),
        ("List<Schema>", true),
        ("Point", false),
        ("FileHash", false),
    ];

    private static readonly (string Code, bool IsLimit)[] s_tests =
    [
        ("if (STORAGE.Count >= capacity) STORAGE.Clear();", true),
        ("while (100 < STORAGE.Count) STORAGE.Remove(STORAGE.Keys.First());", true),
        ("if (STORAGE.Count > capacity * 1.1) return;", true),
        ("if (_used == capacity) { STORAGE.Remove(id - 1); _used--; } _used++;", true),
        ("if (STORAGE.Count > 0) _used++;", false),
        ("for (var i = 0; i < STORAGE.Count; i++) _used += capacity;", false),
        ("", false),
    ];

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 200))];

    [Theory, MemberData(nameof(Seeds))]
    public void ClassWithANameAndALimit_IsACache_WhateverItStores(int seed)
    {
        var random = new Random(seed);
        var (value, test) = (random.GetItems(s_values, 1)[0], random.GetItems(s_tests, 1)[0]);
        var (type, storage) = random.GetItems<(string, string)>(
            [("ItemCache", "_items"), ("Tree", "_cache"), ("Tree", "_items")],
            1
        )[0];
        var isCache = value.IsPayload && test.IsLimit && (type, storage) != ("Tree", "_items");

        var lines = ActiveLines(CacheSources.Load(Class(type, storage, value.Type, test.Code)));

        Assert.Equal(isCache ? [$"LendsMemory ; {type}.Get"] : [], lines);
    }

    [Theory]
    [InlineData("static byte[][] cache = [[1], [2]];", "", false)]
    [InlineData("static byte[][] cache = Build(); static byte[][] Build() => [];", "", false)]
    [InlineData("static byte[][] cache = new byte[9][]; static Codes() { cache[0] = [1]; }", "", false)]
    [InlineData(
        "Dictionary<int, byte[]> cache = []; public Codes() => Fill(); void Fill() => cache.Add(0, [1]);",
        "",
        false
    )]
    [InlineData(
        "static byte[][] cache = [[1]];",
        "void Send(System.IO.Stream to, int id) => to.Write(cache[id], 0, 1);",
        false
    )]
    [InlineData("static byte[][] cache = [[1]];", "void Put(int id, byte[] code) => cache[id] = code;", true)]
    [InlineData("static byte[][] cache = [[1]];", "Codes(byte[] code) => cache[0] = code;", true)]
    [InlineData("byte[][] cache = [[1]];", "void Put(int id, byte[] code) => code.CopyTo(cache[id], 0);", true)]
    [InlineData(
        "byte[][] cache = [[1]];",
        "void Load(int id, System.IO.Stream from) { var page = cache[id]; from.ReadExactly(page); }",
        true
    )]
    [InlineData("byte[][] cache = [[1]];", "void Put(byte[] code) => Interlocked.Exchange(ref cache[0], code);", true)]
    [InlineData(
        "Dictionary<int, byte[]> cache = []; public Codes() => Fill(); void Fill() => cache.Add(0, [1]);",
        "void Reload() => Fill();",
        true
    )]
    public void Table_IsACacheOnlyIfItGetsValuesAfterItsConstruction(string table, string member, bool isCache)
    {
        var source =
            $$"""public class Codes { {{table}} public {{member}} {{(member is "" ? "" : "public")}} byte[] Get(int id) => cache[id]; }""";

        Assert.Equal(isCache ? ["LendsMemory ; Codes.Get"] : [], ActiveLines(CacheSources.Load(source)));
    }

    [Theory]
    [InlineData("FileCache", "_hashes", false)]
    [InlineData("Files", "_digestCache", false)]
    [InlineData("ChecksumCache", "_items", false)]
    [InlineData("FileCache", "_blobsByHash", true)]
    [InlineData("FileCache", "_hashTable", true)]
    public void Hashes_AreNoPayload_ButMayBeKeys(string type, string storage, bool isCache) =>
        Assert.Equal(isCache, ActiveLines(CacheSources.Load(Class(type, storage, "byte[]", ""))) is [_]);

    [Theory]
    [InlineData("string", "new(_cache[id], blob)", false)]
    [InlineData("byte[]", "new(\"\", _cache[id])", true)]
    public void Payload_IsJudgedByWhatIsStored(string stored, string result, bool isCache) =>
        Assert.Equal(
            isCache,
            ActiveLines(
                CacheSources.Load(
                    Types
                        + $$"""public class Codec({{stored}}[] _cache) { public Value Decode(int id, byte[] blob) { return Make(id, blob); } Value Make(int id, byte[] blob) => {{result}}; }"""
                )
            )
                is [_]
        );

    [Fact]
    public void CacheThatCountsTheStringsOfItsRecords_GetsBothLines() =>
        Assert.Equal(
            ["LendsMemory ; ItemCache.Get", "CountsMemory ; ItemCache._bytes"],
            ActiveLines(
                CacheSources.Load(
                    Class(
                        "ItemCache",
                        "_items",
                        "Schema",
                        "_bytes += value.Definition.Length * 2; _bytes -= STORAGE[id].Definition.Length * 2;"
                    )
                )
            )
        );

    private static string Class(string type, string storage, string value, string beforeStore) =>
        Types
        + $$"""
            public class {{type}}(int capacity)
            {
                private readonly Dictionary<int, {{value}}> STORAGE = [];
                private long _used, _bytes;
                public {{value}} Get(int id) => STORAGE[id];
                public void Put(int id, {{value}} value) { {{beforeStore}} STORAGE[id] = value; }
            }

            """.Replace("STORAGE", storage);

    private static string[] ActiveLines(LoadedProject project) =>
        [
            .. new InitPlan([project], isExact: true)
                .Additions.SelectMany(file => file.Lines)
                .Where(line => line.Proposal.IsSure)
                .Select(line => line.Text),
        ];
}
