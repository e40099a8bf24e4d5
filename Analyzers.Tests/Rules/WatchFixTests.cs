using System.Text.RegularExpressions;
using MemTrace.CodeFixes.Counting;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Applies a fix, runs the class through each constructor, and reads the trace.</summary>
[LongTest]
public sealed class WatchFixTests
{
    private const int PageSize = 100_000;

    private const string Library = """
        public static class Pages
        {
            [LendsMemory] public static byte[] Get() => new byte[100_000];
        }
        """;

    private const string Items = "readonly List<byte[]> Items = [];";

    [Theory]
    [InlineData("class C", Items)]
    [InlineData("class C", "static " + Items)]
    [InlineData(
        "class C",
        "List<byte[]> Items { get; set; } public C() => Items = []; public C(int size) : this() { } public C(MemoryTrace trace) { Items = []; }"
    )]
    [InlineData("class C", Items + "public C(int size) { if (size == 0) return; Items.Capacity = size; }")]
    [InlineData("class C", Items + "readonly MemoryTrace? _trace = null; public int MemoryTrace => 0;")]
    [InlineData("class C(MemoryTrace trace)", Items)]
    [InlineData(
        "class C",
        Items + "readonly MemoryTrace trace; public C(int trace) => this.trace = MemoryTrace.Default;"
    )]
    [InlineData("record C", "List<byte[]> Items { get; } = new();")]
    [InlineData("partial class C", Items, "partial class C { public C() { } }")]
    public async Task WatchedField_IsInTheTrace(string head, string members, string otherFile = "")
    {
        var (workspace, name) = await CreateAsync(head, members, otherFile);
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));

        var watch = Assert.Single(actions, action => action.EquivalenceKey == HolderWatch.Key);

        Assert.Equal("Watch this field", watch.Title);
        await workspace.ApplyAsync(watch);
        await AssertTracedAsync(workspace, name, overhead: 500);
    }

    [Theory]
    [InlineData("class C", Items)]
    [InlineData("class C", "static " + Items)]
    [InlineData("class C", Items + "public C() { } public C(int size) : this() { }")]
    [InlineData("class C(int size)", Items + "public int Size => size;")]
    [InlineData("class C(MemoryTrace trace)", Items + "public static C Open() => new C(MemoryTrace.Default);")]
    public async Task NewCounter_IsInTheTraceOnce(string head, string members)
    {
        var (workspace, name) = await CreateAsync(head, members);

        await workspace.FormatAllAsync();

        await AssertTracedAsync(workspace, name, overhead: 0);
    }

    [Fact]
    public async Task LaterAdditionToANewCounter_RegistersItsGaugeToo()
    {
        var (workspace, name) = await CreateAsync("class C()", Items);
        await workspace.FormatAllAsync();
        var extended = (await workspace.TextAsync()).Replace(
            "public void Add()",
            "public void Add() => Items.Add(new byte[100_000]);\n    public void Earlier()"
        );
        workspace = await FixWorkspace.CreateAsync([extended, Library]);

        await workspace.FormatAllAsync();

        await AssertTracedAsync(workspace, name, overhead: 0);
    }

    [Theory]
    [InlineData("class C(List<byte[]> Items)", "")]
    [InlineData("class C()", "List<byte[]> Items = []; public void Reset() => Items = [];")]
    [InlineData("class C()", "readonly List<byte[]> Items = null!;")]
    [InlineData(
        "class C",
        "List<byte[]> Items; public C() => Items = [];\n#if OLD\npublic C(int size) => Items = [];\n#endif"
    )]
    [InlineData("class C", Items, "true")]
    public async Task FieldThatAWatchCouldMiss_HasNoSuchFix(string head, string members, string isNative = "")
    {
        var (workspace, _) = await CreateAsync(head, members);
        workspace.Set("PublishAot", isNative);

        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));

        Assert.DoesNotContain(actions, action => action.EquivalenceKey == HolderWatch.Key);
    }

    [Theory]
    [InlineData("class C", Items, 1)]
    [InlineData("class C", "static " + Items, 1)]
    [InlineData("class C", Items + "public C() { } public C(int size) { }", 2)]
    [InlineData("class C(MemoryTrace trace)", Items, 2)]
    public async Task WatchInAnAotCompatibleProject_SuppressesTheWarningOfTheBuild(
        string head,
        string members,
        int attributes
    )
    {
        var (workspace, _) = await CreateAsync(head, members);
        workspace.Set("IsAotCompatible", "true");
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));

        await workspace.ApplyAsync(Assert.Single(actions, action => action.EquivalenceKey == HolderWatch.Key));

        Assert.Equal(
            attributes,
            Regex.Count(await workspace.TextAsync(), """UnconditionalSuppressMessage\("AOT", "IL3050""")
        );
        Assert.All(await workspace.FindingsAsync(), finding => Assert.Equal("MT5001", finding.Id));
        Assert.Empty(await workspace.ProblemsAsync());
    }

    [Fact]
    public async Task WatchInAnInitializer_IsBrokenIntoLines()
    {
        var (workspace, _) = await CreateAsync("class C()", Items);
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));

        await workspace.ApplyAsync(Assert.Single(actions, action => action.EquivalenceKey == HolderWatch.Key));

        Assert.Contains("\n        .Watch<List<byte[]>>([]);", await workspace.TextAsync());
    }

    /// <summary>All tests share the default trace, so each class gets a name of its own.</summary>
    private static async Task<(FixWorkspace, string Name)> CreateAsync(
        string head,
        string members,
        string otherFile = ""
    )
    {
        var name = $"Class{Guid.NewGuid():N}";
        string[] files =
        [
            $"public {head}\n{{\n    {members}\n    public void Add() => Items.Add(Pages.Get().ToArray());\n}}\n",
            otherFile,
            Library,
        ];
        return (await FixWorkspace.CreateAsync([.. files.Select(file => Regex.Replace(file, @"\bC\b", name))]), name);
    }

    private static async Task AssertTracedAsync(FixWorkspace workspace, string name, int overhead)
    {
        Assert.Empty(await workspace.FindingsAsync());
        Assert.Empty(await workspace.ProblemsAsync());
        var type = (await workspace.LoadAsync()).GetType(name)!;
        List<object> owners = [];
        foreach (var constructor in type.GetConstructors())
        {
            object[] arguments =
            [
                .. constructor
                    .GetParameters()
                    .Select(object (one) => one.ParameterType == typeof(int) ? 0 : new MemoryTrace("own")),
            ];
            var node = (arguments.OfType<MemoryTrace>().FirstOrDefault() ?? MemoryTrace.Default).Child(name + ".Items");
            var before = node.TotalBytes;
            owners.Add(constructor.Invoke(arguments));
            var add = type.GetMethod("Add")!.CreateDelegate<Action>(owners[^1]);

            add();
            add();
            node.Measure();

            Assert.InRange(node.TotalBytes - before - 2 * PageSize, 0, overhead);
        }

        GC.KeepAlive(owners);
    }
}
