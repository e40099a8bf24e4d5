using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using MemTrace.CodeFixes.Watching;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A fix changes nothing but the count. Each test runs the fixed class.</summary>
public sealed class FixedClassTests
{
    private const int PageSize = 100_000;
    private const string Library = """
        public static class Pages
        {
            [LendsMemory(GrowingOnly = true)] public static byte[] Get() => new byte[100_000];
        }
        """;

    private const string Rows =
        "private readonly List<byte[]> _rows = [];\n    public void Add() => _rows.Add(Pages.Get().ToArray());\n";

    /// <summary>All tests share the default trace, so each class gets a name of its own.</summary>
    private readonly string _name = $"Class{Guid.NewGuid():N}";

    [Theory]
    [InlineData("class C : IDisposable", "public void Dispose() { }")]
    [InlineData("class C : IDisposable", "public void Dispose() => GC.SuppressFinalize(this);")]
    [InlineData(
        "class C : IDisposable",
        "void IDisposable.Dispose() => Dispose(false);\n    void Dispose(bool aborts) { }"
    )]
    [InlineData("class C : MemoryStream", "")]
    [InlineData("partial class C", "", "partial class C : IDisposable\n{\n    public void Dispose() { }\n}")]
    public async Task Dispose_EndsTheWatch(string head, string members, string otherFile = "")
    {
        FixWorkspace workspace = await CreateAsync(head, Rows + members, otherFile);

        await WatchAsync(workspace);

        await AssertDisposeEndsTheCountAsync(workspace);
    }

    [Theory]
    [InlineData("class C : IDisposable", "public void Dispose() { }")]
    [InlineData("class C() : IDisposable", "public void Dispose() { }")]
    [InlineData("class C : IDisposable", "public void Dispose() => _rows.RemoveAt(0);")]
    public async Task Dispose_EndsTheGaugeOfANewCounter(string head, string members)
    {
        FixWorkspace workspace = await CreateAsync(head, Rows + members);

        await workspace.FormatAllAsync();

        await AssertDisposeEndsTheCountAsync(workspace);
    }

    [Theory]
    [InlineData("class C(List<byte[]> rows) : IDisposable", "private readonly List<byte[]> _rows = rows;")]
    [InlineData(
        "class C : IDisposable",
        "private List<byte[]> _rows;\n    public C(List<byte[]>? rows) => _rows = rows ?? throw new Exception();"
    )]
    public async Task WatchOfAGivenCollection_OutlivesTheObjectThatFillsIt(string head, string members)
    {
        FixWorkspace workspace = await CreateAsync(
            head,
            members + "\n    public void Add() => _rows.Add(Pages.Get().ToArray());\n    public void Dispose() { }"
        );
        await WatchAsync(workspace);
        List<byte[]> shared = [];

        HandleRequest(await TypeInAsync(workspace), shared);
        GC.Collect();

        Assert.InRange(Measured(), PageSize, PageSize + 500);
        GC.KeepAlive(shared);
    }

    [Fact]
    public async Task NewCounter_ChangesNoJson()
    {
        FixWorkspace workspace = await CreateAsync("class C", Rows + "public int Version { get; set; }");

        await workspace.FormatAllAsync();

        Assert.Empty(await workspace.FindingsAsync());
        Assert.Equal(
            """{"Version":0}""",
            JsonSerializer.Serialize(Activator.CreateInstance(await TypeInAsync(workspace)))
        );
    }

    [Theory]
    [InlineData("_rows[_next] = Next();")]
    [InlineData("_rows.Add(_next, Next());")]
    [InlineData("int at = _next; _rows[at] = new byte[++at];")]
    [InlineData("int at = 0; byte[] Step() => new byte[++at]; _rows.Add(at, Step());")]
    public async Task KeyThatALaterArgumentChanges_IsReadFirst(string insertion)
    {
        string members = $$"""
            private readonly Dictionary<int, byte[]> _rows = [];
                private int _next;
                private byte[] Next() => new byte[++_next];
                public void Add(int id) => _rows[id] = Pages.Get().ToArray();
                public int Insert()
                {
                    {{insertion}}
                    return _rows.Keys.Single();
                }
            """;
        FixWorkspace workspace = await CreateAsync("class C", members);

        await workspace.FormatAllAsync();

        Assert.Empty(await workspace.FindingsAsync());
        Type type = await TypeInAsync(workspace);
        Assert.Equal(0, type.GetMethod("Insert")!.Invoke(Activator.CreateInstance(type), null));
    }

    [Fact]
    public async Task NewDispose_AlsoReleasesTheFieldsThatWereCountedBefore()
    {
        const string Counted = """
            private readonly Queue<string> _names = [];
                public void Name(string name) { _names.Enqueue(name); trace.Add(2 * name.Length); }
                public void Forget() => trace.Subtract(2 * _names.Dequeue().Length);
            """;
        FixWorkspace workspace = await CreateAsync("class C(MemoryTrace trace)", Rows + Counted);
        await workspace.FormatAllAsync();
        var (type, trace) = (await TypeInAsync(workspace), new MemoryTrace("own"));

        using (var owner = (IDisposable)Activator.CreateInstance(type, trace)!)
        {
            type.GetMethod("Add")!.Invoke(owner, null);
            type.GetMethod("Name")!.Invoke(owner, ["abc"]);
            Assert.Equal(PageSize + 6, trace.TotalBytes);
        }

        Assert.Equal(0, trace.TotalBytes);
    }

    [Fact]
    public async Task NewDispose_IsRefused_IfAnEarlierCountIsUnclear()
    {
        const string Mirrored = """
            private readonly List<string> _names = [], _order = [];
                public void Name(string name) { _names.Add(name); _order.Add(name); trace.Add(name.Length); }
            """;
        FixWorkspace workspace = await CreateAsync("class C(MemoryTrace trace)", Rows + Mirrored);

        await workspace.FormatAllAsync();

        Assert.DoesNotContain("Dispose", await workspace.TextAsync());
    }

    [Fact]
    public async Task FreshCopyInAWithExpression_IsNotCopiedAgain()
    {
        const string Members = """
            private readonly Queue<Row> _rows = [];
                public void Add(Row row) => _rows.Enqueue(row with { Value = Pages.Get().ToArray() });
                public readonly record struct Row(int Key, ReadOnlyMemory<byte> Value);
            """;
        FixWorkspace workspace = await CreateAsync("class C", Members);

        await workspace.FormatAllAsync();

        Assert.Empty(await workspace.FindingsAsync());
        Assert.Single(Regex.Matches(await workspace.TextAsync(), "ToArray"));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void HandleRequest(Type type, List<byte[]> shared)
    {
        using var handler = (IDisposable)Activator.CreateInstance(type, shared)!;
        type.GetMethod("Add")!.Invoke(handler, null);
    }

    private static async Task WatchAsync(FixWorkspace workspace)
    {
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));
        await workspace.ApplyAsync(Assert.Single(actions, action => action.EquivalenceKey == HolderWatch.Key));
        Assert.Empty(await workspace.FindingsAsync());
    }

    private async Task AssertDisposeEndsTheCountAsync(FixWorkspace workspace)
    {
        Type type = await TypeInAsync(workspace);
        var owner = (IDisposable)Activator.CreateInstance(type)!;
        MethodInfo add = type.GetMethod("Add")!;
        add.Invoke(owner, null);
        add.Invoke(owner, null);
        Assert.InRange(Measured(), 2 * PageSize, 2 * PageSize + 500);

        owner.Dispose();

        Assert.Equal(0, Measured());
        GC.KeepAlive(owner);
    }

    private Task<FixWorkspace> CreateAsync(string head, string members, string otherFile = "") =>
        FixWorkspace.CreateAsync([
            .. ((string[])[$"public {head}\n{{\n    {members}\n}}\n", otherFile, Library]).Select(file =>
                Regex.Replace(file, @"\bC\b", _name)
            ),
        ]);

    private async Task<Type> TypeInAsync(FixWorkspace workspace)
    {
        TestContext.Current.TestOutputHelper!.WriteLine(await workspace.TextAsync());
        Assert.Empty(await workspace.ProblemsAsync());
        return (await workspace.LoadAsync()).GetType(_name)!;
    }

    private long Measured()
    {
        MemoryTrace node = MemoryTrace.Default.Child(_name + "._rows");
        node.Measure();
        return node.TotalBytes;
    }
}
