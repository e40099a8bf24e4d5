using System.Collections.Immutable;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

[LongTest]
public sealed class SharingTests : CacheTest
{
    [Fact]
    public void ArrayOfSeveralSlices_CountsOnce_UntilTheLastLeaves()
    {
        byte[] array = new byte[100_000];
        Cache.Set(1, array.AsMemory(0, 10));
        Cache.Set(2, array.AsMemory(10, 10));
        Assert.InRange(Root.PeakBytes, 100_000, 102_000);

        Cache.Remove(1);
        Assert.InRange(Root.TotalBytes, 100_000, 101_000);
        Cache.Remove(2);
        Assert.Equal(0, Root.TotalBytes);
    }

    [Fact]
    public void GraphOfSeveralEntries_NeverCountsTwice()
    {
        List<byte[]> graph = NewGraph();

        for (int key = 0; key < 5; key++)
            Cache.Set(key, (key, graph));

        Assert.InRange(Root.PeakBytes, 100_000, 105_000);
    }

    [Fact]
    public void ChildrenThatReferToTheirParent_CountOnce()
    {
        List<object> parent = [];
        parent.AddRange(NewGraph().Select(content => Tuple.Create(content, parent)));

        for (int key = 0; key < parent.Count; key++)
            Cache.Set(key, parent[key]);

        Assert.InRange(Root.TotalBytes, 100_000, 120_000);
    }

    [Fact]
    public void ValueThatHasGrown_IsMeasuredAgainWhenItIsSet()
    {
        List<byte[]> graph = NewGraph();
        Cache.Set(1, (1, graph));
        Cache.Set(2, (2, graph));
        Cache.Clear();

        graph.AddRange(NewGraph());
        Cache.Set(1, (1, graph));

        Assert.InRange(Root.TotalBytes, 200_000, 205_000);
    }

    [Fact]
    public void WhatAPinnedEntryShares_IsNotEvictable()
    {
        byte[] array = new byte[100_000];
        Cache.Set(1, array);
        Cache.Set(2, array, new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove });

        Assert.InRange(((IEvictable)Cache).EvictableBytes, 1, 1000);
    }

    [Fact]
    public void OneCatalogAboveTheLimit_DoesNotKeepEntriesOut_ButASecondDoes()
    {
        Root.LimitBytes = 90_000;
        (List<byte[]> first, List<byte[]> second) = (NewGraph(), NewGraph());

        for (int key = 0; key < 100; key++)
            Cache.Set(key, (key, key < 50 ? first : second));

        Assert.InRange(Cache.Count, 35, 50);
        Assert.Equal(["ValueTooLarge", "SharedObjectNotCounted"], LoggedEvents);
    }

    [Fact]
    public void ThreadsThatShareAndClear_StayWithinTheLimit_AndLeaveNothing()
    {
        Root.LimitBytes = 1_000_000;
        List<byte[]>[] graphs = [.. Enumerable.Range(0, 20).Select(_ => NewGraph())];

        Parallel.For(0, 20_000, new() { MaxDegreeOfParallelism = 4 }, number =>
        {
            Cache.Set(number % 53, (graphs[number / 5 % 20], graphs[number % 19][0]));
            if (number % 200 == 0)
                Cache.Clear();
        });
        Cache.Clear();

        Assert.Equal(0, Root.TotalBytes);
        Assert.InRange(Root.PeakBytes, 800_000, 1_000_000);
    }

    [Fact]
    public void TwoOrderingsOfALargeList_CountItsItemsAboutOnce()
    {
        List<Tuple<byte[]>> items = [.. Enumerable.Range(0, 10_000).Select(_ => Tuple.Create(new byte[1000]))];

        Cache.Set("ascending", items);
        Cache.Set("descending", Enumerable.Reverse(items).ToList());

        Assert.InRange(Root.TotalBytes, 10_000_000, 14_000_000);
    }

    [Fact]
    public void VersionsOfAnImmutableList_CountTheirSubtreesAboutOnce()
    {
        ImmutableList<byte[]> list = [.. Enumerable.Range(0, 1000).Select(_ => new byte[1000])];

        for (int key = 0; key < 10; key++)
            Cache.Set(key, list.SetItem(key * 100, []));

        Assert.InRange(Root.TotalBytes, 1_000_000, 1_600_000);
        Cache.Clear();
        Assert.Equal(0, Root.TotalBytes);
    }

    private static List<byte[]> NewGraph() => [.. Enumerable.Range(0, 10).Select(_ => new byte[10_000])];
}
