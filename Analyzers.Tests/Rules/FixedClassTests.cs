using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using MemTrace.CodeFixes.Counting;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A fix changes nothing but the count. Each test runs the fixed class.</summary>
[LongTest]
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
    [InlineData("class C : MemoryStream", "")]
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

    [Theory]
    [InlineData("class C : IDisposable", "public void Close() => Dispose();\n    public void Dispose() { }")]
    [InlineData(
        "class C : IDisposable",
        "public void Close() => ((IDisposable)this).Dispose();\n    public void Dispose() { }"
    )]
    [InlineData("class C : MemoryStream", "public Action Closer => Dispose;")]
    [InlineData("class C : IDisposable", "int _users = 2;\n    public void Dispose() => _users--;")]
    [InlineData("class C : Base", "", "public class Base : IDisposable { public void Dispose() { } }")]
    public async Task RegistrationThatDisposeCannotEnd_StaysAfterIt_AndItsTitleSaysSo(
        string head,
        string members,
        string otherFile = ""
    )
    {
        FixWorkspace original = await CreateAsync(head, Rows + members, otherFile);
        var actions = await original.ActionsAsync(Assert.Single(await original.FindingsAsync()));
        List<object> owners = [];

        foreach (string key in (string[])[FieldFix.Key, HolderWatch.Key])
        {
            var action = Assert.Single(actions, action => action.EquivalenceKey == key);
            Assert.EndsWith("also after 'Dispose'", action.Title);
            FixWorkspace workspace = original.Fork();
            await workspace.ApplyAsync(action);
            Type type = await TypeInAsync(workspace);
            var owner = (IDisposable)Activator.CreateInstance(type)!;
            owners.Add(owner);

            owner.Dispose();
            type.GetMethod("Add")!.Invoke(owner, null);

            Assert.Equal(owners.Count, Measured() / PageSize);
        }

        GC.KeepAlive(owners);
    }

    [Theory]
    [InlineData("_rows[0].Add(page);")]
    [InlineData("if (_rows.TryGetValue(0, out var lane)) lane.Add(page);")]
    [InlineData("foreach (var lane in _rows.Values) lane.Add(page);")]
    [InlineData("var lanes = _rows; lanes[0].Add(page);")]
    public async Task WatchOfGivenLanes_OutlivesTheObject_HoweverItFillsThem(string store)
    {
        string members = $$"""
            private readonly Dictionary<int, List<byte[]>> _rows;
                private readonly int _limit;
                public C(Dictionary<int, List<byte[]>> lanes) => (_rows, _limit) = (lanes, 1);
                public void Add() { var page = Pages.Get().ToArray(); {{store}} }
                public void Dispose() => GC.KeepAlive(_limit);
            """;
        FixWorkspace workspace = await CreateAsync("class C : IDisposable", members);
        await WatchAsync(workspace);
        Dictionary<int, List<byte[]>> lanes = new() { [0] = [] };

        HandleRequest(await TypeInAsync(workspace), lanes);
        GC.Collect();

        Assert.InRange(Measured(), PageSize, PageSize + 500);
        GC.KeepAlive(lanes);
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
    private static void HandleRequest(Type type, object shared)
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
