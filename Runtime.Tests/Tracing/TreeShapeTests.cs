using System.Runtime.CompilerServices;
using System.Text.Json;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Tracing;

/// <summary>Removed nodes, deep and wide trees, odd names and huge numbers.</summary>
public sealed class TreeShapeTests
{
    private readonly MemoryTrace _root = new("store");

    [Fact]
    public void Remove_IsRefusedUntilTheChildIsEmpty_AndTheParentKeepsItsPeak()
    {
        MemoryTrace group = _root.Child("group");
        var cache = new EntryCache(group.Child("raft"));
        cache.Append(Entries(1, 10));

        var error = Assert.Throws<InvalidOperationException>(() => _root.Remove("group"));
        Assert.Contains($"{group.TotalBytes} bytes", error.Message, StringComparison.Ordinal);
        cache.Dispose();

        Assert.True(_root.Remove("group"));
        Assert.False(_root.Remove("group"));
        Assert.Empty(_root.Snapshot().Children);
        Assert.True(_root.PeakBytes > 10 * Cost(1000));
        Assert.NotSame(group, _root.Child("group"));
    }

    [Fact]
    public void RemovedNode_RefusesBytes_SoThatNoneGoUncounted()
    {
        using var cache = new EntryCache(_root);
        cache.Append(Entries(1, 1));
        MemoryTrace peer = _root.Child("peers").Child("1");
        using (CachedEntries earlier = cache.CopyRange(1, 2))
            peer.Report(earlier);
        _root.Remove("peers");
        using CachedEntries copy = cache.CopyRange(1, 2);

        Assert.Throws<InvalidOperationException>(() => peer.Add(1));
        Assert.Throws<InvalidOperationException>(() => peer.Child("later").Add(1));
        Assert.Throws<InvalidOperationException>(() => peer.Report(copy));
        Assert.Throws<InvalidOperationException>(() => peer.TryReserve(1, out _));
        Assert.Throws<InvalidOperationException>(() => new EntryCache(peer));
        Assert.False(copy.IsReported);
    }

    [Fact]
    public void RemovedNode_IsNotKeptAliveByACacheThatReportedThere()
    {
        using var cache = new EntryCache(_root);
        cache.Append(Entries(1, 1));

        WeakReference peer = ReportAndRemove(cache);
        GC.Collect();

        Assert.False(peer.IsAlive);
    }

    [Fact]
    public void PeersRemovedInAnyOrder_LeaveNothingInTheCache()
    {
        using var cache = new EntryCache(_root);
        cache.Append(Entries(1, 1));
        Assert.False(_root.Remove("0"));
        ReportAndRemove(cache);
        long before = _root.TotalBytes;
        for (int peer = 0; peer < 100; peer++)
        {
            using CachedEntries copy = cache.CopyRange(1, 2);
            _root.Child($"{peer}").Report(copy);
        }

        for (int peer = 0; peer < 100; peer++)
            Assert.True(_root.Remove($"{peer * 37 % 100}"));

        Assert.Equal(before, _root.TotalBytes);
    }

    [Fact]
    public void CopyOfADestroyedGroup_CanStillBeReportedElsewhere()
    {
        var cache = new EntryCache(_root.Child("group"));
        cache.Append(Entries(1, 2));
        CachedEntries copy = cache.CopyRange(1, 3);
        cache.Dispose();
        _root.Remove("group");

        _root.Child("apply").Report(copy);

        Assert.Equal(2 * Cost(1000), _root.Child("apply").Snapshot().Parts.Dangling);
        copy.Dispose();
        Assert.Equal(0, _root.TotalBytes);
    }

    [Fact]
    public void FindLeaks_ListsCopiesThatAreChargedToTheNode()
    {
        using var cache = new EntryCache(_root.Child("raft"));
        cache.Append(Entries(1, 4));
        _root.Child("apply").Child("slow").Report(cache.CopyRange(1, 2));
        _root.Child("send").Report(cache.CopyRange(2, 3));
        cache.CopyRange(3, 4);

        Assert.Equal(1, Assert.Single(_root.Child("apply").FindLeaks().Copies).FirstIndex);
        Assert.Equal(3, _root.FindLeaks().Copies.Count);
    }

    [Fact]
    public void Sums_StopAtTheLargestNumber()
    {
        _root.Child("a").Add(long.MaxValue);
        _root.Child("b").Add(2);

        Assert.Equal((long.MaxValue, long.MaxValue), (_root.TotalBytes, _root.Snapshot().TotalBytes));
        _root.Child("a").Subtract(long.MaxValue);
        Assert.Equal(2, _root.TotalBytes);
    }

    [Fact]
    public void DeepestTree_CanBeRead_AndADeeperOneIsRefused()
    {
        MemoryTrace node = _root;
        for (int level = 0; level < MemoryTrace.MaxDepth; level++)
            node = node.Child("n");
        using var cache = new EntryCache(node);

        var error = Assert.Throws<InvalidOperationException>(() => node.Child("n"));

        Assert.Contains("256 levels", error.Message, StringComparison.Ordinal);
        using var json = JsonDocument.Parse(_root.Snapshot().ToJson(), new JsonDocumentOptions { MaxDepth = 1000 });
        Assert.Equal(node.TotalBytes, json.RootElement.GetProperty("totalBytes").GetInt64());
    }

    [Fact]
    public void Since_MatchesManyChildrenByName()
    {
        for (int group = 0; group < 100; group++)
            _root.Child($"{group}").Add(group);
        MemoryTraceSnapshot earlier = _root.Snapshot();
        _root.Child("42").Add(5);

        MemoryTraceSnapshot change = _root.Snapshot().Since(earlier);

        Assert.Equal((5, 5), (change.TotalBytes, change.Child("42")!.OwnBytes));
        Assert.Null(change.Child("100"));
    }

    [Fact]
    public void LineBreaksInAName_AreEscapedInTheTextTree()
    {
        _root.Child("a\r\nb\u2028");

        Assert.Contains(@"└─ a\u000D\u000Ab\u2028", _root.Snapshot().ToString(), StringComparison.Ordinal);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference ReportAndRemove(EntryCache cache)
    {
        MemoryTrace peer = _root.Child("peer");
        using (CachedEntries copy = cache.CopyRange(1, 2))
            peer.Report(copy);
        _root.Remove("peer");
        return new WeakReference(peer);
    }
}
