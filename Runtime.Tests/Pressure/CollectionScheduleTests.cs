namespace MemTrace.Tests.Pressure;

public sealed class CollectionScheduleTests
{
    private const long Heap = 160 << 20;
    private const long Excess = 50 << 20;

    private readonly CollectionSchedule _schedule = new();

    [Fact]
    public void CollectionsThatDoNotHelp_BecomeRare_ButNeverStop() =>
        Assert.Equal([0, 2, 6, 14, 30, 62, 122, 182], RequestsUntil(second: 200, _ => { }));

    [Fact]
    public void SmallEvictions_DoNotMakeThemFrequentAgain() =>
        Assert.Equal([0, 2, 6, 14], RequestsUntil(second: 20, schedule => schedule.NoteDropped(1000)));

    [Fact]
    public void CollectionsThatHelp_StayASecondApart() =>
        Assert.Equal([0, 1, 2, 3], RequestsUntil(second: 4, schedule => schedule.NoteRelief()));

    [Fact]
    public void DroppedCache_EndsALongPause()
    {
        RequestsUntil(second: 70, _ => { });

        _schedule.NoteDropped(Heap / 8);

        Assert.True(_schedule.TryRequest(70_000, Heap, Excess));
    }

    [Fact]
    public void LargeHeap_IsCollectedLessOften()
    {
        Assert.True(_schedule.TryRequest(0, 1L << 30, Excess));
        _schedule.NoteRelief();

        Assert.Equal(
            (false, true),
            (_schedule.TryRequest(4_000, 1L << 30, Excess), _schedule.TryRequest(4_100, 1L << 30, Excess))
        );
    }

    private List<int> RequestsUntil(int second, Action<CollectionSchedule> betweenChecks)
    {
        List<int> requests = [];
        for (int now = 0; now < 1000 * second; now += 100)
        {
            if (_schedule.TryRequest(now, Heap, Excess))
                requests.Add(now / 1000);
            betweenChecks(_schedule);
        }

        return requests;
    }
}
