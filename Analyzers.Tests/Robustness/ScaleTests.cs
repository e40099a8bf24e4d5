using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Holders;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Robustness;

/// <summary>The work of the holder analysis grows with its input, and no faster. The bytes that it allocates stand for that work.</summary>
[LongTest]
public sealed class ScaleTests
{
    private const string Cache = "public interface ICache { [LendsMemory(GrowingOnly = true)] byte[] Get(int id); }";

    [Theory]
    [InlineData("x += copy[#];")]
    [InlineData("if (x == #) x += copy[#];")]
    [InlineData("if (x == #) { if (copy[0] > 0) x--; copy = x > 9 ? copy : null; }")]
    [InlineData("var part# = copy[#..]; Console.Write(part#[0]);")]
    [InlineData("Array.Exists(copy, one => { var limit = x; if (one > 0) limit = #; return one > limit; });")]
    [InlineData("try { x += copy[#]; } catch (IOException) { x = 0; }")]
    public void Work_is_in_proportion_to_the_length_of_a_member(string statement) =>
        AssertLinear(count => Reader(Repeat(statement, count)));

    [Theory]
    [InlineData("private", "")]
    [InlineData("public", "")]
    [InlineData("private", "public void Drop() => _kept.Clear();")]
    [InlineData("public", "public void Drop() => _kept.Clear();")]
    public void Work_is_in_proportion_to_the_holders(string access, string members) =>
        AssertLinear(count =>
            Repeat(
                $"class R#(ICache cache) {{ {access} readonly List<byte[]> _kept = new(); public void Use() => _kept.Add(cache.Get(#).ToArray()); {members} }}",
                count
            )
        );

    /// <summary>Each form both reads and writes the place that it has inside.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Work_is_in_proportion_to_the_depth_of_nested_places(int seed)
    {
        string[] forms = ["Pass(ref #.Next)", "Ref(ref #.Next)", "(#.Next ??= null)", "(#.Next += x)", "(#[x] += x)"];
        const string Link = """
            class Link
            {
                public Link Next;
                public Link this[int at] { get => Next; set => Next = value; }
                public static Link operator +(Link link, int steps) => link;
                public static Link Pass(ref Link link) => link;
                public static ref Link Ref(ref Link link) => ref link;
            }
            """;

        WorkFor(Nested(1));
        Assert.InRange((double)WorkFor(Nested(16)) / WorkFor(Nested(8)), 1, 2 * 1.5);

        string Nested(int depth)
        {
            var random = new Random(seed);
            var place = Enumerable
                .Range(0, depth)
                .Select(_ => forms[random.Next(forms.Length)])
                .Aggregate("new Link()", (inner, form) =>
                    (form[0] == '(' ? form : "Link." + form).Replace("#", inner, StringComparison.Ordinal)
                );
            return Link + Reader($"_ = {place};");
        }
    }

    /// <summary>Each layer may call each other one, so four times the layers have 16 times the calls.</summary>
    [Fact]
    public void Work_is_in_proportion_to_the_calls_that_a_cached_buffer_may_pass()
    {
        WorkFor(Layers(2));
        Assert.InRange((double)WorkFor(Layers(16)) / WorkFor(Layers(4)), 1, 16 * 1.5);

        static string Layers(int count) =>
            Reader("")
            + """
                interface ILayer { void Write(byte[] page); }
                class Pages(ILayer below)
                {
                    readonly Dictionary<int, byte[]> _pages = new();
                    readonly List<byte[]> _evicted = new();
                    [LendsMemory] public byte[] Get(int id) => _pages[id];
                    public void Put(int id) => _pages[id] = new byte[id];
                    public void Evict(int id) { _pages.Remove(id, out var page); below.Write(page); _evicted.Add(page); }
                }
                """
            + Repeat(
                "class Layer#(ILayer next) : ILayer { public void Write(byte[] page) { next.Write(page); next.Write(page); } }",
                count
            );
    }

    /// <summary>Each branch may replace the value, so the first one reaches the store only if no statement always replaces it.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("copy = new byte[x];", false)]
    public void A_value_passes_many_other_definitions(string between, bool isKept)
    {
        var branches = Repeat("if (copy.Length == x + #) copy = new byte[x];", 60);
        var holders = HolderRun.In(Project(Reader(branches + between + branches)));

        Assert.Equal(isKept, holders.Any(holder => holder.State == HolderState.Uncounted));
    }

    [Theory]
    [InlineData("x++;", "", MemberSize.MaxStatements - 2, "MT1010 MT1010")]
    [InlineData("x++;", "", MemberSize.MaxStatements - 1, "MT5001 MT5002 MT1010")]
    [InlineData("if (x > #) {", "}", 200, "MT1010 MT1010")]
    [InlineData("if (x > #) {", "}", MemberSize.MaxDepth / 2, "MT5001 MT5002 MT1010")]
    public async Task A_member_above_a_limit_is_named_and_the_others_are_checked(
        string opening,
        string closing,
        int count,
        string expected
    )
    {
        var other = Reader("").Replace("Reader", "Other", StringComparison.Ordinal);

        Assert.Equal(
            expected,
            await HolderRun.RulesInAsync(Cache + Reader(Repeat(opening, count) + Repeat(closing, count)) + other)
        );
    }

    [Theory]
    [InlineData("Console.Write(text);", "Run([], \"\");", false)]
    [InlineData("Console.Write(Name());", "Console.Write(Page().Length);", false)]
    [InlineData("Console.Write(text);", "Run(Page(), \"\");", true)]
    [InlineData("Console.Write(cache.Get(1));", "", true)]
    [InlineData("Console.Write(Page());", "", true)]
    [InlineData("Console.Write(_last);", "_last = Page();", true)]
    [InlineData("_bytes++;", "", true)]
    public async Task A_member_above_a_limit_is_named_only_if_it_may_have_bytes(
        string inside,
        string outside,
        bool isNamed
    )
    {
        var rules = await HolderRun.RulesInAsync(
            $$"""
            {{Cache}}
            class Report(ICache cache)
            {
                [CountsMemory] long _bytes;
                byte[] _last = [];
                string Name() => "";
                byte[] Page() => cache.Get(1);
                void Start() { {{outside}} }
                void Run(byte[] page, string text) { {{inside}} {{Repeat("{", MemberSize.MaxDepth)}} {{Repeat(
                "}",
                MemberSize.MaxDepth
            )}} }
            }
            """
        );

        Assert.Equal(isNamed, rules.Contains("MT5002", StringComparison.Ordinal));
    }

    [Fact]
    public void A_canceled_run_does_not_finish_its_member()
    {
        var project = Project(Reader(Repeat("if (x == #) x += copy[#];", 500)));
        using var source = new CancellationTokenSource();
        var projects = HolderRun.GraphOf(project).Projects;
        var graph = new FlowGraph(projects, (owner, file) => owner.GetSemanticModel(file), source.Token);
        var method = project
            .GetSymbolsWithName("Use", cancellationToken: HolderRun.Token)
            .OfType<IMethodSymbol>()
            .Single();
        var members = new MemberGraph(new(method, projects.Projects[0]), null);
        var builder = new MemberBuilder(
            new(graph, members, method.DeclaringSyntaxReferences[0].GetSyntax(HolderRun.Token))
        );
        var body = project
            .GetSemanticModel(method.Locations[0].SourceTree!)
            .GetOperation(method.DeclaringSyntaxReferences[0].GetSyntax(HolderRun.Token), HolderRun.Token);
        source.Cancel();

        Assert.Throws<OperationCanceledException>(() => builder.Evaluate(body));
        Assert.Empty(members.Calls);
    }

    private static void AssertLinear(Func<int, string> program)
    {
        WorkFor(program(5));
        var (small, large) = (WorkFor(program(100)), WorkFor(program(800)));

        Assert.InRange((double)large / small, 1, 8 * 1.5);
    }

    private static long WorkFor(string source)
    {
        var graph = HolderRun.GraphOf(Project(source));
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Contains(HolderAnalysis.Run(graph), holder => holder.State == HolderState.Uncounted);
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static Compilation Project(string source) => HolderRun.Project("App", Cache + source);

    private static string Reader(string statements) =>
        $"class Reader(ICache cache) {{ readonly List<byte[]> _kept = new(); public async Task Use(int x) {{ var copy = cache.Get(1).ToArray(); {statements} _kept.Add(copy); }} }}";

    private static string Repeat(string code, int count) =>
        string.Join('\n', Enumerable.Range(0, count).Select(i => code.Replace("#", $"{i}", StringComparison.Ordinal)));
}
