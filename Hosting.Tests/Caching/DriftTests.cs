using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>Values whose cost changes after they are set.</summary>
[LongTest]
public sealed class DriftTests : CacheTest
{
    [Theory]
    [InlineData(0)]
    [InlineData(1000)]
    public void ValuesThatAreFilledLater_StayNearTheLimit(int unchangedBefore)
    {
        Root.LimitBytes = 1_000_000;
        for (int key = 1; key <= unchangedBefore; key++)
            Cache.Set(-key, new List<byte[]>());

        for (int key = 0; key < 2000; key++)
            Cache.Set(key, new List<byte[]>()).Add(new byte[10_000]);

        Assert.InRange(Cache.Count, 90, 100);
    }

    [Fact]
    public void WithoutWrites_ChecksCountGrowthAndShrinking()
    {
        List<byte[]> value = Cache.Set("key", new List<byte[]>());

        value.Add(new byte[100_000]);
        ((TracedMemoryCache)Cache).CountChanges();
        Assert.InRange(Root.TotalBytes, 100_000, 101_000);

        value.Clear();
        ((TracedMemoryCache)Cache).CountChanges();
        Assert.InRange(Root.TotalBytes, 1, 1000);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5_000_000)]
    public void ValueThatGrowsAmongManyThatDoNot_IsMeasuredAgainAfterEachRead(int firstBytes)
    {
        for (int key = 0; key < 1000; key++)
            Cache.Set(key, new List<byte[]> { new byte[key == 700 ? firstBytes : 0] });
        long before = Root.TotalBytes;

        for (int reads = 1; reads <= 2; reads++)
        {
            List<byte[]> value = Cache.Get<List<byte[]>>(700)!;
            ((TracedMemoryCache)Cache).CountChanges();
            value.Add(new byte[1_000_000]);
            ((TracedMemoryCache)Cache).CountChanges();

            Assert.Equal(reads, (Root.TotalBytes - before) / 1_000_000);
        }
    }

    [Fact]
    public void ItemsThatAreCachedAfterTheirList_CountOnce()
    {
        byte[][] items = Cache.Set("all", Enumerable.Range(0, 100).Select(_ => new byte[10_000]).ToArray());

        for (int key = 0; key < items.Length; key++)
            Cache.Set(key, items[key]);
        ((TracedMemoryCache)Cache).CountChanges();

        Assert.InRange(Root.TotalBytes, 1_000_000, 1_200_000);
    }

    [Fact]
    public void RingThatAnotherKeyOnceReached_KeepsItsSize()
    {
        Link[] ring = [.. Enumerable.Range(0, 3000).Select(_ => new Link())];
        foreach ((Link link, Link next) in ring.Zip([.. ring[1..], ring[0]]))
            (link.Next, next.Previous) = (next, link);
        Cache.Set("other", ring[1500]);
        Cache.Remove("other");
        Cache.Set("key", Tuple.Create(ring[0]));

        ((TracedMemoryCache)Cache).CountChanges();

        Assert.InRange(Root.TotalBytes, 95_000, 98_000);
    }

    private sealed class Link
    {
        public Link? Next { get; set; }

        public Link? Previous { get; set; }
    }
}
