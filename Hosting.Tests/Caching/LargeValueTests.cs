using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>Values with more objects than a write visits.</summary>
[LongTest]
public sealed class LargeValueTests : CacheTest
{
    [Fact]
    public void Write_AllocatesLittle_AndItsSampleIsFair()
    {
        byte[][] rows = [.. Enumerable.Range(0, 200_000).Select(row => new byte[row % 2 * 152])];
        Cache.Set("warm", rows[..1]);
        long before = GC.GetAllocatedBytesForCurrentThread();

        Cache.Set("key", rows);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1_000_000);
        Assert.InRange(Root.TotalBytes / (108.0 * rows.Length), 0.95, 1.05);
    }

    [Fact]
    public void SmallArrays_AreReadInFull()
    {
        for (int length = 1; length < 140; length++)
            Assert.Equal(24 + length * 32, BytesOf(Enumerable.Range(0, length).Select(_ => new object()).ToArray()));
    }

    [Fact]
    public void ItemThatTheSampleMisses_IsCountedOnTheTimer()
    {
        byte[][] rows = new byte[100_000][];
        rows[12_345] = new byte[5_000_000];
        Cache.Set("key", rows);
        Assert.InRange(Root.TotalBytes, 800_000, 801_000);

        ((TracedMemoryCache)Cache).CountChanges();

        Assert.InRange(Root.TotalBytes, 5_800_000, 5_801_000);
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
    public void SampleAboveTheLimit_LeavesTheDecisionToALongWalk(long limit, int kept)
    {
        Root.LimitBytes = limit;
        byte[][] categories = [.. Enumerable.Range(0, 5000).Select(_ => new byte[1000])];

        Cache.Set("key", new Random(1).GetItems(categories, 100_000));
        TickUntil(() => Cache.Count == 0 || Root.TotalBytes > 5_000_000);

        Assert.Equal(kept, Cache.Count);
    }

    [Fact]
    public void SampleThatIsFarTooHigh_EvictsNothing()
    {
        Root.LimitBytes = 128_000_000;
        for (int key = 0; key < 100; key++)
            Cache.Set(key, new byte[1_000_000]);
        byte[][] parents = [.. Enumerable.Range(0, 5000).Select(_ => new byte[1000])];

        Cache.Set("key", new Random(1).GetItems(parents, 100_000));
        TickUntil(() => Cache.Count <= 100 || Root.TotalBytes > 105_000_000);

        Assert.Equal(101, Cache.Count);
        Assert.InRange(Root.PeakBytes, 105_000_000, 107_000_000);
    }

    [Fact]
    public void FastWritesOfLongChains_StayNearTheLimit()
    {
        Root.LimitBytes = 15_000_000;

        for (int key = 0; key < 12; key++)
        {
            // Three of these fit, and two more may wait for their long walks.
            Cache.Set(key, new LinkedList<int>(Enumerable.Range(0, 100_000)));
            Assert.InRange(Cache.Count, 0, 5);
        }
    }

    [Fact]
    public void FastLateResultsWithLongChains_StayNearTheLimit()
    {
        Root.LimitBytes = 5_000_000;

        for (int key = 0; key < 12; key++)
            _ = Cache.Set(key, new Lazy<LinkedList<int>>(() => new(Enumerable.Range(0, 50_000)))).Value;
        TickUntil(() => Cache.Count <= 2);

        Assert.InRange(Root.PeakBytes, 2_400_000, 5_000_000);
    }

    [Theory]
    [InlineData(16, CacheItemPriority.Normal, 4)]
    [InlineData(16, CacheItemPriority.NeverRemove, 8)]
    [InlineData(64, CacheItemPriority.Normal, 8)]
    public async Task LateResultsBehindABusyPool_WaitWhileTheyMayFit_AndNoWriterFinishesTheirWalks(
        int limitMiB,
        CacheItemPriority priority,
        int kept
    )
    {
        (TaskCompletionSource busy, TaskCompletionSource done, int calls) = (
            new(TaskCreationOptions.RunContinuationsAsynchronously),
            new(),
            0
        );
        var timeout = TimeSpan.FromMinutes(1);
        Services.AddTracedMemoryCache(options =>
            options.SizeOf = (key, _) =>
            {
                // The second call is for the long walk.
                if (key is "blocker" && Interlocked.Increment(ref calls) == 2)
                {
                    busy.SetResult();
                    done.Task.Wait(timeout);
                }

                return null;
            }
        );
        Root.LimitBytes = limitMiB << 20;
        Cache.Set("blocker", NewChain());
        await busy.Task.WaitAsync(timeout, TestContext.Current.CancellationToken);
        Cache.Remove("blocker");

        for (int key = 0; key < 8; key++)
        {
            _ = Cache.Set(key, new Lazy<object>(NewChain), new MemoryCacheEntryOptions { Priority = priority }).Value;
            for (int write = 0; write < 4; write++)
                Cache.Set("other", "small");
        }

        (int Kept, long Unsized) seen = (Cache.Keys.OfType<int>().Count(), CountUnsized());
        done.SetResult();
        Assert.Equal((kept, kept), seen);
        TickUntil(() => CountUnsized() == 0);

        static object NewChain() => new LinkedList<int>(Enumerable.Range(0, 20_000));
        long CountUnsized() => ((TracedMemoryCache)Cache).Ledger.ReadCounts().UnsizedEntries;
    }

    [Fact]
    public void LargeListUnderTwoKeys_NeedsItsRoomOnce()
    {
        Root.LimitBytes = 6_000_000;
        List<byte[]> rows = [.. Enumerable.Range(0, 20_000).Select(_ => new byte[168])];

        for (int key = 0; key < 2; key++)
        {
            Cache.Set(key, rows);
            ((TracedMemoryCache)Cache).CountChanges();
        }

        Assert.Equal(2, Cache.Count);
        Assert.InRange(Root.TotalBytes, 3_900_000, 4_200_000);
    }

    [Fact]
    public void RemoveDuringTheMeasurement_Wins()
    {
        // The warning about the request is logged while the value is measured.
        Services.AddFakeLogging(options => options.OutputSink = _ => Cache.Remove("key"));

        Cache.Set("key", Tuple.Create(new DefaultHttpContext()));

        Assert.Equal((0, 0), (Cache.Count, Root.TotalBytes));
    }
}
