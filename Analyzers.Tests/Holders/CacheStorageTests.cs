using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders;

/// <summary>What is a part of a cache, and what only stands beside one.</summary>
public sealed class CacheStorageTests
{
    [Fact]
    public Task FieldsOfAReadThroughWrapper_AreNoStorage() =>
        CheckAsync(
            """
public class Disk { public Page Read(int id) => new("", new byte[id]); }
public class ReadThrough(ICache inner, Disk disk)
{
    private readonly Queue<byte[]> _recent = []; // MT1010
    [LendsMemory] public Page Get(int id) => inner.Get(id) ?? disk.Read(id);
    public void Note(int id) => _recent.Enqueue(inner.Get(id).Data);
    private readonly Queue<Page> _pages = []; // MT1010
    public void Keep(int id) => _pages.Enqueue(inner.Get(id));
    public void Forget() => _pages.Dequeue();
}
"""
        );

    [Fact]
    public Task CacheThatAnEntryRefersTo_IsNoPayload() =>
        CheckAsync(
            """
public abstract class Store { public byte[] Header = []; }
public class Frames : Store { [LendsMemory] public Frame Get(int id) => new(this, new(new byte[id])); }
public sealed record Body(byte[] Data);
public sealed record Frame(Store Owner, Body Body);
private readonly List<byte[]> _headers = [];
private readonly List<byte[]> _bodies = []; // MT1010
public void KeepHeader(Frames frames) => _headers.Add(frames.Get(1).Owner.Header.ToArray());
public void KeepBody(Frames frames) => _bodies.Add(frames.Get(1).Body.Data.ToArray());
"""
        );

    [Fact]
    public Task PartOfAnEntryThatLendsToo_IsPayload() =>
        CheckAsync(
            """
public class Block { public byte[] Data = []; [LendsMemory] public byte[] Read() => Data; }
public sealed record Segment(Block Block);
public interface ISegments { [LendsMemory] Segment Get(int id); }
private readonly List<byte[]> _blocks = []; // MT1010
public void Keep(ISegments segments) => _blocks.Add(segments.Get(1).Block.Data.ToArray());
"""
        );

    [Fact]
    public Task CachedObjectInAnObjectThatItRefersTo_IsUndecided() =>
        CheckAsync(
            """
public class Pool
{
    public readonly Stack<Block> Free = []; // MT5001
    public readonly List<byte[]> Samples = []; // MT1010
}
public class Block(Pool pool)
{
    public byte[] Data = [];
    public void Return() => pool.Free.Push(this);
    public void Adopt(Block other) => pool.Free.Push(other);
    public void Sample() => pool.Samples.Add(Data.ToArray());
}
public sealed record Row(Block Block);
public interface IRows { [LendsMemory(GrowingOnly = true)] Row Get(int id); }
private readonly List<Block> _kept = []; // MT1010
public void Use(IRows rows) { var block = rows.Get(1).Block; block.Sample(); block.Return(); }
public void Keep(IRows rows) => _kept.Add(rows.Get(2).Block);
private readonly List<Block> _drafts = []; // MT1010
public void Draft(IRows rows) { var draft = new Block(new()); draft.Adopt(rows.Get(3).Block); _drafts.Add(draft); }
"""
        );

    [Theory]
    [InlineData("lists.Get(2).Items.Add(lists.Get(1).Items[0]);", "// MT5001")]
    [InlineData("lists.Get(2).Items.Add(lists.Get(1).Items[0].ToArray());", "// MT1010")]
    [InlineData("_own.Items.Add(lists.Get(1).Items[0]);", "// MT1010")]
    public Task ElementThatMovesBetweenEntries_IsNoProvedFault(string move, string expected) =>
        CheckAsync(
            $$"""
public class ListEntry { public readonly List<byte[]> Items = []; } {{expected}}
public interface ILists { [LendsMemory(GrowingOnly = true)] ListEntry Get(int id); }
private readonly ListEntry _own = new();
public void Move(ILists lists) { {{move}} }
"""
        );

    [Fact]
    public Task InjectedService_IsAPartOnlyIfTheCacheTakesEntriesOutOfIt() =>
        CheckAsync(
            """
public class Bus
{
    private readonly Queue<object> _history = []; // MT1010
    public void Publish(object message) => _history.Enqueue(message);
    public object Next() => _history.Dequeue();
}
public class Policy
{
    private readonly Queue<Page> _order = [];
    public void Touch(Page page) => _order.Enqueue(page);
    public string Victim() => _order.Dequeue().Key;
}
public class Pages(Bus bus, Policy policy)
{
    private readonly Dictionary<string, Page> _pages = [];
    [LendsMemory] public Page Get(string key) => _pages[key];
    public void Touch(string key) => policy.Touch(Get(key));
    public void Evict() => _pages.Remove(policy.Victim());
    public void Announce(string key) => bus.Publish(Get(key));
}
"""
        );

    [Fact]
    public Task CollectionThatAHelperReads_IsStorage() =>
        CheckAsync(
            """
public void Refresh(Pages pages) => pages.Add(pages.Get(""));
private static T Find<T>(Dictionary<string, T> map, string key) => map[key];
public class Pages
{
    private readonly Dictionary<string, Page> _pages = [];
    [LendsMemory] public Page Get(string key) => Find(_pages, key);
    public void Add(Page page) => _pages[page.Key] = page;
}
"""
        );
}
