using System.Text;
using System.Text.RegularExpressions;

namespace MemTrace.Analyzers.Tests.Differential.Programs;

/// <summary>
/// Programs that divide a list of copies, of their sizes, of rows with them or of the entries of one, by position, by a condition, by key or into pages, and discharge it part by part.
/// Some leave a part out, or discharge it twice. The same seed makes the same program.
/// </summary>
/// <remarks>
/// In a division <c>$</c> is the list, <c>#</c> the type of its elements, <c>?</c> in front of a name in parentheses a condition on that element and <c>%</c> its key;
/// <c>«e»</c> discharges an element and <c>‹part›</c> all of a sequence.
/// </remarks>
internal static partial class PartGenerator
{
    private static readonly Element[] Elements =
    [
        new("Batch", "e.FirstIndex > 5", "e.FirstIndex", "trace.Report(e)", "e.TotalBytes",
            ["var $ = cache.TakeMany();", "var $ = new List<#>(); foreach (var id in ids) $.Add(cache.Take());", "var $ = ids.Select(id => cache.Take()).ToList();", "var $ = cache.TakeLazily().ToList();"]),
        new("Record", "(e.Index + limit) % 4 < 2", "e.Index", "trace.Add(e.Size)", "e.Size", ["var $ = cache.Take().ToList();", "var $ = new List<#>(cache.Take());"],
            NotBy: ["RemoveAt(i)", "RemoveRange(0, size)", "page.Clear", "var only"]),
        new("long", "e > limit * 64", "e / 64", "trace.Add(e)", "e", ["var $ = new List<#>(); foreach (var id in ids) $.Add(cache.Take().TotalBytes);", "var $ = cache.TakeMany().Select(batch => batch.TotalBytes).ToList();"],
            NotBy: ["map.Values", "queue.Dequeue", "RemoveRange(0, size)", "left < n"]),
        new("(int Id, Batch Held)", "e.Id > limit", "e.Id % 2", "trace.Report(e.Held)", "e.Held.TotalBytes", ["var $ = new List<#>(); foreach (var id in ids) $.Add((id, cache.Take()));", "var $ = ids.Select(id => (Id: id, Held: cache.Take())).ToList();"]),
        new("Row", "e.Id > limit", "e.Id % 2", "e.Held.Dispose()", null, ["var $ = new List<#>(); foreach (var id in ids) $.Add(new Row { Id = id, Held = cache.RentReported() });"]),
    ];

    private static readonly string[] ByPosition =
    [
        "‹$.Take(n)› ‹$.Skip(n)›",
        "‹$.SkipLast(n)› ‹$.TakeLast(n)›",
        "var cut = Math.Min(n, $.Count); ‹$.GetRange(0, cut)› ‹$.GetRange(cut, $.Count - cut)›",
        "var cut = Math.Min(n, $.Count); ‹$[..cut]› ‹$[cut..]›",
        "var cut = Math.Min(n, $.Count); ‹$.Take(cut)› $.RemoveRange(0, cut); ‹$›",
        "var cut = Math.Min(n, $.Count); for (var i = 0; i < cut; i++) «$[i]» for (var i = cut; i < $.Count; i++) «$[i]»",
        "var cut = n < $.Count ? n : $.Count; for (var i = 0; i < cut; i++) «$[i]» ‹$.Skip(cut)›",
        "var half = $.Count / 2; ‹$.Take(half)› ‹$.Skip(half)›",
        "var i = 0; for (; i < n && i < $.Count; i++) «$[i]» for (; i < $.Count; i++) «$[i]»",
        "for (var i = $.Count - 1; i >= n; i--) «$[i]» for (var i = 0; i < n && i < $.Count; i++) «$[i]»",
        "for (var i = 0; i < $.Count; i++) { if (i < n) «$[i]» else «$[i]» }",
        "if ($.Count > 0) { «$[0]» ‹$.Skip(1)› }",
        "if ($.Count > 0) { for (var i = 0; i < $.Count - 1; i++) «$[i]» «$[^1]» }",
        "if ($ is [var first, .. var rest]) { «first» ‹rest› }",
        "if ($ is [var only]) «only» else ‹$›",
        "while ($.Count > n) { «$[0]» $.RemoveAt(0); } ‹$›",
        "var queue = new Queue<#>($); for (var k = 0; k < n && queue.Count > 0; k++) «queue.Dequeue()» ‹queue›",
        "for (var i = 0; i < $.Count; i += 2) { «$[i]» if (i + 1 < $.Count) «$[i + 1]» }",
        "for (var i = 0; i < $.Count; i += 2) «$[i]» for (var i = 1; i < $.Count; i += 2) «$[i]»",
    ];

    private static readonly string[] ByCondition =
    [
        "‹$.Where(e => ?(e))› ‹$.Where(e => !(?(e)))›",
        "‹$.FindAll(e => ?(e))› $.RemoveAll(e => ?(e)); ‹$›",
        "‹$.TakeWhile(e => ?(e))› ‹$.SkipWhile(e => ?(e))›",
        "foreach (var e in $) { if (?(e)) «e» } foreach (var e in $) { if (!(?(e))) «e» }",
        "List<#> yes = [], no = []; foreach (var e in $) { if (?(e)) yes.Add(e); else no.Add(e); } ‹yes› ‹no›",
        "List<#> yes = [], no = []; foreach (var e in $) (?(e) ? yes : no).Add(e); ‹yes.Concat(no)›",
        "var later = new List<#>(); foreach (var e in $) { if (?(e)) «e» else later.Add(e); } ‹later›",
        "var sides = $.ToLookup(e => ?(e)); ‹sides[true]› ‹sides[false]›",
        "for (var i = $.Count - 1; i >= 0; i--) { if (?($[i])) { «$[i]» $.RemoveAt(i); } } ‹$›",
        "var i = 0; while (i < $.Count && !(?($[i]))) { «$[i]» i++; } ‹$.Skip(i)›",
        "var at = $.FindIndex(e => ?(e)); if (at < 0) at = $.Count; ‹$.Take(at)› ‹$.Skip(at)›",
        "var map = new Dictionary<int, #>(); foreach (var e in $) map.Add(map.Count, e); ‹map.Values.Where(e => ?(e))› ‹map.Values.Where(e => !(?(e)))›",
    ];

    private static readonly string[] IntoGroups =
    [
        "foreach (var group in $.GroupBy(e => %(e))) ‹group›",
        "foreach (var (_, group) in $.GroupBy(e => %(e)).ToDictionary(same => same.Key, same => same.ToList())) ‹group›",
        "var groups = new Dictionary<long, List<#>>(); foreach (var e in $) { if (!groups.TryGetValue(%(e), out var group)) groups[%(e)] = group = []; group.Add(e); } foreach (var group in groups.Values) ‹group›",
        "List<#>[] shards = [[], []]; foreach (var e in $) shards[?(e) ? 1 : 0].Add(e); foreach (var shard in shards) ‹shard›",
        "foreach (var page in $.Chunk(n)) ‹page›",
        "for (var start = 0; start < $.Count; start += n) ‹$.Skip(start).Take(n)›",
        "for (var start = 0; start < $.Count; start += n) ‹$.GetRange(start, Math.Min(n, $.Count - start))›",
        "for (var start = 0; start < $.Count; start += n) { for (var i = start; i < Math.Min(start + n, $.Count); i++) «$[i]» }",
        "var i = 0; while (i < $.Count) { var end = Math.Min(i + n, $.Count); for (; i < end; i++) «$[i]» }",
        "var done = 0; while (done < $.Count) { var size = Math.Min(n, $.Count - done); for (var j = 0; j < size; j++) «$[done + j]» done += size; }",
        "var done = 0; while (done < $.Count) { var left = $.Count - done; var size = left < n ? left : n; ‹$.GetRange(done, size)› done += size; }",
        "while ($.Count > 0) { var size = Math.Min(n, $.Count); ‹$.GetRange(0, size)› $.RemoveRange(0, size); }",
        "var page = new List<#>(); foreach (var e in $) { page.Add(e); if (page.Count > n) { ‹page› page.Clear(); } } ‹page›",
        "var pages = new List<List<#>>(); foreach (var e in $) { if (pages.Count == 0 || pages[^1].Count >= n) pages.Add([]); pages[^1].Add(e); } foreach (var page in pages) ‹page›",
    ];

    public static ProofProgram Generate(int seed)
    {
        var random = new Random(seed);
        var element = Any(Elements);
        var division = Any([.. ByPosition.Concat(ByCondition).Concat(IntoGroups).Where(way => element.NotBy?.Any(way.Contains) != true)]);
        var isSummed = element.Size is not null && random.Next(3) == 0;
        var (faulty, isTwice, part) = (random.Next(3) == 0 ? random.Next(Discharge().Count(division)) : -1, random.Next(3) == 0, 0);
        division = Question().Replace(division, asked => Of(asked.Value[0] == '?' ? element.Condition : element.Key, asked.Groups[1].Value));
        division = Discharge().Replace(division, discharged => Written(discharged.Groups[2].Value, isOne: discharged.Groups[1].Value == "«", times: part++ != faulty ? 1 : isTwice ? 2 : 0));
        var body = new StringBuilder($"{Any(element.Sources)}\n        {(isSummed ? $"long bytes = 0;\n        {division}\n        trace.Add(bytes);" : division)}").Replace("$", "all").Replace("#", element.Type);
        return new ProofProgram($"parts seed {seed}", $$"""
            public class C
            {
                public void M(Cache cache, Trace trace, int n, int limit, int[] ids)
                {
                    if (n < 1) return;
                    {{body}}
                }

                private sealed class Row { public int Id; public required Lease Held; }
            }

            """);

        T Any<T>(T[] among) => among[random.Next(among.Length)];

        string Done(string one) => isSummed ? $"bytes += {Of(element.Size!, one)};" : Of(element.Discharge, one) + ";";

        string Written(string what, bool isOne, int times)
        {
            var once = isOne ? Done(times == 1 ? what : "one")
                : element.Size is null || random.Next(2) == 0 ? $"foreach (var one in {what}) {Done("one")}"
                : string.Format(null, isSummed ? "bytes += {0};" : "trace.Add({0});", $"{what}.Sum(one => {Of(element.Size, "one")})");
            return times == 1 ? $"{{ {once} }}" : $"{{ {(isOne ? $"var one = {what}; " : string.Empty)}{string.Join(' ', Enumerable.Repeat(once, times))} }}";
        }
    }

    private static string Of(string code, string element) => Name().Replace(code, element.Replace("$", "$$", StringComparison.Ordinal));

    [GeneratedRegex(@"\be\b")]
    private static partial Regex Name();

    [GeneratedRegex(@"[?%]\(([^()]+)\)")]
    private static partial Regex Question();

    [GeneratedRegex("([«‹])(.*?)[»›]")]
    private static partial Regex Discharge();

    /// <summary>What a list may hold; the code is on an element <c>e</c>.</summary>
    /// <param name="Type">Its type.</param>
    /// <param name="Condition">Holds for some, and each time that it is asked.</param>
    /// <param name="Key">The same for some.</param>
    /// <param name="Discharge">Does what is owed for it.</param>
    /// <param name="Size">Its bytes; null where reporting these is not what is owed.</param>
    /// <param name="Sources">Ways to make the list.</param>
    /// <param name="NotBy">Pieces of the divisions that no run takes both ways, or that the analysis is known not to follow for it.</param>
    private sealed record Element(string Type, string Condition, string Key, string Discharge, string? Size, string[] Sources, string[]? NotBy = null);
}
