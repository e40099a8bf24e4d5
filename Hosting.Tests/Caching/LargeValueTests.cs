using MemTrace.Tests.Support;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>Values with many thousands of objects.</summary>
[LongTest]
public sealed class LargeValueTests : CacheTest
{
    [Fact]
    public void Arrays_AreReadInFull()
    {
        foreach (int length in (int[])[1, 255, 511, 512, 513, 1000])
            Assert.Equal(24 + length * 32, BytesOf(Enumerable.Range(0, length).Select(_ => new object()).ToArray()));
    }

    [Fact]
    public void Tree_IsCountedByItsWrite() => Assert.Equal(150_000 * 32, BytesOf(Node.Build(150_000)!));

    [Fact]
    public void OneLargeItemAmongManyNulls_IsCountedByItsWrite()
    {
        byte[][] rows = new byte[1_500_000][];
        rows[1_234_567] = new byte[5_000_000];

        Assert.InRange(BytesOf(rows), 17_000_000, 17_001_000);
    }

    [Fact]
    public void ListWithAnIndex_CountsItsItemsOnce()
    {
        List<byte[]> rows = [.. Enumerable.Range(0, 20_000).Select(_ => new byte[476])];

        Assert.InRange(BytesOf((rows, rows.ToHashSet())), 10_000_000, 11_500_000);
    }

    [Theory]
    [InlineData(8_000_000, 1)]
    [InlineData(4_000_000, 0)]
    public void RowsWithCommonParents_AreKept_IfTheyFit(long limit, int kept)
    {
        Root.LimitBytes = limit;
        byte[][] parents = [.. Enumerable.Range(0, 5000).Select(_ => new byte[1000])];

        Cache.Set("key", new Random(1).GetItems(parents, 100_000));

        Assert.Equal(kept, Cache.Count);
    }

    [Fact]
    public void FastWritesOfLongChains_StayUnderTheLimit()
    {
        Root.LimitBytes = 5_000_000;

        for (int key = 0; key < 6; key++)
        {
            Cache.Set(key, new LinkedList<int>(Enumerable.Range(0, 50_000)));
            Assert.InRange(Cache.Count, 1, 2);
        }
    }

    [Fact]
    public void FastLateResultsWithLongChains_AreCountedByTheNextWrites()
    {
        Root.LimitBytes = 5_000_000;

        for (int key = 0; key < 12; key++)
        {
            _ = Cache.Set(key, new Lazy<LinkedList<int>>(() => new(Enumerable.Range(0, 50_000)))).Value;
            Assert.InRange(Cache.Count, 1, 3);
        }
    }

    [Fact]
    public void LateResult_IsLeftToTheTimer_ByAWriteOfAnotherKind()
    {
        _ = Cache.Set("late", new Lazy<byte[]>(() => new byte[100_000])).Value;

        for (int key = 0; key < 10; key++)
            Cache.Set(key, "small");

        Assert.InRange(Root.TotalBytes, 0, 10_000);
        ((TracedMemoryCache)Cache).CountChanges();
        Assert.InRange(Root.TotalBytes, 100_000, 110_000);
    }

    [Fact]
    public void LargeListUnderTwoKeys_NeedsItsRoomOnce()
    {
        Root.LimitBytes = 6_000_000;
        List<byte[]> rows = [.. Enumerable.Range(0, 20_000).Select(_ => new byte[168])];

        Cache.Set(1, rows);
        Cache.Set(2, rows);

        Assert.Equal(2, Cache.Count);
        Assert.InRange(Root.TotalBytes, 3_900_000, 4_200_000);
    }

    [Fact]
    public void SecondHalfOfALargeList_CountsItsItemsAboutOnce()
    {
        List<Tuple<byte[]>> items = [.. Enumerable.Range(0, 10_000).Select(_ => Tuple.Create(new byte[1000]))];

        Cache.Set("all", items);
        Cache.Set("half", items[5000..]);

        Assert.InRange(Root.TotalBytes, 10_000_000, 12_000_000);
    }

    [Theory]
    [InlineData(0, 16_384)]
    [InlineData(12_800_000, 100_000)]
    [InlineData(2_000_000_000, 1_000_000)]
    public void Walk_EndsEarlier_InAHeapWithLittleRoom(long roomBytes, int objects)
    {
        var progress = new WalkProgress(new SimulatedHeap(roomBytes));
        progress.Restart(SizeSource.Estimated);

        while (progress.TryGoOn())
            progress.CountObject();

        Assert.Equal((objects, SizeSource.Incomplete), (progress.Objects, progress.Source));
    }

    [Fact]
    public void RemoveDuringTheMeasurement_Wins()
    {
        // The warning about the request is logged while the value is measured.
        Services.AddFakeLogging(options => options.OutputSink = _ => Cache.Remove("key"));

        Cache.Set("key", Tuple.Create(new DefaultHttpContext()));

        Assert.Equal((0, 0), (Cache.Count, Root.TotalBytes));
    }

    private sealed record Node(Node? Left, Node? Right)
    {
        public static Node? Build(int count) => count == 0 ? null : new(Build((count - 1) / 2), Build(count / 2));
    }
}
