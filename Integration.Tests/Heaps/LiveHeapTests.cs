using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

/// <summary>What is outside the roots comes from one collection and the readings around it.</summary>
[OwnProcess]
public sealed class LiveHeapTests : WatchTest
{
    private const int Size = 50_000_000;

    private readonly byte[]?[] _inside = [null];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void HolderThatGrowsOrShrinksAroundACollection_IsNotOutside(bool shrinks)
    {
        using IDisposable watch = Root.WatchAll([_inside]);
        long usual = OutsideAfterACollection();
        Fill();
        if (shrinks)
            Root.Measure();
        GC.Collect();
        _inside[0] = shrinks ? null : _inside[0];

        // The second reading must keep the figures of the first.
        Root.Measure();
        Root.Measure();

        Assert.InRange(Root.LastRecount!.LiveHeapBytes!.Value, usual + Size / 2, long.MaxValue);
        Assert.InRange(Root.LastRecount.OutsideBytes!.Value, 0, usual + Size / 10);
    }

    [Fact]
    public void WhatNoRootHolds_IsOutside()
    {
        using IDisposable watch = Root.WatchAll(typeof(Shop.Statics));
        long usual = OutsideAfterACollection();

        Fill();

        Assert.InRange(OutsideAfterACollection() - usual, 0.9 * Size, 1.1 * Size);
        Assert.Null(Root.Recount([_inside]).OutsideBytes);
    }

    private void Fill() => _inside[0] = new byte[Size];

    private long OutsideAfterACollection()
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        Root.Measure();
        return Root.LastRecount!.OutsideBytes!.Value;
    }
}
