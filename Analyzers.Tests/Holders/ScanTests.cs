using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A loop gathers entries in a local collection, and waits only for their cache. It needs a count that covers them all.</summary>
[LongTest]
public sealed class ScanTests
{
    private static readonly string[] s_lookups =
    [
        "await cache.GetAsync(id)",
        "await cache.GetAsync(id).ConfigureAwait(false)",
    ];

    /// <summary>What is kept of <c>chunk</c>.</summary>
    private static readonly Element[] s_elements =
    [
        new("Chunk", "chunk", "item.Data.Length"),
        new("byte[]", "chunk.Data", "item.Length"),
        new("byte[]", "chunk.Data.ToArray()", "item.Length"),
    ];

    private static readonly (string Type, string Insertion)[] s_collections =
    [
        ("List<ELEMENT>", "all.Add(item);"),
        ("Queue<ELEMENT>", "all.Enqueue(item);"),
        ("Stack<ELEMENT>", "all.Push(item);"),
        ("Dictionary<long, ELEMENT>", "all[id] = item;"),
    ];

    private static readonly string[] s_scans = ["foreach (var id in ids)", "for (long id = 0; id < ids.Length; id++)"];

    /// <summary>Each goes around the <c>INSERT</c> of an element.</summary>
    private static readonly (string Code, bool IsFaulty)[] s_bodies =
    [
        ("INSERT", true),
        ("trace.Add(SIZE); try { INSERT } finally { trace.Subtract(SIZE); }", true),
        ("trace.Add(SIZE); total += SIZE; INSERT", false),
        ("INSERT trace.Add(SIZE); total += SIZE;", false),
        ("INSERT GC.KeepAlive(all); all.Clear();", false),
    ];

    private static readonly (string Loop, string Body)[] s_shortLoops =
    [
        ("for (long id = ids[0]; id != 0;)", "INSERT id = chunk.Child;"),
        ("for (long id = 1; id < ids.Length;)", "INSERT if (chunk.Child > 0) id = 2 * id; else id = 2 * id + 1;"),
        ("foreach (var id in ids)", "if (chunk.Child == 0) { INSERT break; }"),
        ("foreach (var id in ids)", "try { INSERT break; } catch (IOException) { }"),
        ("for (long id = 0; all.Count < 2; id++)", "INSERT"),
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(100))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Scan_IsAHolderUnlessItIsCountedOrEmptied(int seed)
    {
        var random = new Random(seed);
        var (body, isFaulty) = Pick(s_bodies, random);
        var source = SourceOf(Pick(s_scans, random), body, random);

        var rules = await HolderRun.RulesInAsync(source);

        Assert.True(rules.Contains("MT1010", StringComparison.Ordinal) == isFaulty, $"{rules}\nfor\n{source}");
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task LoopThatKeepsFewEntries_IsNoHolder(int seed)
    {
        var random = new Random(seed);
        var (loop, body) = Pick(s_shortLoops, random);
        var source = SourceOf(loop, body, random);

        var rules = await HolderRun.RulesInAsync(source);

        Assert.True(rules == "", $"{rules}\nfor\n{source}");
    }

    [Fact]
    public async Task ReservationBeforeTheScan_LeavesItUndecided()
    {
        var loop = "using var room = await trace.ReserveAsync(ids.Length * 4096L); foreach (var id in ids)";

        Assert.Equal("MT5001", await HolderRun.RulesInAsync(SourceOf(loop, "INSERT", new Random(0))));
    }

    private static T Pick<T>(T[] choices, Random random) => choices[random.Next(choices.Length)];

    private static string SourceOf(string loop, string body, Random random)
    {
        var (element, collection) = (Pick(s_elements, random), Pick(s_collections, random));
        return $$"""
            public sealed record Chunk(long Child, byte[] Data);
            public interface IChunks { [LendsMemory] Task<Chunk> GetAsync(long id); }
            public class Query(IChunks cache, MemoryTrace trace)
            {
                public async Task RunAsync(long[] ids)
                {
                    var all = new {{collection.Type.Replace("ELEMENT", element.Type)}}();
                    long total = 0;
                    try
                    {
                        {{loop}}
                        {
                            var chunk = {{Pick(s_lookups, random)}};
                            var item = {{element.Value}};
                            {{body.Replace("INSERT", collection.Insertion).Replace("SIZE", element.Size)}}
                        }
                        GC.KeepAlive(all);
                    }
                    finally { trace.Subtract(total); }
                }
            }
            """;
    }

    /// <summary>The code for a local named <c>item</c>.</summary>
    private sealed record Element(string Type, string Value, string Size);
}
