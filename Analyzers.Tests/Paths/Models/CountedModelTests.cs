using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Paths.Models;

/// <summary>Each operation of a measured collection is clean with its update of the counter, and MT2008 without.</summary>
[LongTest]
public sealed class CountedModelTests
{
    private const string Map = "_c.Add(key, value);";
    private const string Update = "@";

    /// <summary>The collection, an insertion that shows the size, and the operation. <c>@</c> marks its update.</summary>
    public static TheoryData<string, string, string> Operations =>
        new()
        {
            { "Dictionary<int, byte[]>", Map, "if (_c.TryAdd(key, value)) { @_bytes += value.Length; }" },
            { "Dictionary<int, byte[]>", Map, "if (_c.Remove(key, out var old)) { @_bytes -= old.Length; }" },
            {
                "Dictionary<int, byte[]>",
                Map,
                "if (_c.ContainsKey(key)) { @_bytes -= _c[key].Length; _c.Remove(key); }"
            },
            {
                "Dictionary<int, byte[]>",
                Map,
                "@_bytes -= _c.GetValueOrDefault(key)?.Length ?? 0; _c[key] = value; _bytes += value.Length;"
            },
            { "Dictionary<int, byte[]>", Map, "_c.Clear(); @_bytes = 0;" },
            {
                "Dictionary<int, byte[]>",
                Map,
                "foreach (var pair in _c.ToList()) { _c.Remove(pair.Key); @_bytes -= pair.Value.Length; }"
            },
            { "OrderedDictionary<int, byte[]>", Map, "@_bytes -= _c.GetAt(0).Value.Length; _c.RemoveAt(0);" },
            { "OrderedDictionary<int, byte[]>", Map, "_c.Insert(0, key, value); @_bytes += value.Length;" },
            {
                "ConcurrentDictionary<int, byte[]>",
                "if (!_c.TryAdd(key, value)) return;",
                "if (_c.TryRemove(key, out var old)) { @Interlocked.Add(ref _bytes, -old.Length); }"
            },
            {
                "ConcurrentDictionary<int, byte[]>",
                "if (!_c.TryAdd(key, value)) return;",
                "if (_c.TryGetValue(key, out var old) && _c.TryUpdate(key, value, old)) { @_bytes += value.Length - old.Length; }"
            },
            {
                "ConcurrentDictionary<int, byte[]>",
                "if (!_c.TryAdd(key, value)) return;",
                "_c.AddOrUpdate(key, value, (_, old) => { @_bytes -= old.Length; return value; }); _bytes += value.Length;"
            },
            { "HashSet<byte[]>", "if (!_c.Add(value)) return;", "if (_c.Remove(value)) { @_bytes -= value.Length; }" },
            { "List<byte[]>", "_c.Add(value);", "@_bytes -= _c[0].Length; _c.RemoveAt(0);" },
            { "List<byte[]>", "_c.Add(value);", "_c.Insert(0, value); @_bytes += value.Length;" },
            {
                "LinkedList<byte[]>",
                "_c.AddFirst(value);",
                "while (_bytes > key && _c.Last is { } last) { _c.RemoveLast(); @_bytes -= last.Value.Length; }"
            },
            {
                "LinkedList<byte[]>",
                "_c.AddFirst(value);",
                "var node = _c.First!; _c.Remove(node); @_c.AddLast(node);"
            },
            { "Queue<byte[]>", "_c.Enqueue(value);", "while (_c.TryDequeue(out var old)) { @_bytes -= old.Length; }" },
            { "Stack<byte[]>", "_c.Push(value);", "@_bytes -= _c.Peek().Length; _c.Pop();" },
            {
                "PriorityQueue<byte[], int>",
                "_c.Enqueue(value, key);",
                "if (_c.TryDequeue(out var old, out _)) { @_bytes -= old.Length; }"
            },
            {
                "BlockingCollection<byte[]>",
                "_c.Add(value);",
                "if (_c.TryAdd(value, 10)) { @_bytes += value.Length; }"
            },
            { "BlockingCollection<byte[]>", "_c.Add(value);", "var old = _c.Take(); @_bytes -= old.Length;" },
            {
                "Channel<byte[]>",
                "if (!_c.Writer.TryWrite(value)) return;",
                "var old = await _c.Reader.ReadAsync(); @_bytes -= old.Length;"
            },
            {
                "Channel<byte[]>",
                "if (!_c.Writer.TryWrite(value)) return;",
                "await _c.Writer.WriteAsync(value); @_bytes += value.Length;"
            },
        };

    [Theory]
    [MemberData(nameof(Operations))]
    public async Task Operation_NeedsItsUpdate(string collection, string insertion, string operation)
    {
        int start = operation.IndexOf(Update, StringComparison.Ordinal);
        string withoutUpdate = operation.Remove(start, operation.IndexOf(';', start) + 1 - start);

        Assert.Empty(await RulesFor(collection, insertion, operation.Replace(Update, "", StringComparison.Ordinal)));
        Assert.Equal(["MT2008"], await RulesFor(collection, insertion, withoutUpdate));
    }

    private static async Task<IEnumerable<string>> RulesFor(string collection, string insertion, string operation)
    {
        string source = $$"""
            using System.Collections.Concurrent;

            public sealed class Store({{collection}} items)
            {
                private readonly {{collection}} _c = items;

                [CountsMemory]
                private long _bytes;

                public void Put(int key, byte[] value) { {{insertion}} _bytes += value.Length; }

                public async Task Change(int key, byte[] value) { await Task.Yield(); {{operation}} }
            }
            """;
        var findings = await AllAnalyzers.RunAsync(TestCompilation.Create(source).Compilation, new([]));
        return findings.Select(finding => finding.Id).Distinct();
    }
}
