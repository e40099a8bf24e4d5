namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>What a cache keeps beside its storage has the same finding, whether that storage is a collection or one buffer.</summary>
[LongTest]
public sealed class StorageFormTests
{
    private static readonly Storage[] s_storages =
    [
        new("Dictionary<int, byte[]>", "[]", "_log[0]", "_log[0].ToArray()"),
        new("byte[]", "new byte[1 << 20]", "_log.AsMemory(0, _used)", "_log.AsSpan(0, _used).ToArray()"),
        new("byte[]", "new byte[1 << 20]", "_log", "(byte[])_log.Clone()"),
        new("Memory<byte>", "new byte[1 << 20]", "_log[.._used]", "_log.ToArray()"),
        new("MemoryStream", "new()", "_log.GetBuffer()", "_log.ToArray()"),
    ];

    /// <summary><c>ITEM</c> is the type of what is kept.</summary>
    private static readonly (string Field, string Store)[] s_holders =
    [
        ("Queue<ITEM> _kept = [];", "_kept.Enqueue(item);"),
        ("List<(int, ITEM)> _kept = [];", "_kept.Add((_used, item));"),
        ("Channel<ITEM> _kept = Channel.CreateUnbounded<ITEM>();", "_kept.Writer.TryWrite(item);"),
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(240))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task CopyOrReplacedStorage_NeedsItsCount(int seed)
    {
        var random = new Random(seed);
        var (field, store) = s_holders[random.Next(s_holders.Length)];
        var (isCopy, isInHelper) = (random.Next(2) == 0, random.Next(2) == 0);
        var isCounted = isCopy && random.Next(2) == 0;
        var keep = isCounted ? $"trace.Add(item.Length); {store}" : store;

        foreach (var storage in s_storages)
        {
            var take = isCopy ? $"var item = {storage.Copy};" : $"var item = _log; _log = {storage.Empty};";
            var source = $$"""
                public class Journal(MemoryTrace trace)
                {
                    {{storage.Type}} _log = {{storage.Empty}};
                    readonly {{field}}
                    int _used;
                    [LendsMemory] public ReadOnlyMemory<byte> Read() => {{storage.Lent}};
                    public void Seal() { {{take}} {{(isInHelper ? "Keep(item);" : keep)}} _used = 0; }
                    void Keep(ITEM item) { {{(isInHelper ? keep : "")}} }
                }
                """.Replace("ITEM", isCopy ? "byte[]" : storage.Type);

            var rules = await HolderRun.RulesInAsync(source);

            Assert.True(rules == (isCounted ? "" : "MT1010"), $"[{rules}] for\n{source}");
        }
    }

    [Theory]
    [InlineData("var step = _old.Pop(); _pages[step.Id] = step.Page;", "MT1010")]
    [InlineData("var (key, page) = _old.Pop(); _pages.Add(key, page);", "MT1010")]
    [InlineData("foreach (var step in _old) _pages[step.Id] = step.Page; _old.Clear();", "MT1010")]
    [InlineData("_pages[id] = _old.Pop().Page;", "MT5001")]
    [InlineData("var step = _old.Pop(); file.ReadExactly(step.Page); _pages[step.Id] = step.Page;", "")]
    public async Task OverwrittenEntry_IsKeptForItsContent_IfItReturnsUnderItsOwnKey(string reuse, string expected)
    {
        var rules = await HolderRun.RulesInAsync(
            $$"""
            public class Pages
            {
                readonly Dictionary<int, byte[]> _pages = [];
                readonly Stack<(int Id, byte[] Page)> _old = new();
                [LendsMemory] public byte[] Get(int id) => _pages[id];
                public void Put(int id, byte[] page) { if (_pages.Remove(id, out var old)) _old.Push((id, old)); _pages.Add(id, page); }
                public void Reuse(int id, Stream file) { {{reuse}} }
            }
            """
        );

        Assert.Equal(expected, rules);
    }

    [Theory]
    [InlineData("_own[id] = page;", "MT1010")]
    [InlineData("if (id > 0) _own[id] = page;", "MT1007 MT1010")]
    [InlineData("var local = new List<byte[]> { page };", "MT1007")]
    public async Task ReturnedCopy_HasOnlyTheFindingOfTheFieldThatKeepsIt(string store, string expected)
    {
        var rules = await HolderRun.RulesInAsync(
            $$"""
            {{HolderRun.Cache}}
            public class Session(ICache cache)
            {
                readonly Dictionary<int, byte[]> _own = [];
                public byte[] Edit(int id) { var page = cache.Bytes(id).ToArray(); {{store}} return page; }
            }
            """
        );

        Assert.Equal(expected, string.Join(' ', rules.Split(' ').Order()));
    }

    /// <param name="Type">The type of the field.</param>
    /// <param name="Empty">A new value for it.</param>
    /// <param name="Lent">What the lender returns.</param>
    /// <param name="Copy">A new array with its bytes.</param>
    private sealed record Storage(string Type, string Empty, string Lent, string Copy);
}
