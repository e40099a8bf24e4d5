using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A holder gets MT1010 at its own place, whether a record or a union is around the bytes in the cache, in the holder, in both or in neither.</summary>
[LongTest]
public sealed class WrappedBytesTests
{
    private const string Marker = "/* holder */";

    private static readonly string[] s_forms = ["LENT", "LENT.ToArray()", "LENT[1..]", "Encode(LENT)"];

    private static readonly string[] s_lent =
    [
        "cache.Bytes(id)",
        "cache.Get(id).Data",
        "(index.Find(id) switch { Page page => page.Data, int => [] })",
    ];

    private static readonly (string Type, string Value)[] s_kept =
    [
        ("byte[]", "bytes"),
        ("Parcel", "new Parcel(id, bytes)"),
        ("Body", "bytes"),
        ("Reply<Parcel>", "new Reply<Parcel>(new Parcel(id, bytes))"),
    ];

    /// <summary><c>KEPT</c> is the value, and <c>ITEM</c> its type.</summary>
    private static readonly Place[] s_places =
    [
        new($"Queue<ITEM> _kept = []; {Marker}", "_kept.Enqueue(KEPT);"),
        new($"ITEM? _last; {Marker}", "_last = KEPT;"),
        new($"static Dictionary<int, ITEM> s_kept = []; {Marker}", "s_kept[id] = KEPT;"),
        new($"Channel<ITEM> _jobs = Channel.CreateUnbounded<ITEM>(); {Marker}", "await _jobs.Writer.WriteAsync(KEPT);"),
        new($"List<ITEM> _kept = []; {Marker}\nvoid Keep(ITEM item) => _kept.Add(item);", "Keep(KEPT);"),
        new("", $"await output.WriteAsync(KEPT); {Marker}"),
        new("", $"await peer.SendAsync(KEPT); {Marker}", IsBrief: true),
        new("", $"ITEM item = KEPT;\nawait Task.Delay(id); {Marker}\npeer.Write(item);", IsBrief: true),
    ];

    /// <summary><c>STORE</c> is the store.</summary>
    private static readonly Count[] s_counts =
    [
        new("STORE", IsEnough: false),
        new("trace.Add(1);\nSTORE", IsEnough: false),
        new("trace.TryAdd(bytes.Length);\nSTORE", IsEnough: false) { NeedsLastingHolder = true },
        new(
            "bool isCounted = trace.TryAdd(bytes.Length);\ntry {\nSTORE\n} finally { if (isCounted) trace.Subtract(bytes.Length); }",
            IsEnough: false
        )
        {
            NeedsBriefHolder = true,
        },
        new("trace.TryReserve(bytes.Length, out var room);\nusing (room) {\nSTORE\n}", IsEnough: false),
        new("if (!trace.TryReserve(bytes.Length, out var room) && id > 0) return;\nusing (room) {\nSTORE\n}", false),
        new("using (await trace.ReserveAsync(bytes.Length)) { }\nSTORE", IsEnough: false) { NeedsLastingHolder = true },
        new("if (!trace.TryAdd(bytes.Length)) return;\nSTORE", IsEnough: true) { NeedsLastingHolder = true },
        new("trace.Add(bytes.Length);\nSTORE", IsEnough: true) { NeedsLastingHolder = true },
        new("if (!trace.TryReserve(bytes.Length, out var room)) return;\nusing (room) {\nSTORE\n}", IsEnough: true)
        {
            NeedsBriefHolder = true,
        },
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(200))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Wrapper_ChangesNeitherTheRuleNorThePlace(int seed)
    {
        var random = new Random(seed);
        var (form, place) = (Pick(s_forms), Pick(s_places));
        var count = Pick([.. s_counts.Where(one => place.IsBrief ? !one.NeedsLastingHolder : !one.NeedsBriefHolder)]);

        foreach (var lent in s_lent)
        {
            foreach (var (type, kept) in s_kept)
            {
                var source = Source(form.Replace("LENT", lent), place, count)
                    .Replace("ITEM", type)
                    .Replace("KEPT", kept);
                var holder = Array.FindIndex(source.Split('\n'), line => line.Contains(Marker));

                var warnings = string.Join(' ', await WarningsAsync(source));

                Assert.True(warnings == (count.IsEnough ? "" : $"MT1010@{holder}"), $"[{warnings}] for\n{source}");
            }
        }

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];
    }

    private static string Source(string bytes, Place place, Count count) =>
        $$"""
            {{HolderRun.Cache}}
            public sealed record Parcel(int Id, byte[] Body);
            public union Body(byte[], int);
            public union Reply<T>(T, int);
            public interface IIndex { [LendsMemory] Reply<Page> Find(int id); }
            public interface IPeer { Task SendAsync(ITEM item); void Write(ITEM item); }
            public class Sender(ICache cache, IIndex index, MemoryTrace trace, IPeer peer)
            {
            {{place.Members}}
            static byte[] Encode(byte[] data) => [0, .. data];
            public async Task RunAsync(int id, ChannelWriter<ITEM> output)
            {
            var bytes = {{bytes}};
            {{count.Code.Replace("STORE", place.Store)}}
            }
            }
            """;

    private static async Task<IEnumerable<string>> WarningsAsync(string source) =>
        from finding in await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]))
        where finding.DefaultSeverity >= DiagnosticSeverity.Warning
        select $"{finding.Id}@{finding.Location.GetLineSpan().StartLinePosition.Line}";

    /// <param name="Members">What it needs in the class.</param>
    /// <param name="Store">The statements that keep the value.</param>
    /// <param name="IsBrief">It drops the value before the call ends.</param>
    private sealed record Place(string Members, string Store, bool IsBrief = false);

    private sealed record Count(string Code, bool IsEnough)
    {
        public bool NeedsLastingHolder { get; init; }

        public bool NeedsBriefHolder { get; init; }
    }
}
