using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>The ways to evict an entry that <see cref="RandomCache"/> does not have, and what the other rules say about its holder.</summary>
[LongTest]
public sealed class EvictedEntryTests
{
    private const string Lends = "[LendsMemory(GrowingOnly = true)] public ";
    private const string Pages =
        $"readonly Dictionary<int, byte[]> _pages = []; {Lends} byte[] Get(int id) => _pages[id];";
    private const string Slots =
        $"readonly byte[][] _slots = new byte[64][]; {Lends} byte[] Get(int id) => _slots[id];";
    private const string Segments =
        $"readonly Segment<byte[]> _hot = new(), _cold = new(); {Lends} byte[] Get(int id) => _hot.Find(id) ?? _cold.Find(id);";
    private const string OtherClasses = """
        class Segment<T> where T : class
        {
            readonly Dictionary<int, T> _items = [];
            public T Find(int id) => _items[id];
            public T? Add(int id, T item) { T? old = null; if (_items.Count > 9) _items.Remove(_items.Keys.First(), out old); _items[id] = item; return old; }
        }
        class Writer { readonly Queue<byte[]> _all = []; public void Take(int id, byte[] page) => _all.Enqueue(page); }
        class Disk { readonly Dictionary<int, byte[]> _all = []; public void Take(int id, byte[] page) => _all[id] = page; }
        """;

    [Theory]
    [InlineData(Pages, "if (_pages.TryGetValue(id, out var old)) _kept.Enqueue(old); _pages[id] = page;")]
    [InlineData(Pages, "foreach (var old in _pages.Values) _kept.Enqueue(old); _pages.Clear(); _pages[id] = page;")]
    [InlineData(Pages, "var old = _pages[id]; _kept.Enqueue(old); Drop(id); void Drop(int key) => _pages.Remove(key);")]
    [InlineData(
        Pages,
        "if (_pages.Count > 9) _pages.Remove(_pages.Keys.First()); _pages[id] = page; _kept.Enqueue(page);"
    )]
    [InlineData(Slots, "if (_slots[id] is { } old) _kept.Enqueue(old); _slots[id] = page;")]
    [InlineData(Slots, "_kept.Enqueue(Interlocked.Exchange(ref _slots[id], page));")]
    [InlineData(
        $"readonly byte[][] _slots = new byte[64][]; {Lends} byte[] Get(int id) {{ var page = _slots[id]; if (id > 9) file.ReadExactly(page); return page; }}",
        "_kept.Enqueue(_slots[id]); _slots[id] = page;"
    )]
    [InlineData(Segments, "if (_hot.Add(id, page) is { } old) _kept.Enqueue(old);")]
    [InlineData(
        $"struct Slot {{ public byte[] Data; }} readonly Slot[] _slots = new Slot[64]; {Lends} byte[] Get(int id) => _slots[id].Data;",
        "ref var slot = ref _slots[id]; _kept.Enqueue(slot.Data); slot.Data = page;"
    )]
    [InlineData(
        $"readonly Queue<byte[]> _log = []; {Lends} byte[] Get(int id) => _log.ElementAt(id);",
        "_log.Enqueue(page); while (_log.Count > 9) _kept.Enqueue(_log.Dequeue());"
    )]
    [InlineData(
        $"record Entry(int Id, List<byte[]> Rows); readonly Dictionary<int, Entry> _all = []; readonly Queue<Entry> _order = []; {Lends} List<byte[]> Get(int id) => _all[id].Rows;",
        "var old = _order.Dequeue(); _all.Remove(old.Id); _kept.Enqueue(old.Rows[0]);"
    )]
    [InlineData(
        $"record Entry(int Id, byte[] Data); readonly Dictionary<int, Entry> _all = []; readonly Queue<Entry> _order = []; {Lends} byte[] Get(int id) => _all[id].Data; public void Forget(int id) => _all.Remove(id);",
        "var entry = new Entry(id, page); _all[id] = entry; _order.Enqueue(entry); if (_order.Count > 9) { var old = _order.Dequeue(); _all.Remove(old.Id); _kept.Enqueue(old.Data); }"
    )]
    public void EntryThatWaitsAfterItsEviction_IsUncounted(string storage, string put) =>
        Assert.Equal(["_kept Uncounted"], OpenHolders(storage, put));

    [Theory]
    [InlineData(Slots, "_slots[id] = page; _kept.Enqueue(_slots[id]);")]
    [InlineData(Slots, "_kept.Enqueue(_slots[id + 1]); _slots[id] = page;")]
    [InlineData(
        Pages,
        "if (_pages.Remove(id, out var hit)) { _pages.Add(id, hit); _kept.Clear(); _kept.Enqueue(hit); }"
    )]
    [InlineData(Segments, "if (_hot.Add(id, page) is { } old) _cold.Add(id, old);")]
    [InlineData(
        Pages
            + "readonly System.Threading.Channels.Channel<byte[]> _few = System.Threading.Channels.Channel.CreateBounded<byte[]>(8);",
        "if (_pages.Remove(id, out var old)) _few.Writer.TryWrite(old);"
    )]
    public void EntryThatStaysCached_OrIsLimited_HasNoFinding(string storage, string put) =>
        Assert.Empty(OpenHolders(storage, put));

    [Fact]
    public void RemovalOfTheNewKey_DoesNotTakeTheVictimOut()
    {
        const string Put = """
            var oldest = _pages.Keys.First();
            if (_pages.Remove(oldest, out var old)) _victims[oldest] = old;
            _victims.Remove(id);
            _pages[id] = page;
            """;

        Assert.Equal(
            ["_victims Uncounted"],
            OpenHolders(Pages + "readonly Dictionary<int, byte[]> _victims = [];", Put)
        );
    }

    [Theory]
    [InlineData("Writer", "Uncounted")]
    [InlineData("Disk", "Undecided")]
    public void OtherClass_MayBeTheBackingStore_OnlyIfItCanLookEntriesUp(string other, string state) =>
        Assert.Equal(
            [$"_all {state}"],
            OpenHolders(
                $"{Pages} readonly {other} _other = new();",
                "if (_pages.Remove(id, out var old)) _other.Take(id, old);"
            )
        );

    [Fact]
    public void SecondTier_IsAHolderOfEvictedEntries_AlthoughItLimitsThem()
    {
        const string Tier = $$"""
            public class Tier
            {
                readonly Cache _below = new(Stream.Null);
                readonly Queue<byte[]> _victims = [];
                public Tier() => _below.Evicted += old => { _victims.Enqueue(old); if (_victims.Count > 9) _victims.Dequeue(); };
                {{Lends}} byte[] Get(int id) => _victims.FirstOrDefault() ?? _below.Get(id);
            }
            """;

        Assert.Equal(
            ["_victims Uncounted"],
            OpenHolders(
                Pages + "public event Action<byte[]>? Evicted;",
                "if (_pages.Remove(id, out var old)) Evicted?.Invoke(old);",
                Tier
            )
        );
    }

    [Theory]
    [InlineData("file.ReadExactly(_spare.Pop());", "")]
    [InlineData("file.Write(_spare.Pop());", "MT1010")]
    public async Task CounterCheckAndMT1011_FollowTheVerdictOfTheHolder(string use, string rules)
    {
        var source = $$"""
            public class Cache(Stream file)
            {
                {{Pages}}
                readonly Stack<byte[]> _spare = [];
                [CountsMemory] long _bytes;
                public void Add(int id, byte[] page) { _pages.Add(id, page); _bytes += page.Length; }
                public void Evict(int id) { if (_pages.Remove(id, out var old)) { _bytes -= old.Length; _spare.Push(old); } }
                public void Use() { {{use}} }
            }
            """;

        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), HolderRun.WithBufferCollections);

        Assert.Equal(rules, string.Join(' ', findings.Select(finding => finding.Id).Distinct().Order()));
    }

    private static IEnumerable<string> OpenHolders(string storage, string put, string others = OtherClasses)
    {
        var source = $$"""
            {{others}}
            public class Cache(Stream file)
            {
                {{storage}}
                readonly Queue<byte[]> _kept = [];
                public void Flush() { while (_kept.TryDequeue(out var next)) file.Write(next); }
                public void Put(int id, byte[] page) { {{put}} }
            }
            """;
        return from holder in HolderRun.In(HolderRun.Project("App", source))
            where holder.State >= HolderState.Undecided
            select $"{holder.Symbol.Name} {holder.State}";
    }
}
