namespace MemTrace.Tests.Watches;

/// <summary>What a walk does at the owners of watched fields.</summary>
public sealed class OwnerTests : WatchTest
{
    private const int PairBytes = 40;
    private const int JobBytes = 32;

    [Theory]
    [InlineData(WatchKind.Holder)]
    [InlineData(WatchKind.Cache)]
    public void ElementWithAWatchOfItsOwn_StaysInItsCollection(WatchKind kind)
    {
        Job[] jobs = [new(Block(), Block()), new(Block(), Block())];
        Watch("queue", jobs, kind);
        long total = Measure("queue")[0];

        Array.ForEach(jobs, WatchAttachment);

        Assert.Equal([PairBytes + 2 * (JobBytes + BlockBytes), 2 * BlockBytes], Measure("queue", "attachments"));
        Assert.Equal(total, Root.TotalBytes);
    }

    [Theory]
    [InlineData(WatchKind.Holder)]
    [InlineData(WatchKind.Cache)]
    public void CountedCache_HidesNoFieldOfAnOwnerThatItReaches(WatchKind kind)
    {
        Job[] jobs = [new(Block(), Block()), new(Block(), Block())];
        Watch("cache", jobs, WatchKind.CountedCache);
        foreach (Job job in jobs)
            Root.Child("attachments").Watch(job, static self => self.Attachment, kind);

        Assert.Equal([2 * BlockBytes], Measure("attachments"));
    }

    [Fact]
    public void CountedCache_HidesNoWatchedCollection_UnlessThatIsItsStorage()
    {
        object[] outbox = Root.Child("outbox").Watch(new object[] { Block(), Block() });
        object[] storage = Root.Child("storage").Watch(new object[] { outbox, new object[] { outbox[0] } });
        Watch("cache", storage, WatchKind.CountedCache);

        Assert.Equal([PairBytes + BlockBytes, 0], Measure("outbox", "storage"));
    }

    [Fact]
    public void Cache_HasAnOwnersValue_IfItAlsoKeepsThatItself()
    {
        Job[] jobs = [new(null, Block()), new(null, Block())];
        Watch("cache", new[] { jobs, jobs[0].Attachment }, WatchKind.Cache);
        Array.ForEach(jobs, WatchAttachment);

        Assert.Equal([2 * PairBytes + 2 * JobBytes + BlockBytes, BlockBytes], Measure("cache", "attachments"));
    }

    [Fact]
    public void Walk_StopsAtItsOwnOwner()
    {
        Job[] jobs = [NewJob(), NewJob()];
        Array.ForEach(jobs, WatchAttachment);

        Assert.Equal([2 * PairBytes], Measure("attachments"));
        GC.KeepAlive(jobs);

        static Job NewJob()
        {
            object[] attachment = new object[2];
            return (Job)(attachment[0] = new Job(Block(), attachment));
        }
    }

    [Fact]
    public void Walk_StopsAtTheOnlyOwnerOfAClass_UnlessThatIsItsValue()
    {
        var engine = new Job(Block(), Block());
        WatchAttachment(engine);
        WatchAttachment(engine);
        Watch("iterators", new[] { engine, engine }, WatchKind.Cache);
        Assert.Equal([PairBytes, BlockBytes], Measure("iterators", "attachments"));

        Watch("engine", engine);

        Assert.Equal([PairBytes, JobBytes + BlockBytes], Measure("iterators", "engine"));
    }

    [Fact]
    public void RepeatedWatchOfACollection_LeavesNothingBehind()
    {
        object[] outbox = [Block(), Block()];
        MemoryTrace node = Root.Child("outbox");
        node.Watch(outbox);

        long before = GC.GetAllocatedBytesForCurrentThread();
        for (int handlers = 0; handlers < 1000; handlers++)
            node.Watch(outbox);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1000);
        Assert.Equal([PairBytes + 2 * BlockBytes], Measure("outbox"));
        GC.KeepAlive(outbox);
    }

    [Fact]
    public void WatchOfACollection_IsNoRepetition_WithAnotherKindOrCollection()
    {
        byte[][] blocks = [.. Enumerable.Range(0, 2000).Select(_ => Block())];
        Array.ForEach(blocks, block => Root.Child("a").Watch(block));
        Root.Child("a").Watch(blocks[0], WatchKind.CountedCache);

        Assert.Equal([1999 * BlockBytes], Measure("a"));
        GC.KeepAlive(blocks);
    }

    [Fact]
    public void WatchOfACollection_IsNoRepetition_OnANodeThatReplacesARemovedOne()
    {
        byte[] block = Root.Child("a").Watch(Block());
        Assert.True(Root.Remove("a"));

        Root.Child("a").Watch(block);

        Assert.Equal([BlockBytes], Measure("a"));
        GC.KeepAlive(block);
    }

    private void WatchAttachment(Job job) => Root.Child("attachments").Watch(job, static self => self.Attachment);

    private sealed record Job(object? Body, object Attachment);
}
