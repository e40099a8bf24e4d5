namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>A seeded cache: a storage, what makes it evict, and what becomes of the evicted page.</summary>
/// <remarks>In the parts, <c>id</c> and <c>page</c> are the new entry. <c>key</c> and <c>victim</c> are the evicted one, which <c>FATE</c> gets.</remarks>
internal sealed class RandomCache
{
    public const int Capacity = 8;
    public const int PageSize = 256;

    private static readonly Storage[] s_storages =
    [
        new(
            "readonly Dictionary<int, byte[]> _pages = []; readonly Queue<int> _order = [];",
            "_pages.Count",
            "if (_pages.TryGetValue(id, out var found)) return found;",
            "_pages.Add(id, page); _order.Enqueue(id);",
            [
                "var key = _order.Dequeue(); if (_pages.Remove(key, out var victim)) { FATE }",
                "var key = _order.Dequeue(); var victim = _pages[key]; _pages.Remove(key); FATE",
                "var key = _order.Dequeue(); var victim = _pages[key]; FATE _pages.Remove(key);",
                "var (key, victim) = _pages.MinBy(pair => pair.Key); _pages.Remove(key); FATE",
            ]
        ),
        new(
            """
            sealed record Entry(int Id, byte[] Data);
            readonly Dictionary<int, LinkedListNode<Entry>> _index = []; readonly LinkedList<Entry> _recent = [];
            void Unlink(LinkedListNode<Entry> node) { _recent.Remove(node); _index.Remove(node.Value.Id); }
            """,
            "_recent.Count",
            "if (_index.TryGetValue(id, out var hit)) { _recent.Remove(hit); _recent.AddFirst(hit); return hit.Value.Data; }",
            "_index.Add(id, _recent.AddFirst(new Entry(id, page)));",
            [
                "var (key, victim) = _recent.Last!.Value; _recent.RemoveLast(); _index.Remove(key); FATE",
                "var last = _recent.Last!; Unlink(last); var key = last.Value.Id; var victim = last.Value.Data; FATE",
                "var key = _recent.Last!.Value.Id; _index.Remove(key, out var node); _recent.Remove(node!); var victim = node!.Value.Data; FATE",
            ]
        ),
        new(
            """
            sealed class Frame { public int Id; public byte[]? Data; public bool IsUsed; }
            readonly Frame?[] _frames = new Frame?[CAPACITY]; int _hand, _count;
            void Advance() { while (_frames[_hand]!.IsUsed) { _frames[_hand]!.IsUsed = false; _hand = (_hand + 1) % _frames.Length; } }
            """,
            "_count",
            "foreach (var frame in _frames) if (frame?.Id == id) { frame.IsUsed = true; return frame.Data; }",
            "_frames[_hand] = new Frame { Id = id, Data = page }; _hand = (_hand + 1) % _frames.Length; _count++;",
            [
                "Advance(); var old = _frames[_hand]!; _frames[_hand] = null; _count--; var key = old.Id; var victim = old.Data!; FATE",
                "Advance(); var key = _frames[_hand]!.Id; var victim = _frames[_hand]!.Data!; FATE _frames[_hand] = null; _count--;",
                "Advance(); var old = _frames[_hand]!; var key = old.Id; var victim = old.Data!; old.Data = null; _count--; FATE",
            ]
        ),
        new(
            """
            sealed class Node(int id, byte[] data) { public readonly int Id = id; public readonly byte[] Data = data; public Node? Newer, Older; }
            readonly Dictionary<int, Node> _nodes = []; Node? _newest, _oldest;
            void Unlink(Node node) { if (node.Newer is null) _newest = node.Older; else node.Newer.Older = node.Older; if (node.Older is null) _oldest = node.Newer; else node.Older.Newer = node.Newer; }
            void Drop(Node node) { Unlink(node); _nodes.Remove(node.Id); }
            """,
            "_nodes.Count",
            "if (_nodes.TryGetValue(id, out var hit)) return hit.Data;",
            "var added = new Node(id, page) { Older = _newest }; if (_newest is not null) _newest.Newer = added; _newest = added; _oldest ??= added; _nodes.Add(id, added);",
            [
                "var old = _oldest!; _oldest = old.Newer; _oldest!.Older = null; _nodes.Remove(old.Id); var key = old.Id; var victim = old.Data; FATE",
                "var old = _oldest!; Drop(old); var key = old.Id; var victim = old.Data; FATE",
                "var key = _nodes.Keys.Min(); var old = _nodes[key]; Drop(old); var victim = old.Data; FATE",
                "var key = _nodes.Keys.Min(); _nodes.Remove(key, out var old); Unlink(old!); var victim = old!.Data; FATE",
            ]
        ),
    ];

    private static readonly Fate[] s_fates =
    [
        new("dropped", "", ""),
        new("reused", "readonly Stack<byte[]> _free = [];", "_free.Push(victim);")
        {
            NewPage = "_free.TryPop(out var spare) ? spare : new byte[SIZE]",
        },
        new(
            "reused",
            "readonly List<byte[]> _free = []; byte[] Rent() { if (_free.Count == 0) return new byte[SIZE]; var last = _free[^1]; _free.RemoveAt(_free.Count - 1); return last; }",
            "_free.Add(victim);"
        )
        {
            NewPage = "Rent()",
        },
        new(
            "limited",
            "readonly Dictionary<int, byte[]> _cold = [];",
            "_cold[key] = victim; if (_cold.Count > CAPACITY) _cold.Remove(_cold.Keys.Min());"
        )
        {
            Lookup = "if (_cold.TryGetValue(id, out var cold)) return cold;",
        },
        new(
            "limited",
            "Dictionary<int, byte[]> _cold = []; bool IsColdFull => CAPACITY <= _cold.Count;",
            "if (IsColdFull) _cold = []; _cold[key] = victim;"
        )
        {
            Lookup = "if (_cold.TryGetValue(id, out var cold)) return cold;",
        },
        new(
            "limited",
            "readonly Queue<byte[]> _batch = []; void Flush() { while (_batch.Count > 0) Stream.Null.Write(_batch.Dequeue()); }",
            "_batch.Enqueue(victim); if (_batch.Count == CAPACITY - 1) Flush();"
        ),
        new(
            "counted",
            """
            readonly Queue<byte[]> _toWrite = []; [CountsMemory] public long WaitingBytes;
            public void Flush(Stream file) { while (_toWrite.TryDequeue(out var next)) { file.Write(next); WaitingBytes -= next.Length; } }
            """,
            "_toWrite.Enqueue(victim); WaitingBytes += victim.Length;"
        ),
        new(
            "waiting",
            "readonly Queue<byte[]> _toWrite = []; public void Flush(Stream file) { while (_toWrite.Count > 0) file.Write(_toWrite.Dequeue()); }",
            "_toWrite.Enqueue(victim);"
        ),
        new(
            "waiting",
            "readonly List<(int Id, byte[] Page)> _toWrite = []; public void Flush(Action<int, byte[]> write) { foreach (var (id, page) in _toWrite) write(id, page); _toWrite.Clear(); }",
            "_toWrite.Add((key, victim));"
        ),
        new(
            "waiting",
            "readonly List<byte[]> _copies = []; public void Reset() => _copies.Clear();",
            "_copies.Add(victim.ToArray());"
        ),
        new(
            "waiting",
            "readonly Dictionary<int, byte[]> _victims = []; public void Forget(int id) => _victims.Remove(id);",
            "_victims[key] = victim;"
        )
        {
            Lookup = "if (_victims.TryGetValue(id, out var late)) return late;",
        },
    ];

    public RandomCache(int seed)
    {
        var random = new Random(seed);
        var (storage, fate) = (OneOf(s_storages), OneOf(s_fates));
        (Name, Limit, FateName) = ($"Cache{seed}", OneOf(Enum.GetValues<CacheLimit>()), fate.Name);

        var counts = Limit == CacheLimit.Bytes;
        var leaves = (counts ? "Bytes -= victim.Length; " : "") + OneOf(fate.Code, "Retire(key, victim);");
        var eviction = OneOf(storage.Evictions).Replace("FATE", leaves);
        var makesRoom = Limit switch
        {
            CacheLimit.Bytes => "while (Bytes >= CAPACITY * SIZE)",
            CacheLimit.Entries => $"if ({storage.Count} >= CAPACITY)",
            _ => null,
        };
        var isInline = makesRoom is not null && random.Next(2) == 0;

        Source = $$"""
            public sealed class {{Name}}
            {
                {{storage.Members}}
                {{fate.Members}}
                {{(counts ? "[CountsMemory] public long Bytes;" : "")}}
                {{OneOf("[LendsMemory]", "[LendsMemory(GrowingOnly = true)]")}}
                public byte[]? Get(int id) { {{storage.Lookup}} {{fate.Lookup}} return null; }
                public void Load(int id, Stream file)
                {
                    {{(makesRoom is null ? "" : $"{makesRoom} {{ {(isInline ? eviction : "Evict();")} }}")}}
                    var page = {{fate.NewPage}};
                    file.ReadExactly(page);
                    {{storage.Insertion}}
                    {{(counts ? "Bytes += page.Length;" : "")}}
                }
                {{(isInline ? "" : $"public void Evict() {{ {eviction} }}")}}
                {{(leaves.Contains("Retire") ? $"void Retire(int key, byte[] victim) {{ {fate.Code} }}" : "")}}
            }

            """.Replace("CAPACITY", $"{Capacity}").Replace("SIZE", $"{PageSize}");

        T OneOf<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    public string Name { get; }

    public CacheLimit Limit { get; }

    public string FateName { get; }

    public string Source { get; }

    private sealed record Storage(string Members, string Count, string Lookup, string Insertion, string[] Evictions);

    private sealed record Fate(string Name, string Members, string Code)
    {
        public string Lookup { get; init; } = "";

        public string NewPage { get; init; } = "new byte[SIZE]";
    }
}

internal enum CacheLimit
{
    Bytes,
    Entries,

    /// <summary>Its user decides when to evict.</summary>
    None,
}
