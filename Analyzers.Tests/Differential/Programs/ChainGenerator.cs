using System.Globalization;
using System.Text;

namespace MemTrace.Analyzers.Tests.Differential.Programs;

/// <summary>
/// Programs that pass copies, or the entries of one, through a few of the framework's collections and queries, and loops written by hand, and report what comes out. Most steps keep all elements;
/// some lose one, or have it twice. The same seed makes the same program.
/// </summary>
/// <remarks>In a step <c>$</c> is the collection, <c>#</c> the type of its elements, <c>@</c> one that owes nothing and <c>%</c> a number of the element <c>e</c>.</remarks>
internal static class ChainGenerator
{
    private static readonly Kind Query = new([], [], []);

    private static readonly Kind List = new(
        [
            "$.Reverse();", "$.Sort((x, y) => 0);", "$.Add(@);", "$.Insert(0, @);", "$.AddRange([@, @]);", "$.TrimExcess();", "$.InsertRange(0, [@]);", "$ = $.GetRange(0, $.Count);", "$ = $.ConvertAll(e => e);",
            "$ = [.. $, @];", "if ($.Count > 0) { var first = $[0]; $.RemoveAt(0); $.Add(first); }", "if ($.Count > 1) ($[0], $[1]) = ($[1], $[0]);",
        ],
        ["if ($.Count > 0) $.RemoveAt(0);", "if ($.Count > 0) $.RemoveAt($.Count - 1);", "$.RemoveAll(e => Sink.Flag());", "if (a) $.Clear();", "if ($.Count > 0) $[0] = @;", "if ($.Count > 0) $.RemoveRange(0, 1);", "if ($.Count > 0) $.Add($[0]);", "$ = $.FindAll(e => Sink.Flag());"],
        ["for (var i = 0; i < $.Count; i++) ^($[i]);", "for (var i = $.Count - 1; i >= 0; i--) ^($[i]);", "$.ForEach(e => ^(e));", "while ($.Count > 0) { ^($[^1]); $.RemoveAt($.Count - 1); }"]);

    private static readonly Kind Array = new(
        ["Array.Reverse($);", "$ = (#[])$.Clone();", "$ = $[..];", "$ = $.AsSpan().ToArray();", "$ = Array.ConvertAll($, e => e);", "{ var other = new #[$.Length]; $.CopyTo(other, 0); $ = other; }", "{ var other = new #[$.Length]; Array.Copy($, other, $.Length); $ = other; }"],
        ["if ($.Length > 0) $ = $[1..];", "if ($.Length > 0) $ = $[..^1];", "if ($.Length > 0) $[0] = @;", "$ = Array.FindAll($, e => Sink.Flag());", "if ($.Length > 1) $[0] = $[1];"],
        ["for (var i = 0; i < $.Length; i++) ^($[i]);", "Array.ForEach($, e => ^(e));", "foreach (var e in $.AsSpan()) ^(e);"]);

    private static readonly Kind Queue = new(
        ["$.Enqueue(@);", "if ($.TryDequeue(out var first~)) $.Enqueue(first~);", "$.TryPeek(out _);"],
        ["$.TryDequeue(out _);", "if (a) $.Clear();", "if ($.TryPeek(out var first~)) $.Enqueue(first~);"],
        ["while ($.TryDequeue(out var e)) ^(e);"]);

    private static readonly Kind Stack = new(
        ["$.Push(@);", "if ($.TryPop(out var top~)) $.Push(top~);"],
        ["$.TryPop(out _);", "if ($.TryPeek(out var top~)) $.Push(top~);"],
        ["while ($.TryPop(out var e)) ^(e);"]);

    private static readonly Kind Linked = new(
        ["$.AddFirst(@);", "$.AddLast(@);"],
        ["if ($.Count > 0) $.RemoveFirst();", "if ($.Count > 0) $.RemoveLast();"],
        ["for (var node = $.First; node != null; node = node.Next) ^(node.Value);"]);

    private static readonly Kind Immutable = new(
        ["$ = $.Add(@);", "$ = $.Insert(0, @);", "$ = $.AddRange(new[] { @ });", "$.Clear();"],
        ["if (!$.IsEmpty) $ = $.RemoveAt(0);", "if (!$.IsEmpty) $ = $.SetItem(0, @);", "$ = $.RemoveAll(e => Sink.Flag());", "if (a) $ = $.Clear();"],
        []);

    private static readonly Kind Set = new(
        ["$.Add(@);", "$.UnionWith([@]);", "$.TrimExcess();"],
        ["$.RemoveWhere(e => Sink.Flag());", "if ($.Count > 0) $.Remove($.First());", "if (a) $.Clear();"],
        []);

    private static readonly (string Code, Kind Kind)[] Keeping =
    [
        ("$.ToList()", List), ("new List<#>($)", List), ("$.ToArray()", Array), ("new Queue<#>($)", Queue), ("new ConcurrentQueue<#>($)", Queue), ("new Stack<#>($)", Stack), ("new ConcurrentStack<#>($)", Stack),
        ("new LinkedList<#>($)", Linked), ("$.ToImmutableList()", Immutable), ("$.ToImmutableArray()", Immutable), ("(List<#>)[.. $]", List), ("(#[])[.. $]", Array), ("new ConcurrentBag<#>($)", Query),
        ("$.Select(e => e)", Query), ("Enumerable.Reverse($)", Query), ("$.OrderBy(e => %)", Query), ("$.Append(@)", Query), ("$.Prepend(@)", Query), ("$.Concat([@])", Query), ("$.Cast<#>()", Query), ("$.OfType<#>()", Query),
        ("$.Chunk(2).SelectMany(page => page)", Query), ("$.GroupBy(e => %).SelectMany(group => group)", Query), ("$.Index().Select(pair => pair.Item)", Query), ("$.Select(e => (e, 1)).Select(pair => pair.Item1)", Query),
        ("$.ToLookup(e => %).SelectMany(group => group)", Query), ("$.SelectMany(e => new[] { e })", Query), ("$.ToList().AsReadOnly()", Query),
    ];

    /// <summary>Entries may be equal, copies are not.</summary>
    private static readonly (string Code, Kind Kind)[] KeepingCopies =
    [
        ("$.ToHashSet()", Set), ("new HashSet<#>($)", Set), ("$.Distinct()", Query), ("$.Union([@])", Query), ("$.ToDictionary(e => e, e => 1).Keys", Query), ("$.Index().ToDictionary(pair => pair.Index, pair => pair.Item).Values", Query),
        ("$.Select((e, i) => KeyValuePair.Create(i, e)).ToDictionary().Select(pair => pair.Value)", Query), ("Task.WhenAll($.Select(e => Task.FromResult(e))).Result", Array), ("$.Select(e => new { Held = e }).Select(row => row.Held)", Query),
        ("$.Select(e => (object)e).Cast<#>()", Query), ("$.Select(e => e.Named(\"n\"))", Query), ("$.Where(e => e != null)", Query), ("$.Where(e => !e.IsEmpty)", Query), ("$.OrderBy(e => %).ThenBy(e => 1)", Query),
        ("(from e in $ let turn = 1 orderby turn select e)", Query), ("$.Aggregate(new List<#>(), (all, e) => { all.Add(e); return all; })", List), ("$.Select(e => new Lazy<#>(() => e)).Select(held => held.Value)", Query),
    ];

    /// <summary>Steps that are written by hand: <c>£</c> is the collection that they make, and <c>§</c> stands before what a faulty one does for some elements only.</summary>
    private static readonly (string Code, Kind Kind)[] Loops =
    [
        ("var £ = new List<#>(); foreach (var e in $) § £.Add(e);", List),
        ("var £ = new List<#>(); foreach (var e in $) § £.Insert(0, e);", List),
        ("var £ = new Queue<#>(); foreach (var e in $) § £.Enqueue(e);", Queue),
        ("var £ = new Stack<#>(); using (var walk~ = $.AsEnumerable().GetEnumerator()) while (walk~.MoveNext()) § £.Push(walk~.Current);", Stack),
        ("var from~ = $.ToList(); var £ = new List<#>(); for (var i = 0; i < from~.Count; i++) § £.Add(from~[i]);", List),
        ("var from~ = new Queue<#>($); var £ = new List<#>(); while (from~.TryDequeue(out var e~)) § £.Add(e~);", List),
        ("var from~ = new Stack<#>($); var £ = new List<#>(); while (from~.Count > 0) { var e = from~.Pop(); § £.Add(e); }", List),
        ("List<#> £ = [], late~ = []; foreach (var e in $) { if (Sink.Flag()) £.Add(e); else § late~.Add(e); } £.AddRange(late~);", List),
        ("static IEnumerable<#> Each~(IEnumerable<#> given) { foreach (var e in given) § yield return e; } var £ = Each~($).ToList();", List),
        ("static void Fill~(IEnumerable<#> given, List<#> into) { foreach (var e in given) § into.Add(e); } var £ = new List<#>(); Fill~($, £);", List),
        ("var rows~ = new List<(int Turn, # Held)>(); foreach (var e in $) § rows~.Add((rows~.Count, e)); var £ = rows~.Select(row => row.Held);", Query),
        ("var map~ = new Dictionary<int, #>(); foreach (var e in $) § map~.Add(map~.Count, e); var £ = map~.Values;", Query),
        ("var £ = new List<#>(); foreach (var page in $.Chunk(1)) § £.AddRange(page);", List),
        ("var £ = new List<#>(); foreach (var group in $.GroupBy(e => %)) foreach (var e in group) § £.Add(e);", List),
        ("var £ = new List<#>(); $.ToList().ForEach(e => { § £.Add(e); });", List),
        ("var made~ = ImmutableList.CreateBuilder<#>(); foreach (var e in $) § made~.Add(e); var £ = made~.ToImmutable();", Immutable),
    ];

    private static readonly string[] Losing = ["$.Skip(1)", "$.Take(1)", "$.SkipLast(1)", "$.TakeLast(1)", "$.Where(e => Sink.Flag())", "$.TakeWhile(e => Sink.Flag())", "$.SkipWhile(e => Sink.Flag())", "$.Concat($)", "$.Where((e, i) => i > 0)"];

    private static readonly (string Code, Kind Kind)[] Copies =
    [
        ("var $ = cache.TakeMany();", List), ("var $ = cache.TakeArray();", Array), ("var $ = new List<Batch> { cache.Take(), cache.Take() };", List), ("var $ = new[] { cache.Take(), cache.Take() };", Array),
        ("var $ = new List<Batch>(); for (var k = 0; k < n; k++) $.Add(cache.Take());", List), ("var $ = cache.TakeLazily().ToList();", List),
    ];

    public static ProofProgram Generate(int seed)
    {
        var random = new Random(seed);
        var ofEntries = random.Next(3) == 0;
        var body = new StringBuilder();
        var (first, kind) = ofEntries ? ("var $ = cache.Take();", Query) : Any(Copies);
        var (name, step) = (0, 0);
        Write(first);
        var steps = random.Next(1, 5);
        for (var faulty = random.Next(2 * steps); step < steps; step++)
        {
            // What is dropped by its place is told only while places are: not behind an element that owes nothing, nor which of two copies it is once they have been moved.
            if (step == faulty && (body.ToString().Contains(ofEntries ? "default" : "Peek", StringComparison.Ordinal) || (step > 0 && first.Contains(", cache", StringComparison.Ordinal))))
                faulty = -1;
            var changes = step == faulty ? kind.Losing : kind.Keeping;
            if (changes.Length > 0 && random.Next(3) > 0)
            {
                Write(random.Next(4) == 0 ? $"void Change~() {{ {Any(changes)} }} Change~();" : Any(changes));
                continue;
            }

            if (random.Next(4) == 0)
            {
                (var loop, kind) = Any(Loops);
                Write(loop.Replace("£", $"c{name + 1}", StringComparison.Ordinal).Replace("§ ", step == faulty ? "if (Sink.Flag()) " : string.Empty, StringComparison.Ordinal));
                name++;
                continue;
            }

            (var next, kind) = step == faulty ? (Any(Losing), Query) : Any(ofEntries ? Keeping : [.. Keeping, .. KeepingCopies]);
            Write(kind == Query && random.Next(4) == 0
                ? $"static IEnumerable<#> Step~(IEnumerable<#> given, Cache cache) => {next.Replace("$", "given", StringComparison.Ordinal)}; var c{name + 1} = Step~($, cache);"
                : $"var c{name + 1} = {next};");
            name++;
        }

        var end = Any([.. kind.Endings, "foreach (var e in $) ^(e);", ofEntries ? "bytes = $.Sum(e => e.Size);" : "trace.Add($.Sum(e => e.TotalBytes));"]);
        Write(ofEntries ? $"long bytes = 0; {end.Replace("^(", "bytes += Of(", StringComparison.Ordinal)} trace.Add(bytes); static long Of(Record entry) => entry.Size;" : end.Replace("^(", "trace.Report(", StringComparison.Ordinal));
        return new ProofProgram($"chain seed {seed}", $"using System.Collections.Immutable;\npublic class C\n{{\n    public void M(Cache cache, Trace trace, int n, bool a)\n    {{\n{body}    }}\n}}\n");

        T Any<T>(T[] among) => among[random.Next(among.Length)];

        void Write(string code) => body.AppendLine("        " + new StringBuilder(code).Replace("$", $"c{name}").Replace("#", ofEntries ? "Record" : "Batch").Replace("@", ofEntries ? "default(Record)" : "cache.Peek()")
            .Replace("%", ofEntries ? "e.Term" : "e.FirstIndex").Replace("~", step.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>What can be done to a kind of collection: what keeps each element once, what does not, and how all of them are come to, <c>^</c> being what is done to each.</summary>
    private sealed record Kind(string[] Keeping, string[] Losing, string[] Endings);
}
