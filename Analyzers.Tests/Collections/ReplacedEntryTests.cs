using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>An LRU cache replaces the page in a node that both its index and its list have. Each seed writes and orders that in another way.</summary>
[LongTest]
public sealed class ReplacedEntryTests
{
    private static readonly string[][] s_updates =
    [
        ["_bytes += page.Data.Length - old.Data.Length;"],
        ["_bytes -= old.Data.Length - page.Data.Length;"],
        ["_bytes -= old.Data.Length;", "_bytes += page.Data.Length;"],
        ["Interlocked.Add(ref _bytes, page.Data.Length - old.Data.Length);"],
    ];

    public static TheoryData<int> Seeds => [.. LongTests.Thin(Enumerable.Range(0, 80))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Put_InAnyOrderOfItsStatements_IsClean_AndOneWithoutAnUpdateIsNot(int seed)
    {
        var random = new Random(seed);
        var updates = s_updates[random.Next(s_updates.Length)];
        string[] moves = random.Next(2) == 0 ? [] : ["_order.Remove(node); _order.AddFirst(node);"];
        string[] steps = ["node.Value = page;", .. updates, .. moves];
        random.Shuffle(steps);

        Assert.Empty(await FindingsAsync(steps));
        Assert.NotEmpty(await FindingsAsync(steps.Where(step => step != updates[0])));
    }

    /// <summary>The warnings, and each doubt about the counter.</summary>
    private static async Task<IEnumerable<string>> FindingsAsync(IEnumerable<string> replacement)
    {
        var source = $$"""
            public sealed record Page(int Id, byte[] Data);
            public sealed class PageCache
            {
                private readonly Dictionary<int, LinkedListNode<Page>> _nodes = [];
                private readonly LinkedList<Page> _order = new();
                [CountsMemory] private long _bytes;

                [LendsMemory(GrowingOnly = true)] public Page Get(int id) => _nodes[id].Value;

                public void Put(Page page)
                {
                    if (_nodes.TryGetValue(page.Id, out var node))
                    {
                        var old = node.Value;
                        {{string.Join(' ', replacement)}}
                        return;
                    }

                    _nodes.Add(page.Id, _order.AddFirst(page));
                    _bytes += page.Data.Length;
                }

                public void EvictOne()
                {
                    var last = _order.Last!.Value;
                    _order.RemoveLast();
                    _nodes.Remove(last.Id);
                    _bytes -= last.Data.Length;
                }
            }
            """;
        return from finding in await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]))
            where finding.DefaultSeverity == DiagnosticSeverity.Warning || $"{finding}".Contains("'_bytes'")
            select $"{finding} in: {string.Join(' ', replacement)}";
    }
}
