using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Baselines;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Levels;

/// <summary>Each finding that level 1.0 adds beside those for evicted entries, with what level 0.9 says instead.</summary>
public sealed class Level10Tests
{
    private const string Rows = """
        public sealed record Row(int Key, byte[] Image);
        public interface IRows { [LendsMemory(GrowingOnly = true)] Row Get(int key); }
        """;

    /// <summary>Each copy is there or not, and is released at the end.</summary>
    private static readonly string s_manyPaths = $$"""
        public class Applier(MemTrace.EntryCache log, MemTrace.MemoryTrace trace)
        {
            public void Stop() { }
            public void Apply(bool[] flags)
            {
                {{string.Concat(
            Enumerable.Range(0, 14).Select(i =>
                $"using var c{i} = flags[{i}] ? log.CopyRange(1, 2) : null; if (c{i} != null) trace.Report(c{i});"
            )
        )}}
            }
        }
        """;

    [Theory]
    [InlineData("OfType<Row>()")]
    [InlineData("Cast<Row>()")]
    public async Task AsynchronousCast_PassesPayloadOn(string cast) =>
        await AssertRulesAsync(
            $$"""
            {{Rows}}
            public class Snapshot(IRows rows)
            {
                readonly List<Row> _kept = [];
                public async Task TakeAsync(IAsyncEnumerable<int> keys) => _kept.AddRange(await keys.Select(rows.Get).{{cast}}.ToListAsync());
            }
            """,
            before: "",
            after: "MT1010"
        );

    [Fact]
    public async Task MemberWithTooManyPaths_IsMT5002() => await AssertRulesAsync(s_manyPaths, "MT5001", "MT5002");

    [Theory]
    [InlineData("MT5002/paths", "M:Applier.Apply(System.Boolean[])", "")]
    [InlineData("MT5002/paths", "M:Old.Applier.Apply(System.Boolean[])", "")]
    [InlineData("MT5002/lender", "M:Applier.Apply(System.Boolean[])", "MT5002")]
    [InlineData("MT5002/paths", "M:Applier.Other", "MT5002")]
    public async Task BaselineEntry_NamesTheMemberWithTooManyPaths(string checkId, string target, string rules) =>
        Assert.Equal(
            rules,
            await RulesAsync(
                BaselineFile.AttributeFor(Descriptors.MT5002AnalysisStopped, target, checkId) + s_manyPaths,
                "1.0"
            )
        );

    [Theory]
    [InlineData("M:Applier.Apply(System.Boolean[])", 1)]
    [InlineData("M:Applier.Stop", 0)]
    public void BaselineEntry_IsInUse_OnlyAtTheMemberWithTooManyPaths(string member, int accepted)
    {
        var project = HolderRun.Project("App", s_manyPaths);
        var entries = SharedAnalysis.Of(project, AtLevel.Latest).Holders(HolderRun.Token).Entries;

        var targets = entries.MatchIn(project, HolderRun.Token).TargetsOf([new("MT5002/paths", member)]);

        Assert.Equal(accepted, targets.Sum(target => entries.CountAcceptedBy(target, HolderRun.Token)));
    }

    [Fact]
    public async Task RetryLoop_DoesNotUseUpTheBudget() =>
        await AssertRulesAsync(
            """
            public class Applier
            {
                [OwnsMemory(MemoryPortion.None)] readonly Queue<MemTrace.CachedEntries> _committed = [];
                readonly Queue<Exception> _errors = [];
                public void Stop() { while (_committed.TryDequeue(out var left)) left.Dispose(); }
                public async Task ApplyNextAsync(Func<Task> write)
                {
                    using var batch = _committed.Dequeue();
                    await ApplyAsync(batch.Span[0], write);
                }
                async Task ApplyAsync(MemTrace.LogEntry entry, Func<Task> write)
                {
                    while (true)
                    {
                        try { await write(); return; }
                        catch (IOException error)
                        {
                            error.Data["change"] = Convert.ToBase64String(entry.Data.Span);
                            _errors.Enqueue(error);
                            await Task.Delay(100);
                        }
                    }
                }
            }
            """,
            before: "MT5001",
            after: "MT1007"
        );

    [Theory]
    [InlineData(1, "", "")]
    [InlineData(2, "MT5001", "MT2008")]
    public async Task DifferenceOfAReplacement_IsAddedOnce(int times, string before, string after) =>
        await AssertRulesAsync(
            $$"""
            public class Icons
            {
                readonly Dictionary<int, LinkedListNode<byte[]>> _byId = [];
                readonly LinkedList<byte[]> _recent = [];
                [CountsMemory] long _size;
                public void Put(int id, byte[] icon)
                {
                    if (_byId.TryGetValue(id, out var node))
                    {
                        {{string.Concat(Enumerable.Repeat("_size += icon.Length - node.Value.Length;", times))}}
                        node.Value = icon;
                        return;
                    }
                    _byId.Add(id, _recent.AddFirst(icon));
                    _size += icon.Length;
                }
                public void Evict(int id) { if (_byId.Remove(id, out var node)) { _recent.Remove(node); _size -= node.Value.Length; } }
            }
            """,
            before,
            after
        );

    [Theory]
    [InlineData("long _bytes;", "_bytes -= _kept.Dequeue().Image.Length;", "")]
    [InlineData("long _bytes;", "_kept.Dequeue();", "MT2008")]
    [InlineData("long _bytes { get; set; }", "_kept.Dequeue();", "MT2008")]
    public async Task NumberThatAGaugeReturns_IsCheckedAsACounter(string number, string removal, string after) =>
        await AssertRulesAsync(
            $$"""
            {{Rows}}
            public class UndoLog(IRows rows)
            {
                readonly Queue<Row> _kept = [];
                {{number}}
                long _native;
                public void Start(MemTrace.MemoryTrace trace) => trace.Gauge(this, self => self._bytes + self._native);
                public void Allocate(int size) => _native += size;
                public void Remember(int key) { var row = rows.Get(key); _kept.Enqueue(row); _bytes += row.Image.Length; }
                public void Forget() { {{removal}} }
            }
            """,
            before: "",
            after
        );

    private static async Task AssertRulesAsync(string source, string before, string after) =>
        Assert.Equal((before, after), (await RulesAsync(source, "0.9"), await RulesAsync(source, "1.0")));

    private static async Task<string> RulesAsync(string source, string level)
    {
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), AtLevel.Named(level));
        var shown = findings.Where(finding =>
            finding.DefaultSeverity >= DiagnosticSeverity.Warning || finding.Id == "MT5001"
        );
        return string.Join(' ', shown.Select(finding => finding.Id));
    }
}
