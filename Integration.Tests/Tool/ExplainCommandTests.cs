namespace MemTrace.Tool.Tests;

public sealed class ExplainCommandTests : IDisposable
{
    private const string Source = """
        public abstract class Reader
        {
            public void Read(bool skip)
            {
                var copy = Take();
                if (skip)
                    return;
                Report(copy);
            }

            public int Count(List<int> list) => list.Count;
            public int Count(int[] array) => array.Count(item => item > 0);
            [TracksMemory] public abstract byte[] Take();
            public abstract void Report([ReportsMemory] byte[] copy);
        }
        """;

    private readonly string _path = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():N}.cs");

    public void Dispose() => File.Delete(_path);

    [Fact]
    public async Task Prints_the_IR_the_paths_and_the_verdicts()
    {
        var text = await Explain(Source, "Read", exitCode: 0);
        Assert.Contains("= Acquire", text);
        Assert.Contains("(line 5) ends clean: line 6 False", text);
        Assert.Contains("(line 5) ends open: line 6 True, line 7 Leave", text);
        Assert.Contains("is Unreported at line 5: line 6 True", text);
        Assert.Contains("Verdicts:\n  NotReportedOnEveryPath at line 5", text);
        Assert.Contains("Findings:\n  line 5: MT1002: '", text);
    }

    [Fact]
    public async Task Starts_with_the_findings_of_the_method() =>
        Assert.Equal(
            "Answer:\n  This method has 1 finding: MT1002 at line 5.",
            (await Explain(Source, "Read", exitCode: 0)).Split("\n\n")[1]
        );

    [Fact]
    public async Task Starts_with_the_holders_that_get_bytes_through_each_method()
    {
        const string Mirror = """
            public interface ITiles { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
            public sealed class Mirror(ITiles tiles)
            {
                private readonly Queue<byte[]> _outbox = [];
                public void Add(int id) => _outbox.Enqueue(tiles.Get(id).ToArray());
                public void Add() { }
            }
            """;

        var sections = (await Explain(Mirror, "Add", exitCode: 0)).Split("\n\n");

        Assert.Equal(
            """
            Answer:
              No count or release in this method has a finding.
              'Mirror._outbox' gets cached bytes through it. That store is uncounted: nothing counts them. A build shows MT1010 in line 4.
            """,
            sections[1]
        );
        Assert.StartsWith("Holders:\n  'Mirror._outbox': uncounted\n", sections[2]);
        Assert.Equal(
            "Answer:\n  No count or release in this method has a finding.",
            sections.Last(section => section.StartsWith("Answer:", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Prints_how_calls_are_treated_and_which_rule_has_withdrawn_a_verdict()
    {
        const string Helper = """
            public abstract class Reader
            {
                public void Read() => Read(skip: false);

                private void Read(bool skip)
                {
                    var copy = Take();
                    if (!skip)
                        Count(copy);
                }

                private void Count(byte[] copy) => Report(copy);
                [TracksMemory] public abstract byte[] Take();
                public abstract void Report([ReportsMemory] byte[] copy);
            }
            """;

        var text = await Explain(Helper, "Read", exitCode: 0);

        Assert.Contains("Explorations:\n  First look: slices, summaries", text);
        Assert.Contains("line 9: 'Reader.Count' is followed", text);
        Assert.Contains("not shown here:\n  line 7: 'copy' is not counted", text);
        Assert.Contains("Why it is not shown here: all callers are known", text);
    }

    [Theory]
    [InlineData("_bytes", "'Cache._bytes': It is a counter.", "explain Cache.Put.")]
    [InlineData("Cache._pages", "It is a part of a cache.", "explain Cache.Get.")]
    [InlineData("_name", "No bytes of a known cache are seen to get here.")]
    [InlineData("Title", "No bytes of a known cache are seen to get here.")]
    [InlineData("_scratch", "Nothing counts the bytes here.", "explain Sender.Grow.")]
    public async Task Answers_for_any_field(string name, params string[] parts)
    {
        const string Fields = """
            public sealed class Cache
            {
                private readonly Dictionary<int, byte[]> _pages = [];
                [CountsMemory] private long _bytes;
                [LendsMemory(GrowingOnly = true)] public byte[] Get(int id) => _pages[id];
                public void Put(int id, byte[] page) { _pages.Add(id, page); _bytes += page.Length; }
            }
            public sealed class Sender
            {
                private readonly string _name = "";
                private readonly List<byte[]> _scratch = [];
                public string Title { get; set; } = "";
                public void Grow() => _scratch.Add(new byte[4096]);
            }
            """;

        var text = await Explain(Fields, name, exitCode: 0);

        Assert.All(parts, part => Assert.Contains(part, text));
    }

    [Fact]
    public async Task Prints_each_overload_and_no_findings_of_other_methods()
    {
        var text = await Explain(Source, "Count", exitCode: 0);
        Assert.Contains("List<int>), line 11", text);
        Assert.Contains("(int[]), line 12", text);
        Assert.DoesNotContain("NotReported", text);
    }

    [Fact]
    public async Task Accepts_top_level_statements_and_a_file_without_attributes() =>
        Assert.Contains(
            "has no copies",
            await Explain("Console.WriteLine(); class C { void M() { } }", "M", exitCode: 0)
        );

    [Theory]
    [InlineData("M", "N.A.M(), N.B<T>.M()")]
    [InlineData("B.M", "N.B<T>.M()")]
    [InlineData("N.A.M", "N.A.M()")]
    [InlineData("A.A", "N.A.A()")]
    [InlineData("P", "N.A.P.get")]
    public async Task Finds_a_member_by_the_end_of_its_full_name(string name, string members)
    {
        var text = await Explain(
            "namespace N; class A { A() { } void M() { } int P => 1; } class B<T> { void M() { } }",
            name,
            exitCode: 0
        );
        var headings = text.Split('\n').Where(line => line.Contains(_path)).Select(line => line.Split(',')[0]);
        Assert.Equal(members, string.Join(", ", headings));
    }

    [Fact]
    public async Task Follows_pooled_buffers_only_with_the_option()
    {
        const string source = "class C { void M() => System.Buffers.ArrayPool<byte>.Shared.Rent(1); }";
        Assert.Contains("has no copies", await Explain(source, "M", exitCode: 0));
        Assert.Contains("NotReleasedOnEveryPath", await Explain(source, "M", exitCode: 0, "--pools"));
    }

    [Fact]
    public async Task Suggests_only_similar_methods_if_there_are_many()
    {
        var methods = string.Concat(Enumerable.Range(0, 30).Select(i => $"void Step{i}() {{ }}"));
        var text = await Explain($"class C {{ {methods} void ReadAsync() {{ }} }}", "read", exitCode: 2);
        Assert.EndsWith("Similar methods: C.ReadAsync.", text.TrimEnd());
    }

    [Theory]
    [InlineData(null, "Cannot read")]
    [InlineData(
        "class C { void A() { } void B() { } }",
        "no field 'M', and no such method with a body. Its methods: A, B."
    )]
    [InlineData("class C { int M() => x; }", "(1,22): error CS0103")]
    public async Task Says_what_is_wrong_with_the_file(string? source, string message) =>
        Assert.Contains(message, await Explain(source, "M", exitCode: 2));

    [Fact]
    public async Task Prints_the_usage_without_arguments() => Assert.StartsWith("Usage:", await Run([], exitCode: 2));

    private Task<string> Explain(string? source, string method, int exitCode, params string[] options)
    {
        if (source is not null)
            File.WriteAllText(_path, source);
        return Run([_path, method, .. options], exitCode);
    }

    private static Task<string> Run(string[] args, int exitCode) => ToolRun.OutputAsync(["explain", .. args], exitCode);
}
