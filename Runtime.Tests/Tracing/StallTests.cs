namespace MemTrace.Tests.Tracing;

public sealed class StallTests
{
    private readonly MemoryTrace _root = new("store") { LimitBytes = 100 };
    private long _now;

    public StallTests()
    {
        _root.EnsureTree().Clock = () => _now;
        _root.Add(100);
    }

    [Fact]
    public void Refusals_AreAStallFromTheFirstToTheLast_UntilThereIsRoom()
    {
        RefuseAt(1000, 7000);
        _now = 30_000;

        MemoryStall stall = Assert.Single(_root.FindStalls(TimeSpan.FromSeconds(5)));
        Assert.Equal(
            (6, 2, "Write.cs", 7),
            (stall.Age.TotalSeconds, stall.FailedRequests, stall.FilePath, stall.LineNumber)
        );
        Assert.Equal(stall.Age, _root.Read(isWithBelow: true).Claims.LongestStall);

        _root.Subtract(10);
        Assert.Empty(_root.FindStalls());
    }

    [Fact]
    public void MinuteWithoutRequests_EndsAStall()
    {
        RefuseAt(1000, 7000);
        _now = 68_000;
        Assert.Empty(_root.FindStalls());

        RefuseAt(69_000);
        Assert.Equal(TimeSpan.Zero, Assert.Single(_root.FindStalls()).Age);
    }

    [Fact]
    public void CanceledRequest_IsCounted_AlsoAfterItsNodeIsRemoved()
    {
        using var client = new CancellationTokenSource();
        _ = _root.Child("group").ReserveAsync(10, client.Token).AsTask();

        client.Cancel();
        _root.Remove("group");

        Assert.Equal((1, 0), (_root.GetStatistics().CanceledRequests, _root.GetStatistics().RefusedRequests));
    }

    [Fact]
    public void RefusedCacheWrite_IsCounted_ButIsNoStall()
    {
        Assert.False(_root.TryAdd(10));

        Assert.Equal((1, 0), (_root.GetStatistics().RefusedRequests, _root.FindStalls().Count));
    }

    [Theory]
    [InlineData(9, 1)]
    [InlineData(10, 0)]
    public void CacheWrite_EndsAStall_OnlyIfTheFailedRequestHadRoom(int room, int stalls)
    {
        RefuseAt(1000, 7000);
        _root.Subtract(room);

        Assert.True(_root.TryAdd(5));

        Assert.Equal(stalls, _root.FindStalls(TimeSpan.FromSeconds(6)).Count);
    }

    [Fact]
    public void RepeatedTimeouts_AreAStallDespiteSmallGrants_UntilTheyHaveRoom()
    {
        _root.Subtract(5);
        TimeOutAndGrantOneByte();
        Assert.Empty(_root.FindStalls());

        TimeOutAndGrantOneByte();
        TimeOutAndGrantOneByte();
        MemoryStall stall = Assert.Single(_root.FindStalls());
        Assert.Equal((3, 3), (stall.Age.TotalSeconds, stall.FailedRequests));

        _root.Subtract(8);
        Assert.True(_root.TryReserve(1, out _));
        Assert.Empty(_root.FindStalls());
    }

    private void TimeOutAndGrantOneByte()
    {
        using var client = new CancellationTokenSource();
        _ = _root.ReserveAsync(10, client.Token).AsTask();
        _now += 1000;
        client.Cancel();
        Assert.True(_root.TryReserve(1, out _));
    }

    private void RefuseAt(params long[] times)
    {
        foreach (long time in times)
        {
            _now = time;
            Assert.False(_root.TryReserve(10, out _, "Write.cs", 7));
        }
    }
}
