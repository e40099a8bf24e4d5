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
    private readonly Queue<Page> _pages = [];
    public void Keep(int id) => _pages.Enqueue(inner.Get(id)); // MT1007
    public void Forget() => _pages.Dequeue();
}
"""
        );

    [Fact]
    public Task InjectedService_IsAPartOnlyIfTheCacheTakesEntriesOutOfIt() =>
        CheckAsync(
            """
public class Bus
{
    private readonly Queue<object> _history = [];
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
    public void Announce(string key) => bus.Publish(Get(key)); // MT1007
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
