using MemTrace.Tests.Watches;
using static MemTrace.Heaps.Tests.AddressMarksTests;

namespace MemTrace.Heaps.Tests;

public sealed class LargeHeapTests : WatchTest
{
    [Theory, LongTest, OwnProcess]
    [InlineData(WatchKind.Cache, 24 + 32 * 1_100_000)]
    [InlineData(WatchKind.CountedCache, 0)]
    public void CacheOfOverAMillionObjects_IsReadWhole_AndHidesNoHolder(WatchKind kind, long cacheBytes)
    {
        object[] items = OldObjects(1_100_000);
        Watch("cache", items, kind);
        Watch("queue", new[] { Block(), items[^1] });

        Assert.Equal([cacheBytes, 40 + BlockBytes], Measure("cache", "queue"));
        Assert.Empty(Root.FindIncompleteNodes());
    }

    [Fact]
    public void FieldBeyondItsBudget_IsIncomplete_AndLaterFieldsAreWhole()
    {
        object[] large = [.. Enumerable.Range(0, 1000).Select(_ => new object())];
        WatchedField[] fields = [new(this, large, WatchKind.Cache), new(this, new[] { Block() }, WatchKind.Holder)];

        Sample[] samples = new FieldWalk(new HeapWalker(new() { MaxObjects = 100 }), new OwnerTable()).Run(
            fields,
            counted: []
        );

        Assert.True(samples[0].IsIncomplete);
        Assert.InRange(samples[0].Bytes, 8024 + 100 * 24, 8024 + 200 * 24);
        Assert.Equal(new Sample(32 + BlockBytes), samples[1]);
    }

    [Fact, LongTest, OwnProcess]
    public void LongList_TakesLittleScratchMemory()
    {
        const int Links = 1_000_000;
        Link? head = null;
        for (int count = 0; count < Links; count++)
            head = new Link(new object[1], head);
        Watch("list", head);
        GC.Collect();
        GC.Collect();

        long before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Equal([64L * Links], Measure("list"));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 64L * Links / 20);
    }

    [Fact, OwnProcess]
    public void BesideCompactingCollections_AReadingEnds_WithTheRightBytes()
    {
        object[] items = OldObjects(3 * HeapWalker.FirstByIdentity);
        Watch("first", items);
        Watch("second", items.Reverse().ToArray());
        long[] bytes = [];
        var reader = new Thread(() => bytes = Measure("first", "second"));

        reader.Start();
        while (!reader.Join(1))
            GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: true);

        Assert.Equal([24 + 32 * items.Length, 24 + 8 * items.Length], bytes);
    }

    private sealed record Link(object Payload, Link? Next);
}
