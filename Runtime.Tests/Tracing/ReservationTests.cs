using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Tracing;

public sealed class ReservationTests
{
    private readonly MemoryTrace _root = new("store") { LimitBytes = 100 };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void Reservation_CountsUntilItIsDisposed_AndASecondDisposeDoesNothing()
    {
        MemoryReservation first = Reserve(_root.Child("a"), 60);
        using MemoryReservation second = Reserve(_root.Child("a"), 40);
        Assert.False(_root.Child("b").TryReserve(1, out _));
        Assert.Equal((100, 100), (_root.Snapshot().TotalBytes, _root.Child("a").OwnBytes));

        first.Dispose();
        first.Dispose();

        Assert.Equal((40, 0), (_root.TotalBytes, first.Bytes));
        Assert.Throws<ObjectDisposedException>(() => first.TryResize(1));
    }

    [Fact]
    public void TryResize_GrowsOnlyWithinTheLimit_AndAlwaysShrinks()
    {
        using MemoryReservation reservation = Reserve(_root, 50);

        Assert.False(reservation.TryResize(101));
        Assert.True(reservation.TryResize(100));
        _root.LimitBytes = 10;
        Assert.True(reservation.TryResize(30));

        Assert.Equal((30, 30), (reservation.Bytes, _root.TotalBytes));
    }

    [Fact]
    public async Task ForceReserve_ExceedsTheLimitAndPassesWaiters_WhoAreServedAfterItsRelease()
    {
        MemoryReservation first = _root.Child("a").ForceReserve(150);
        Task<MemoryReservation> waiting = _root.ReserveAsync(60, Token).AsTask();
        MemoryReservation second = _root.Child("a").ForceReserve(50);
        Assert.Equal((200, 200), (_root.LimitedBytes, _root.GetStatistics().ReservedBytes));

        first.Dispose();
        Assert.False(waiting.IsCompleted);
        second.Dispose();

        Assert.True(waiting.IsCompletedSuccessfully);
        Assert.Equal((60, 60), ((await waiting).Bytes, _root.TotalBytes));
    }

    [Fact]
    public void ForceReserve_IsAHolderWithItsPlace()
    {
        using MemoryReservation reservation = _root.ForceReserve(7);

        MemoryHolder holder = Assert.Single(_root.FindHolders());

        Assert.Equal((MemoryHolderKind.Reservation, 7), (holder.Kind, holder.Bytes));
        Assert.EndsWith("ReservationTests.cs", holder.FilePath, StringComparison.Ordinal);
    }

    [Fact]
    public void ForceReserve_RejectsSizesThatCannotBeCounted_AndChangesNothing()
    {
        using MemoryReservation reservation = _root.ForceReserve(1);

        Assert.Throws<ArgumentOutOfRangeException>(() => _root.ForceReserve(-1));
        Assert.Throws<OverflowException>(() => _root.ForceReserve(long.MaxValue));

        Assert.Equal(1, _root.TotalBytes);
    }

    [Fact]
    public void Subtract_CannotTakeReservedBytes()
    {
        using MemoryReservation reservation = Reserve(_root, 50);

        Assert.Throws<InvalidOperationException>(() => _root.Subtract(50));
    }

    [Fact]
    public async Task CachesAndCopies_CountTowardTheLimit_AndFreeingThemServesAWaiter()
    {
        var root = new MemoryTrace("store");
        using var cache = new EntryCache(root.Child("raft"));
        cache.Append(Entries(1, 50));
        cache.MarkPersisted(50);
        CachedEntries copy = cache.CopyRange(1, 51);
        root.Child("apply").Report(copy);
        root.LimitBytes = 60_000;

        Task<MemoryReservation> waiting = root.ReserveAsync(30_000, Token).AsTask();
        cache.Evict(EvictionScope.All);
        Assert.False(waiting.IsCompleted);
        copy.Dispose();

        Assert.True(waiting.IsCompletedSuccessfully);
        Assert.Equal(30_000, (await waiting).Bytes);
        Assert.Equal(root.Snapshot().TotalBytes, root.TotalBytes);
    }

    [Fact]
    public void Waiters_AreServedInOrder_AndNothingOvertakesThem()
    {
        _root.Add(90);
        Task large = _root.Child("a").ReserveAsync(80, Token).AsTask();
        Task small = _root.Child("b").ReserveAsync(5, Token).AsTask();
        Assert.False(_root.TryReserve(1, out _));

        _root.Subtract(69);
        Assert.Equal((false, false), (large.IsCompleted, small.IsCompleted));
        _root.Subtract(1);
        Assert.Equal((true, false), (large.IsCompleted, small.IsCompleted));
        _root.Subtract(5);
        Assert.True(small.IsCompletedSuccessfully);
    }

    [Fact]
    public void WaiterForItsOwnGroupsLimit_DoesNotHoldUpOtherGroups()
    {
        MemoryTrace group = _root.Child("a");
        group.LimitBytes = 10;
        group.Add(10);

        Task waiting = group.ReserveAsync(5, Token).AsTask();

        Assert.True(_root.Child("b").TryReserve(90, out _));
        Assert.False(waiting.IsCompleted);
    }

    [Fact]
    public void WaiterForTheRoot_WaitsAgain_IfItsGroupFilledUpMeanwhile()
    {
        MemoryTrace group = _root.Child("a");
        group.LimitBytes = 10;
        _root.Add(100);
        Task waiting = group.ReserveAsync(5, Token).AsTask();

        group.Add(10);
        _root.Subtract(100);
        Assert.False(waiting.IsCompleted);
        group.Subtract(5);

        Assert.True(waiting.IsCompletedSuccessfully);
    }

    [Fact]
    public void RequestThatIsSentBack_FreesItsPromiseAtEachLimitInBetween()
    {
        MemoryTrace tenant = _root.Child("tenant");
        MemoryTrace group = tenant.Child("group");
        (tenant.LimitBytes, group.LimitBytes) = (20, 10);
        _root.Add(100);
        Task sentBack = group.ReserveAsync(8, Token).AsTask();
        Task sibling = tenant.Child("sibling").ReserveAsync(15, Token).AsTask();

        group.Add(3);
        _root.Subtract(100);

        Assert.Equal((false, true), (sentBack.IsCompleted, sibling.IsCompletedSuccessfully));
    }

    [Fact]
    public void NewLimit_AppliesToRequestsThatAlreadyWait_AndKeepsTheirPlace()
    {
        _root.Add(100);
        MemoryTrace group = _root.Child("group");
        Task[] requests =
        [
            .. ((MemoryTrace[])[group, group, _root]).Select(node => node.ReserveAsync(30, Token).AsTask()),
        ];

        group.LimitBytes = 40;
        _root.Subtract(30);
        Assert.Equal([true, false, false], requests.Select(request => request.IsCompleted));

        _root.Subtract(70);
        Assert.Equal([true, false, true], requests.Select(request => request.IsCompleted));
    }

    // Work that grew with the square of the groups would take hours here.
    [Fact]
    public void ManyGroupsWithWaiters_GetNewLimits_AndAreSentBackByOneRelease()
    {
        int groupCount = LongTests.Scale(50_000);
        _root.LimitBytes = 100 * groupCount;
        _root.Add(100 * groupCount);
        MemoryTrace[] groups = [.. Enumerable.Range(0, groupCount).Select(number => _root.Child($"{number}"))];
        Task[] requests = [.. groups.Select(group => group.ReserveAsync(8, Token).AsTask())];
        foreach (MemoryTrace group in groups)
        {
            (group.LimitBytes, _root.LimitBytes) = (10, _root.LimitBytes - 1);
            group.Add(5);
        }

        _root.Subtract(100 * groupCount);
        Assert.DoesNotContain(requests, request => request.IsCompleted);
        Array.ForEach(groups, group => group.LimitBytes = 13);

        Assert.DoesNotContain(requests, request => !request.IsCompletedSuccessfully);
    }

    [Fact]
    public void OneEviction_MovesPayloadIntoManyLimits()
    {
        var root = new MemoryTrace("store") { LimitBytes = 1 << 30 };
        using var cache = new EntryCache(root.Child("log"));
        cache.Append(Entries(1, 50));
        cache.MarkPersisted(50);
        MemoryTrace[] peers = [.. Enumerable.Range(1, 50).Select(index => root.Child($"peer-{index}"))];
        foreach ((int at, MemoryTrace peer) in peers.Index())
        {
            peer.LimitBytes = 10_000;
            peer.Report(cache.CopyRange(at + 1, at + 2));
        }

        long peak = root.PeakBytes;
        cache.Evict(EvictionScope.All);

        Assert.All([root, .. peers], node => Assert.Equal(node.Snapshot().TotalBytes, node.TotalBytes));
        Assert.Equal((peak, Cost(1000)), (root.PeakBytes, peers[^1].GetStatistics().Parts.Dangling));
    }

    [Fact]
    public void Remove_KeepsTheExactPeakAndTheRefusalsOfALimitedChild()
    {
        var root = new MemoryTrace("store");
        MemoryTrace group = root.Child("group");
        group.LimitBytes = 200;
        MemoryReservation empty = Reserve(group, 0);
        using (Reserve(group.Child("a"), 100))
        using (Reserve(group.Child("b"), 100))
            Assert.False(empty.TryResize(1));

        root.Remove("group");

        Assert.Equal((200, 1), (root.PeakBytes, root.GetStatistics().RefusedRequests));
        Assert.Throws<InvalidOperationException>(() => empty.TryResize(1));
    }

    [Fact]
    public async Task Cancellation_ReservesNothing_AndLetsTheNextWaiterThrough()
    {
        _root.Add(90);
        using var cancellation = new CancellationTokenSource();
        Task canceled = _root.ReserveAsync(50, cancellation.Token).AsTask();
        Task next = _root.ReserveAsync(10, Token).AsTask();

        await cancellation.CancelAsync();

        Assert.Equal((true, true, 100), (canceled.IsCanceled, next.IsCompletedSuccessfully, _root.TotalBytes));
        Assert.True(_root.ReserveAsync(0, cancellation.Token).AsTask().IsCanceled);
    }

    [Fact]
    public async Task RequestLargerThanALimit_FailsAtOnce_AndNamesThatLimit()
    {
        Task request = _root.Child("a").ReserveAsync(101, Token).AsTask();

        Assert.True(request.IsFaulted);
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => request);
        Assert.Contains("the limit of 'store' is 100 bytes", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangedLimit_FailsOrServesTheWaiters()
    {
        _root.Add(100);
        Task large = _root.ReserveAsync(80, Token).AsTask();
        Task small = _root.ReserveAsync(20, Token).AsTask();

        _root.LimitBytes = 50;
        await Assert.ThrowsAsync<InvalidOperationException>(() => large);
        Assert.False(small.IsCompleted);
        _root.LimitBytes = null;

        Assert.True(small.IsCompletedSuccessfully);
    }

    [Fact]
    public void HugeNumbers_DoNotWrapIntoRoom()
    {
        foreach (string name in (string[])["a", "b", "c"])
            _root.Child(name).Add(long.MaxValue);
        var unlimited = new MemoryTrace("other");
        using MemoryReservation all = Reserve(unlimited, long.MaxValue);

        Assert.False(_root.TryReserve(1, out _));
        Assert.False(unlimited.TryReserve(1, out _));
        Assert.True(unlimited.ReserveAsync(1, Token).AsTask().IsFaulted);
        Assert.Null(unlimited.LimitBytes);
    }

    [Fact]
    public void NegativeNumbers_AreRefused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => _root.LimitBytes = -1);
        Assert.Throws<ArgumentOutOfRangeException>(() => _root.TryReserve(-1, out _));
        Assert.Throws<ArgumentOutOfRangeException>(() => Reserve(_root, 1).TryResize(-1));
        Assert.Equal(100, _root.LimitBytes);
    }

    private static MemoryReservation Reserve(MemoryTrace node, long bytes)
    {
        Assert.True(node.TryReserve(bytes, out MemoryReservation? reservation));
        return reservation;
    }
}
