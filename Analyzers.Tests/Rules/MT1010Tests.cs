using System.Reflection;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1010Tests
{
    private const string Library = """
        public sealed record Page(string Key, byte[] Data);

        public static class Roots
        {
            public static readonly MemoryTrace Default = new("own");
        }

        public sealed class Pages
        {
            [LendsMemory]
            public Page Get(string key) => new(key, new byte[10 * key.Length]);

            [LendsMemory]
            public byte[] Bytes(string key) => new byte[10 * key.Length];

            [LendsMemory]
            public MemTrace.LogEntry Entry(string key) => new(1, 1, 0, new byte[100].AsMemory(key.Length), new byte[3]);

            public static long Alive(ReadOnlyMemory<byte> view) =>
                System.Runtime.InteropServices.MemoryMarshal.TryGetArray(view, out var part) ? part.Array!.Length : 0;
        }
        """;

    public static TheoryData<FixCase> Cases => FixCases.Of("MT1010");

    public static TheoryData<FixCase> Runs => FixCases.Of("MT1010Runs");

    public static TheoryData<FixCase> Watched => FixCases.Of("MT1010Watched");

    public static TheoryData<FixCase> Unmeasured => FixCases.Of("MT1010Unmeasured");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Theory, LongTest]
    [MemberData(nameof(Runs))]
    public async Task FixedCode_CountsWhatItHolds_AndZeroWhenItIsEmpty(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([.. item.Sources, Library]);
        OwnCacheRun faulty = await OwnCacheRun.OfAsync(workspace);
        Assert.NotEmpty(faulty.Miscounts);

        await workspace.FormatAllAsync();

        TestContext.Current.TestOutputHelper!.WriteLine(await workspace.TextAsync());

        Assert.All(await workspace.FindingsAsync(), finding => Assert.Equal("MT5001", finding.Id));
        // All tests share the default trace, so this program gets a root of its own.
        string isolated = (await workspace.TextAsync()).Replace("MemoryTrace.Default", "Roots.Default");
        OwnCacheRun corrected = await OwnCacheRun.OfAsync(
            await FixWorkspace.CreateAsync([isolated, .. item.Sources.Skip(1), Library])
        );
        Assert.Empty(corrected.Miscounts);
        Assert.Equal(0, corrected.UncountedWrites);
        Assert.Equal(corrected.Counted, corrected.Visible());
        Assert.Equal(0, await corrected.EndAsync());
        Assert.Equal(faulty.Results, corrected.Results);
    }

    [Theory, LongTest]
    [MemberData(nameof(Watched))]
    public async Task FieldWithoutAnExactCount_IsWatched_AndBehavesAsBefore(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([.. item.Sources, Library]);
        OwnCacheRun before = await OwnCacheRun.OfAsync(workspace);

        await workspace.FormatAllAsync();

        Assert.Contains(".Watch", await workspace.TextAsync());
        Assert.Empty(await workspace.FindingsAsync());
        string isolated = (await workspace.TextAsync()).Replace("MemoryTrace.Default", "Roots.Default");
        OwnCacheRun after = await OwnCacheRun.OfAsync(await FixWorkspace.CreateAsync([isolated, Library]));
        Assert.Equal(before.Results, after.Results);
        Assert.InRange(after.Visible(), Math.Max(1, after.Held), long.MaxValue);
    }

    [Theory]
    [MemberData(nameof(Unmeasured))]
    public Task ElementWhoseWholeSizeIsUnknown_GetsNoCount(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        return FixTest.VerifyNoneAsync("MT1010", item.Sources[0] + Library);
    }

    [Theory, LongTest]
    [InlineData("_ = peer.WriteAsync(_items.Dequeue());")]
    [InlineData("byte[]? next; while (_items.TryDequeue(out next)) await peer.WriteAsync(next);")]
    [InlineData(
        "byte[] last = []; while (true) { var next = _items.Dequeue(); await peer.WriteAsync(next); await peer.WriteAsync(last); last = next; }"
    )]
    [InlineData(
        "var head = _items.Dequeue(); var body = _items.Dequeue(); await peer.WriteAsync(head); await peer.WriteAsync(body);"
    )]
    [InlineData(
        "try { var next = _items.Dequeue(); return peer.WriteAsync(next).AsTask(); } catch { return Task.CompletedTask; }",
        ""
    )]
    [InlineData("var next = _items.Dequeue(); return peer.WriteAsync(next).AsTask();", "")]
    public async Task RemovedElementThatNoFinallyBlockCovers_GetsNoCount_AndTheRefusalSaysWhy(
        string send,
        string modifier = "async"
    )
    {
        FixWorkspace workspace = await QueueWithAsync($"public {modifier} Task Send(Stream peer) {{ {send} }}");
        Diagnostic finding = (await workspace.FindingsAsync())[0];

        Assert.DoesNotContain(await workspace.ActionsAsync(finding), action => action.EquivalenceKey == FieldFix.Key);
        Assert.Contains("is still used by a task", (await FixRefusals.OfAsync(workspace, "MT1010"))[0]);
        workspace.ForbidWatches();
        Assert.False(await workspace.FormatAsync("MT1010", one => one.Location == finding.Location));
    }

    [Fact, LongTest]
    public async Task TraceThatOutlivesTheObject_GetsAGauge_AndAdditionsOnlyInTheEditor()
    {
        FixWorkspace workspace = await QueueWithAsync("");
        var actions = await workspace.ActionsAsync(Assert.Single(await workspace.FindingsAsync()));
        Assert.EndsWith("also after its object is dropped", actions[1].Title);

        await workspace.FormatAllAsync();

        Assert.DoesNotContain("Dispose", await workspace.TextAsync());
        OwnCacheRun run = await OwnCacheRun.OfAsync(workspace);
        Assert.Equal(run.Held, run.Visible());
        Assert.Equal(0, await run.EndAsync());
    }

    [Theory, LongTest]
    [InlineData("using var buffer = new MemoryStream(500); buffer.Write(page.Data); buffer.Close();", "", 520)]
    [InlineData("var buffer = new List<byte>(); buffer.AddRange(page.Data);", "buffer.Clear();", 40)]
    [InlineData("var buffer = new List<byte>(); buffer.AddRange(page.Data);", "", 20)]
    public async Task CopyAcrossAwait_IsCountedWithTheBuilderThatStaysAlive(string build, string after, long alive)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public class C
            {
                public static async Task Send(MemoryTrace trace)
                {
                    var page = new Pages().Get("ab");
                    {{build}}
                    await Stream.Null.WriteAsync(buffer.ToArray());
                    {{after}}
                }
            }
            """,
            Library,
        ]);
        await workspace.FormatAllAsync();
        var trace = new MemoryTrace("test");

        await (Task)(await workspace.LoadAsync()).GetType("C")!.GetMethod("Send")!.Invoke(null, [trace])!;

        Assert.Equal((alive, 0), (trace.PeakBytes, trace.TotalBytes));
    }

    [Theory, LongTest]
    [InlineData("", "_items.TryAdd(key, cache.Get(key).Data)")]
    [InlineData(
        "[CountsMemory] private long _other; public void Count(int bytes) => _other += bytes;",
        "_items.TryAdd(key, cache.Get(key).Data)"
    )]
    public async Task ConcurrentCalls_LoseNoUpdate(string members, string store)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public class C
            {
                private readonly System.Collections.Concurrent.ConcurrentDictionary<string, byte[]> _items = new();
                private readonly Pages cache = new();

                {{members}}

                public void Add(string key) => {{store}};

                public void Drop(string key) => _items.TryRemove(key, out _);
            }
            """,
            Library,
        ]);
        await workspace.FormatAllAsync();
        Type type = (await workspace.LoadAsync()).GetType("C")!;
        object subject = Activator.CreateInstance(type)!;
        Action<string> add = type.GetMethod("Add")!.CreateDelegate<Action<string>>(subject);
        Action<string> drop = type.GetMethod("Drop")!.CreateDelegate<Action<string>>(subject);

        Parallel.For(0, 100_000, index => (add + drop)(new string('k', 1 + index % 3)));
        add("kk");

        Assert.Equal(
            20L,
            type.GetField("_itemsBytes", BindingFlags.NonPublic | BindingFlags.Instance)!.GetValue(subject)
        );
    }

    [Theory, LongTest]
    [InlineData("MT1010", "First = cache.Get(key).Data")]
    [InlineData("MT1010", "Property = cache.Get(key).Data")]
    [InlineData("MT1010", "Positional.Add(cache.Get(key).Data)")]
    [InlineData("MT1010", "_ = peer.WriteAsync(cache.Get(key).Data.ToArray())")]
    [InlineData("MT1010", "First = cache.Bytes(key)")]
    [InlineData("MT1010", "Property = cache.Bytes(key)")]
    [InlineData("MT1010", "Positional.Add(cache.Bytes(key))")]
    [InlineData("MT5001", "Positional.Add(cache.Get(key).Data); Positional.Clear()")]
    public async Task Accept_RemovesTheFindingOfThatHolderOnly(string rule, string store)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public partial record C
            {
                public void Keep(Pages cache, string key, Stream peer) { {{store}}; }

                public void KeepOther(Pages cache, string key) => Other = cache.Get(key).Data;
            }
            """,
            """
            public partial record C(List<byte[]> Positional)
            {
                public byte[]? First, Other;

                public byte[]? Property { get; set; }
            }
            """,
            Library,
        ]);
        Diagnostic finding = Assert.Single(await workspace.FindingsAsync(), one => !IsOther(one));
        Assert.Equal(rule, finding.Id);

        await workspace.ApplyAsync(
            Assert.Single(await workspace.ActionsAsync(finding), action => action.EquivalenceKey == Acceptance.Key)
        );

        Assert.True(IsOther(Assert.Single(await workspace.FindingsAsync())));
        Assert.Empty(await workspace.ProblemsAsync());

        static bool IsOther(Diagnostic one) => one.Properties.GetValueOrDefault("holder") == "F:C.Other";
    }

    [Theory, LongTest]
    [InlineData("public", "init", Acceptance.Key)]
    [InlineData("private", "set", FieldFix.Key)]
    public async Task ActionThatNeedsAPerson_IsOfferedOnlyInTheEditor(string access, string setter, string key)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public class C(Pages cache)
            {
                {{access}} readonly Queue<Message> _outbox = [];

                public void Send(string key) => _outbox.Enqueue(new Message { Body = cache.Get(key).Data });
            }

            public class Message
            {
                public required byte[] Body { get; {{setter}}; }
            }
            """,
            Library,
        ]);
        workspace.ForbidWatches();

        Assert.False(await workspace.FormatAsync("MT1010"));
        Assert.False(await workspace.ApplyAllAsync("MT1010", key, FixAllScope.Document));

        Diagnostic finding = Assert.Single(await workspace.FindingsAsync());
        await workspace.ApplyAsync(
            Assert.Single(await workspace.ActionsAsync(finding), action => action.EquivalenceKey == key)
        );
        Assert.Empty(await workspace.FindingsAsync());
    }

    private static Task<FixWorkspace> QueueWithAsync(string member) =>
        FixWorkspace.CreateAsync([
            $$"""
            public class C(Pages cache, MemoryTrace trace)
            {
                private readonly Queue<byte[]> _items = [];

                public long Held => _items.Sum(item => item.Length);

                public void Add(string key) => _items.Enqueue(cache.Get(key).Data.ToArray());

                {{member}}
            }
            """,
            Library,
        ]);
}
