using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Holders.Projects;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>What the class of a cache keeps beside its storage.</summary>
[LongTest]
public sealed class OwnCacheTests
{
    private const string Commit = "public void Commit(long index) => _toApply.Enqueue(_entries[index]);";
    private const string Compact = "public void Compact(long index) => Drop(index);";

    [Theory]
    [InlineData(Commit)]
    [InlineData("public void Commit(long index) => _toApply.Enqueue(Get(index));")]
    [InlineData("public void CommitAll() { foreach (var entry in _entries.Values) _toApply.Enqueue(entry); }")]
    [InlineData(
        "public void Put(Entry entry) { _entries.Add(entry.Index, entry); _bytes += entry.Data.Length; _toApply.Enqueue(entry); }"
    )]
    [InlineData(
        "public void Put(long index, byte[] data) { Entry entry = new(index, data); _entries.Add(index, entry); _bytes += data.Length; _toApply.Enqueue(entry); }"
    )]
    public async Task EntryThatAnEvictionLeavesInAQueue_IsUncounted(string commit) =>
        Assert.Equal("MT1010", await FindingsAtQueueAsync(commit + Compact));

    [Theory]
    [InlineData("int _drops; public void Compact(long index) { Drop(index); _drops++; }")]
    [InlineData("readonly Lock _gate = new(); public void Compact(long index) { lock (_gate) Drop(index); }")]
    [InlineData(
        "public long Limit { get; set; } public void Shrink() { while (_bytes > Limit) Drop(_entries.Keys.Min()); }"
    )]
    [InlineData(Compact + "public void Clear() { _entries.Clear(); _toApply.Clear(); _bytes = 0; }")]
    [InlineData(Compact + "public class Janitor(Log log) { public void Run(long index) => log.Compact(index); }")]
    public async Task CodeThatProtectsNoEntry_KeepsTheWarning(string eviction) =>
        Assert.Equal("MT1010", await FindingsAtQueueAsync(Commit + eviction));

    [Theory]
    [InlineData("public void Compact(long index) { if (!_entries[index].IsPinned) Drop(index); }")]
    [InlineData("public long Applied; public void Compact(long index) => Drop(Math.Min(index, Applied));")]
    [InlineData(
        "public long Applied; public void Compact(long index) { ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Applied); Drop(index); }"
    )]
    [InlineData("public void Compact(long index) { if (!_toApply.Contains(_entries[index])) Drop(index); }")]
    [InlineData(
        "readonly HashSet<long> _pinned = []; public void Compact(long index) { if (!_pinned.Contains(index)) Drop(index); }"
    )]
    [InlineData("public void Compact(long index, Func<long, bool> isDone) { if (isDone(index)) Drop(index); }")]
    [InlineData(
        "readonly ManualResetEventSlim _idle = new(); public void Compact(long index) { _idle.Wait(); Drop(index); }"
    )]
    [InlineData("public async Task CompactAsync(long index, Task applied) { await applied; Drop(index); }")]
    [InlineData("public void Compact(long index) { var entry = _entries[index]; Drop(index); entry.Data = []; }")]
    [InlineData(
        Compact + "} public class Janitor(Log log) { public long Applied; public void Run() => log.Compact(Applied);"
    )]
    [InlineData(
        Compact
            + "} public class Janitor(Log log) { public void Run(Stream state) { log.Apply(state); log.Compact(1); }"
    )]
    public async Task EvictionThatMaySpareTheEntry_IsUndecided(string eviction) =>
        Assert.Equal("MT5001", await FindingsAtQueueAsync(Commit + eviction));

    [Theory]
    [InlineData(Commit)]
    [InlineData(
        Commit + "public void Compact(long index) { while (_toApply.Count > 0) Apply(Stream.Null); Drop(index); }"
    )]
    [InlineData(
        Compact
            + "[CountsMemory] long _queued; public void Commit(long index) { var entry = _entries[index]; _toApply.Enqueue(entry); _queued += entry.Data.Length; }"
    )]
    [InlineData(
        Compact
            + "[CountsMemory] long _queued; public void Put(long index, byte[] data) { Entry entry = new(index, data); _entries.Add(index, entry); _bytes += data.Length; _toApply.Enqueue(entry); _queued += data.Length; }"
    )]
    public async Task QueueThatEndsWithItsEntries_OrHasACount_GetsNoFinding(string members) =>
        Assert.Equal("", await FindingsAtQueueAsync(members));

    [Theory]
    [InlineData("Dictionary<int, byte[]>", "_kept[id] = old;", "_kept.Remove(0);", "Uncounted")]
    [InlineData("Stack<byte[]>", "_kept.Push(old);", "_kept.Pop();", "Undecided")]
    [InlineData("Dictionary<int, Stack<byte[]>>", "_kept[old.Length].Push(old);", "_kept.Remove(0);", "Undecided")]
    public void SubtractedEntry_IsUncounted_UnlessItMayBeInAFreeList(
        string type,
        string store,
        string removal,
        string state
    )
    {
        var worst = WorstStateIn(
            $$"""
            public class Pages
            {
                readonly Dictionary<int, byte[]> _pages = [];
                readonly {{type}} _kept = [];
                [CountsMemory] long _bytes;
                [LendsMemory(GrowingOnly = true)] public byte[] Get(int id) => _pages[id];
                public void Add(int id, byte[] page) { _pages.Add(id, page); _bytes += page.Length; }
                public void Withdraw(int id) { if (_pages.Remove(id, out var old)) { _bytes -= old.Length; {{store}} } }
                public void Purge() { {{removal}} }
            }
            """
        );

        Assert.Equal(state, worst.ToString());
    }

    [Theory]
    [InlineData("public void Replicate(long index) => _outbox.Enqueue(_entries[index].Data.ToArray());", "MT1010")]
    [InlineData("public void Replicate(long index) => _outbox.Enqueue(_entries[index].Data[..8]);", "")]
    public async Task CopyThatTheCacheKeeps_IsAnOrdinaryHolder(string copy, string id) =>
        Assert.Equal(
            id,
            await FindingsAtAsync(
                "_outbox",
                Log($"readonly Queue<byte[]> _outbox = []; public void Send() => _outbox.Dequeue(); {copy}")
            )
        );

    [Fact]
    public async Task CounterOfASecondTier_ExcusesNoCollectionWithOtherEntries()
    {
        const string Near = """
            public class Near(ICache far)
            {
                readonly Dictionary<int, Page> _near = [];
                readonly Queue<Page> _toAudit = [];
                [CountsMemory] long _bytes;
                [LendsMemory] public Page Get(int id) => _near.TryGetValue(id, out var page) ? page : Fetch(id);
                Page Fetch(int id) { var page = far.Get(id); _near.Add(id, page); _bytes += page.Data.Length; return page; }
                public void Audit(int id) => _toAudit.Enqueue(far.Get(id));
                public void Write() => _toAudit.Dequeue();
            }
            """;

        Assert.Contains(In(Project("App", Cache + Near)), holder =>
            holder is { Symbol.Name: "_toAudit", State: HolderState.Uncounted }
        );
        Assert.Equal("", await FindingsAtAsync("_near", Cache + Near));
    }

    [Theory]
    [InlineData("", "ICache", "Uncounted")]
    [InlineData("[CountsMemory] public long Size;", "ICache", "Cache")]
    [InlineData("", "IStore", "Cache")]
    public void CacheThatCountsNothing_HoldsTheBytesOfAnotherCache(string counter, string origin, string state)
    {
        var source = $$"""
            public interface IStore { [LendsMemory] byte[] Bytes(int id); }
            public class Favorites : IStore
            {
                readonly Dictionary<int, byte[]> _covers = [];
                {{counter}}
                public byte[] Bytes(int id) => _covers[id];
                public void Put(int id, byte[] cover) => _covers[id] = cover;
            }
            public class Likes({{origin}} covers, Favorites favorites)
            {
                public void Like(int id) => favorites.Put(id, covers.Bytes(id).ToArray());
            }
            """;

        Assert.Equal(state, WorstStateIn(source).ToString());
    }

    [Fact]
    public async Task FurtherAccessorOfACacheThatTracks_LendsToo() =>
        Assert.Equal(
            "MT1010",
            await FindingsAtAsync(
                "_outbox",
                """
                public class Log
                {
                    readonly List<byte[]> _entries = [];
                    [TracksMemory] public byte[] Copy(int index) => _entries[index].ToArray();
                    public byte[] CopyLast() => _entries[^1].ToArray();
                }
                public class Tail(Log log)
                {
                    readonly Queue<byte[]> _outbox = [];
                    public void Follow() => _outbox.Enqueue(log.CopyLast());
                }
                """
            )
        );

    [Theory]
    [InlineData("[MemTrace.LendsMemory]", null, true, "MT1010")]
    [InlineData("", "LendsMemory(GrowingOnly = true) ; Blocks._blocks", true, "MT1010")]
    [InlineData("", "LendsMemory(GrowingOnly = true) ; Blocks._blocks", false, "")]
    [InlineData("", null, true, "")]
    public async Task PrivateStorageField_LendsToProjectsThatFollowIt(
        string attribute,
        string? line,
        bool follows,
        string id
    )
    {
        var storage = new TestProject(
            "Storage",
            $$"""
            public class Blocks
            {
                {{attribute}} private readonly System.Collections.Generic.List<byte[]> _blocks = new();
                public void Read(int id, byte[] destination) => _blocks[id].CopyTo(destination, 0);
            }
            """
        )
        {
            Annotations = line,
        };
        const string Backup = """
            public class Backup
            {
                private readonly System.Collections.Generic.List<byte[]> _pending = new();
                public void Add(Blocks blocks, int size) { var buffer = new byte[size]; blocks.Read(1, buffer); _pending.Add(buffer); }
            }
            """;

        Assert.Equal(id, await new TestProject("App", Backup, storage).FindingsAsync(Host.Build, follows));
    }

    [Theory]
    [InlineData("var local = new Memo(); local.Put(1, cache.Bytes(1)); output.Write(local.Get(1));")]
    [InlineData("memo.Load(1, id => cache.Bytes(id).ToArray());")]
    [InlineData("memo.Put(2, Read(1).ToArray());")]
    public void LocalCache_Loader_OrCopyOfAnOwnEntry_MakesNoSecondCache(string merge) =>
        Assert.Equal(
            HolderState.Cache,
            WorstStateIn(
                $$"""
                public class Memo
                {
                    readonly Dictionary<int, byte[]> _items = [];
                    [LendsMemory] public byte[] Get(int id) => _items[id];
                    public void Put(int id, byte[] data) => _items[id] = data;
                    public void Load(int id, Func<int, byte[]> load) => _items[id] = load(id);
                }
                public class Merger(ICache cache, Memo memo)
                {
                    [LendsMemory] public byte[] Read(int id) => memo.Get(id);
                    public void Merge(Stream output) { {{merge}} }
                }
                """
            )
        );

    private static string Log(string members) =>
        $$"""
            public sealed class Entry(long index, byte[] data)
            {
                public long Index { get; } = index;
                public byte[] Data = data;
                public bool IsPinned;
            }
            public class Log : IDisposable
            {
                readonly Dictionary<long, Entry> _entries = [];
                readonly Queue<Entry> _toApply = [];
                [CountsMemory] long _bytes;
                [LendsMemory(GrowingOnly = true)] public Entry Get(long index) => _entries[index];
                public void Append(Entry entry) { _entries.Add(entry.Index, entry); _bytes += entry.Data.Length; }
                public void Apply(Stream state) => state.Write(_toApply.Dequeue().Data);
                public void Dispose() => Drop(0);
                void Drop(long index) { if (_entries.Remove(index, out var old)) _bytes -= old.Data.Length; }
                {{members}}
            }
            """;

    private static Task<string> FindingsAtQueueAsync(string members) => FindingsAtAsync("_toApply", Log(members));

    /// <summary>The ids of the findings at the declaration of a field.</summary>
    private static async Task<string> FindingsAtAsync(string field, string source)
    {
        var project = Project("App", source);
        Assert.DoesNotContain(project.GetDiagnostics(Token), problem => problem.Severity == DiagnosticSeverity.Error);
        var findings = await AllAnalyzers.RunAsync(project, new([]));
        return string.Join(' ', findings.Where(finding => finding.Code() == field).Select(finding => finding.Id));
    }
}
