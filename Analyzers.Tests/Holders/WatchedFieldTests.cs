using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

[LongTest]
public sealed class WatchedFieldTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.AreWhole ? 12 : 3)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task WatchingSomeFields_RemovesTheirWarnings_AndChangesNoOther(int seed)
    {
        var (tree, random) = (
            new CarrierTree(seed, hasFacades: seed % 3 == 0, isGrowingOnly: seed % 2 == 0),
            new Random(seed)
        );
        var watched = tree.Places.Where(_ => random.Next(2) == 0).ToList();
        var source = watched.Aggregate($"{tree}", (code, place) =>
            Regex.Replace(
                code,
                $@"class (Holder{place.Id})\s+{{",
                "$0 static $1() => MemoryTrace.Default.Watch(typeof($1), _ => Kept);"
            )
        );

        var before = await WarningsAsync($"{tree}");

        Assert.Equal(
            before.Where(warning => !watched.Exists(place => place.DocumentationId == warning.Holder)),
            await WarningsAsync(source)
        );

        static async Task<IEnumerable<(string Id, string? Holder)>> WarningsAsync(string code) =>
            from finding in await FindingsAsync(code, "MemTraceBufferCollections")
            where finding.DefaultSeverity == DiagnosticSeverity.Warning
            select (finding.Id, finding.Properties.GetValueOrDefault("holder"));
    }

    [Theory]
    [InlineData("PublishAot")]
    [InlineData("IsAotCompatible")]
    public async Task ProjectForNativeAot_LeavesAWatchUndecided_AndTrustsAGauge(string property)
    {
        const string Source = """
            public class Reader(ICache cache, MemoryTrace trace)
            {
                private readonly List<byte[]> _watched = trace.Watch(new List<byte[]>()), _gauged = [];
                public void Start() => trace.Gauge(this, self => self._gauged.Sum(page => page.Length));
                public void First() => _watched.Add(cache.Bytes(1));
                public void Second() => _gauged.Add(cache.Bytes(2));
            }
            """;

        var finding = Assert.Single(await FindingsAsync(HolderRun.Cache + Source, property));

        Assert.Matches("MT5001: .*_watched.*under Native AOT", $"{finding}");
    }

    [Theory]
    [InlineData(
        "",
        "[ThreadStatic] static List<byte[]> _kept = []; static C() => MemoryTrace.Default.Watch(typeof(C), _ => _kept);",
        "has its own value"
    )]
    [InlineData(
        "",
        "readonly List<byte[]> _kept = MemoryTrace.Default.Watch(new List<byte[]>()); public object Fork() => MemberwiseClone();",
        "is cloned"
    )]
    [InlineData(
        "[Serializable]",
        "readonly List<byte[]> _kept = []; public C() => MemoryTrace.Default.Watch(this, self => self._kept);",
        "may be deserialized"
    )]
    public async Task WatchThatCanMissAValueOfItsField_IsUndecided(string attribute, string members, string cause)
    {
        var source =
            $"{attribute} public class C {{ {members} public void Add(ICache cache) => _kept.Add(cache.Bytes(1)); }}";

        var finding = Assert.Single(await FindingsAsync(HolderRun.Cache + source));

        Assert.Matches($"MT5001: .*_kept.*{cause}", $"{finding}");
    }

    [Theory]
    [InlineData("byte[]", "Watch(this, self => self._items)", false)]
    [InlineData("byte[]", "Watch(_items)", false)]
    [InlineData("byte[]", "Gauge(this, self => self._items.Sum(item => item.Length))", false)]
    [InlineData("byte[]", "Gauge(this, self => self._items.Count())", true)]
    [InlineData("byte[]", "Watch(this, self => self._items).Dispose()", true)]
    [InlineData("Task<byte[]>", "Watch(this, self => self._items)", true)]
    public async Task CollectionOfBuffers_IsExcusedOnlyByAProvedSample(string element, string call, bool isReported)
    {
        var source =
            $"public class C {{ readonly List<{element}> _items = []; public C() => MemoryTrace.Default.{call}; }}";

        var findings = await FindingsAsync(source, "MemTraceBufferCollections");

        Assert.Equal(isReported ? ["MT1011"] : [], findings.Select(finding => finding.Id));
    }

    [Fact]
    public Task CounterThatSumsAFieldOnDemand_IsNotIdle() =>
        HolderRun.CheckAsync(
            """
            private readonly List<byte[]> _kept = [];
            [CountsMemory] public long Bytes => _kept.Sum(copy => copy.Length);
            public void Keep() => _kept.Add(cache.Bytes(1).ToArray());
            public void Trim() { while (Bytes > 100) _kept.RemoveAt(0); }
            """
        );

    [Fact]
    public async Task CounterWithAGaugeAndAWatch_IsStillChecked()
    {
        const string Source = """
            public class Store
            {
                private readonly Queue<byte[]> _items = [];
                [CountsMemory] private long _bytes;
                public Store(MemoryTrace trace)
                {
                    trace.Gauge(this, static self => self._bytes);
                    trace.Watch(this, static self => self._items, WatchKind.CountedCache);
                }
                public void Add(byte[] item) { _items.Enqueue(item); _bytes += item.Length; }
                public void Drop() => _bytes -= _items.Dequeue().Length;
            """;

        Assert.Empty(await FindingsAsync(Source + "}"));
        Assert.Equal(
            "MT2008",
            Assert.Single(await FindingsAsync(Source + "public void Clear() => _items.Clear(); }")).Id
        );
    }

    private static async Task<IReadOnlyList<Diagnostic>> FindingsAsync(string source, params string[] properties) =>
        await AllAnalyzers.RunAsync(
            HolderRun.Project("App", source),
            new([], new TestOptions(properties.ToDictionary(name => "build_property." + name, _ => "true")))
        );
}
