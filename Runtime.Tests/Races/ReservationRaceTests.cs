using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Races;

public sealed class ReservationRaceTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ConcurrentReservationsAndCancellations_NeverExceedTheLimit_AndEndAtZero()
    {
        var root = new MemoryTrace("store") { LimitBytes = 100 };
        root.Child("0").LimitBytes = 70;
        long held = 0;

        await Task.WhenAll(Enumerable.Range(0, 6).Select(worker => Task.Run(() => WorkAsync(worker), Token)));

        Assert.Equal(0, root.Snapshot().TotalBytes);
        Assert.True(root.Child("0").TryReserve(70, out _));

        async Task WorkAsync(int worker)
        {
            var random = new Random(worker);
            for (int iteration = 0; iteration < LongTests.Scale(5_000); iteration++)
            {
                using var cancellation = new CancellationTokenSource();
                Task<MemoryReservation> request = root.Child($"{worker % 3}")
                    .ReserveAsync(random.Next(70), cancellation.Token)
                    .AsTask();
                if (random.Next(4) == 0)
                    await cancellation.CancelAsync();
                if (request.IsCanceled)
                    continue;

                using MemoryReservation reservation = await request;
                reservation.TryResize(random.Next(70));
                Assert.InRange(Interlocked.Add(ref held, reservation.Bytes), 0, 100);
                await Task.Yield();
                Assert.InRange(root.TotalBytes, 0, 100);
                Interlocked.Add(ref held, -reservation.Bytes);
            }
        }
    }

    [Fact]
    public async Task ThreadsWithCredit_NeverExceedNestedLimits_AndLeaveAllRoomFree()
    {
        var root = new MemoryTrace("store") { LimitBytes = 100 };
        MemoryTrace tenant = root.Child("tenant");
        tenant.LimitBytes = 70;
        Array.ForEach(tenant.Own.Quotas, quota => quota.Counter.Spread());
        long held = 0;

        await Task.WhenAll(Enumerable.Range(0, 4).Select(worker => Task.Run(() => Work(worker), Token)));

        Assert.InRange(root.PeakBytes, 49, 100);
        Assert.InRange(tenant.PeakBytes, 49, 70);
        Assert.True(tenant.TryReserve(70, out _) && root.TryReserve(30, out _));

        void Work(int worker)
        {
            MemoryTrace node = (worker == 0 ? root : tenant).Child($"{worker}");
            for (int iteration = 0; iteration < LongTests.Scale(100_000); iteration++)
            {
                if (!node.TryReserve(iteration % 50, out MemoryReservation? reservation))
                    continue;

                Assert.InRange(Interlocked.Add(ref held, reservation.Bytes), 0, root.Own.Quotas[0].Counter.PeakBytes);
                Interlocked.Add(ref held, -reservation.Bytes);
                reservation.Dispose();
            }
        }
    }

    [Fact]
    public async Task LimitSetWhileGroupsComeAndGo_CountsEveryByteOnce()
    {
        for (int iteration = 0; iteration < 200; iteration++)
        {
            var root = new MemoryTrace("store");
            Task groups = Task.Run(() => RunGroups(root), Token);

            SpinWait.SpinUntil(() => root.PeakBytes != 0);
            root.LimitBytes = 1;
            await groups;

            Assert.Equal(20, root.TotalBytes);
        }

        static void RunGroups(MemoryTrace root)
        {
            for (int group = 0; group < 20; group++)
            {
                root.Child("apply").Add(1);
                using (var cache = new EntryCache(root.Child($"{group}")))
                {
                    cache.Append(Entries(1, 2));
                    using CachedEntries copy = cache.CopyRange(1, 3);
                    root.Child("apply").Report(copy);
                }

                Assert.True(root.Remove($"{group}"));
            }
        }
    }
}
