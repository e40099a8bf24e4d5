using System.Globalization;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A message calls things what the code calls them, and names the caller that leads to the fault.</summary>
public sealed class MessageSubjectTests
{
    [Theory]
    [InlineData(
        "var batch = _ready.Dequeue(); batch.Dispose(); _ = batch[0];",
        "'batch' (from '_ready') is used after"
    )]
    [InlineData(
        "var one = _ready.Dequeue(); var other = _ready.Dequeue(); one.Dispose();",
        "'other' (from '_ready') is counted but not"
    )]
    [InlineData("_ready.Peek().Dispose(); _ready.Dequeue().Dispose();", "The copy in '_ready' is released twice")]
    public async Task ElementOfAField_IsNamedByItsVariable(string body, string start) =>
        Assert.StartsWith(
            start,
            await MessageAsync(
                $$"""
                [OwnsMemory(MemoryPortion.None)] private readonly Queue<CachedEntries> _ready = new();
                public void Skip() => _ready.Dequeue().Dispose();
                public void Run() { {{body}} }
                """
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        "Queue<(string Key, List<byte> Body)>",
        "Enqueue((key, body))",
        "Dequeue()",
        "item.Body.Count + item.Key.Length"
    )]
    [InlineData(
        "Dictionary<string, (int Age, List<byte> Body)>",
        "Add(key, (0, body))",
        "Remove(key)",
        "key.Length + value.Body.Count"
    )]
    public async Task Size_HasTheNamesOfTheDeclaration(string type, string insert, string remove, string size) =>
        Assert.Contains(
            $"of size '{size}'",
            await MessageAsync(
                $$"""
                private readonly {{type}} _items = new();
                [CountsMemory] private long _bytes;
                public void Add(string key, List<byte> body) { _items.{{insert}}; _bytes += key.Length + body.Count; }
                public void Drop(string key) => _items.{{remove}};
                """
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        """
            private void Apply(bool counts) { var batch = cache.Take(); if (counts) trace.Report(batch); }
            public void Right() => Apply(true);
            public void Wrong() => Apply(false);
            """
    )]
    [InlineData(
        """
            [OwnsMemory(MemoryPortion.None)] private readonly Queue<Lease> _ready = new();
            private Lease Next() => _ready.Dequeue();
            public void Right() => Next().Dispose();
            public void Wrong() => Next();
            """
    )]
    [InlineData(
        """
            private readonly Queue<byte[]> _items = new();
            [CountsMemory] private long _bytes;
            private byte[] Next() => _items.Dequeue();
            public void Add(byte[] item) { _items.Enqueue(item); _bytes += item.Length; }
            public void Right() => _bytes -= Next().Length;
            public void Wrong() => Next();
            """
    )]
    public async Task FaultInAHelper_NamesTheCallerThatCausesIt(string members) =>
        Assert.Contains(", in the call from 'Worker.Wrong'.", await MessageAsync(members), StringComparison.Ordinal);

    [Fact]
    public async Task FaultOfTheHelperItself_NamesNoCaller() =>
        Assert.DoesNotContain(
            "call from",
            await MessageAsync("private void Apply() => cache.Take(); public void Run() => Apply();"),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("public void Count([ReportsMemory] byte[] any) { } public void Run() { var block = pool.Rent(1); }")]
    [InlineData(
        "private readonly byte[] _block = pool.Rent(1); public void Dispose() { } public void Reset() => pool.Return(_block);"
    )]
    public async Task RentedArray_IsNotCalledReported(string members) =>
        Assert.All(await MessagesAsync(members), message =>
            Assert.DoesNotContain("count", message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "public void Run() => Read();",
        "Add its length to a [CountsMemory] counter, a budget or a trace, and subtract that after its last use."
    )]
    [InlineData(
        "public void Run(bool done) { var copy = Read(); _bytes += copy.Length; if (done) _bytes -= copy.Length; }",
        "Subtract the amount that was added, on every path."
    )]
    [InlineData(
        """
            private byte[]? _last;
            public void Load() { _last = Read(); trace.Add(_last.Length); }
            public void Dispose() { if (_last is not null) trace.Subtract(_last.Length); _last = null; }
            """,
        "It is replaced or removed here, so subtract its length first."
    )]
    [InlineData(
        """
            [OwnsMemory(MemoryPortion.None)] private Lease? _last;
            public void Load() => _last = cache.RentReported();
            public void Dispose() => _last?.Dispose();
            """,
        "It is replaced or removed here, so release it first."
    )]
    public async Task Advice_FitsTheCopyAndThePlace(string members, string advice) =>
        Assert.EndsWith(
            advice,
            await MessageAsync(
                (members.Contains("_bytes", StringComparison.Ordinal) ? "[CountsMemory] private long _bytes;" : "")
                    + "[TracksMemory] public byte[] Read() => new byte[8];"
                    + members
            ),
            StringComparison.Ordinal
        );

    private static async Task<string> MessageAsync(string members) => Assert.Single(await MessagesAsync(members));

    private static async Task<string[]> MessagesAsync(string members)
    {
        string source =
            $$"""public class Worker(Cache cache, Trace trace, System.Buffers.ArrayPool<byte> pool) { {{members}} }""";
        Dictionary<string, string> options = new() { ["build_property.MemTracePools"] = "true" };
        var findings = await AllAnalyzers.RunAsync(
            TestCompilation.Create(source).Compilation,
            new AnalyzerOptions([], new TestOptions(options))
        );
        Assert.NotEmpty(findings);
        return [.. findings.Select(finding => finding.GetMessage(CultureInfo.InvariantCulture))];
    }
}
