using static MemTrace.Tests.Pressure.EndpointKind;

namespace MemTrace.Tests.Pressure;

/// <summary>A simulated heap of 128 MB, whose ceiling is at 90%.</summary>
public sealed class ReserveTests
{
    private const long LimitBytes = SimulatedHost.LimitBytes;

    private readonly SimulatedEndpoint _read = new(OnlyAllocates, GarbageBytes: 10_000);
    private SimulatedHost _host = new();

    [Fact]
    public void SteadyFullHeap_ServesEveryRead_AndSoonNeedsNoFullCollection()
    {
        _host.Fill(percent: 91);
        Assert.Equal(100, _host.Send(_read, 100));
        _host.Heap.Requested.Clear();

        Assert.Equal((5000, 0), (_host.Send(_read, 5000), _host.Pressure.Rejections));
        Assert.Equal([CollectionKind.Generation1], _host.Heap.Requested.Distinct());
    }

    [Fact]
    public void EndpointThatReplacesOldData_IsServed_WithFewFullCollections()
    {
        _host.Fill(percent: 91);
        int served = 0;

        for (int request = 0; request < 5000; request++)
        {
            served += _host.Send(_read with { Kind = Keeps, StoredBytes = 1000 });
            _host.Heap.Drop(1000);
        }

        Assert.Equal(5000, served);
        Assert.InRange(_host.Heap.Requested.Count(kind => kind == CollectionKind.Blocking), 5, 15);
    }

    [Fact]
    public void FullQueue_RefusesItsProducer_AndServesItsConsumer()
    {
        SimulatedEndpoint produce = new(Keeps, 1000, StoredBytes: 60_000);
        Assert.InRange(_host.Send(produce, 3000), 1800, 2000);

        Assert.Equal(500, _host.Send(new(Frees, 1000, StoredBytes: 60_000), 500));
        Assert.Equal(100, _host.Send(produce, 100));
        Assert.Null(_host.Pressure.Admission.Shortage);
    }

    [Fact]
    public void ThousandUnknownEndpoints_SpendOnlyTheirAccount_AndSpareAKnownOne()
    {
        _host.Fill(percent: 80);
        _host.Send(_read);
        _host.Fill(percent: 91);
        long before = _host.Heap.LiveBytes;

        for (int id = 0; id < 1000; id++)
            _host.Send(new(Keeps, 500, StoredBytes: 16 << id % 18));

        Assert.InRange(_host.Heap.LiveBytes - before, 1, LimitBytes / 128 + (16 << 17));
        Assert.Equal(100, _host.Send(_read, 100));
    }

    [Fact]
    public void FailedAllocation_DoesNotLookHarmless()
    {
        _host.Fill(percent: 91);
        int failures = 0;
        for (int id = 0; id < 100; id++, _host.Now += 2000)
        {
            SimulatedEndpoint huge = new(OnlyAllocates, 100);
            for (int request = 0; request < 10 && _host.Begin(huge) is { } failing; request++, failures++)
                failing.End(hasFailed: true);
        }

        Assert.Equal(2, failures);
    }

    [Fact]
    public void LargeFirstRequest_ThatKeptNothing_GetsASecondTry()
    {
        _host.Fill(percent: 91);

        _host.Send(_read with { GarbageBytes = 3_000_000 });

        Assert.Equal(100, _host.Send(_read, 100));
    }

    [Fact]
    public void OneLargeRequest_DoesNotBarItsEndpoint_ButItsRequestsRunOneAtATime()
    {
        _host.Fill(percent: 91);
        _host.Send(_read, 100);
        SimulatedHost.Request[] concurrent = [_host.Begin(_read)!, _host.Begin(_read)!];
        Array.ForEach(concurrent, request => request.End());

        _host.Send(_read with { GarbageBytes = 3_000_000 });

        Assert.Equal((true, false), (_host.Begin(_read) is not null, _host.Begin(_read) is not null));
    }

    [Fact]
    public void RequestThatIsCollectedWhileItRuns_StillPaysForWhatItKeeps()
    {
        _host.Fill(percent: 91);
        _host.Send(_read, 100);
        SimulatedHost.Request slow = _host.Begin(new(Keeps, 0, StoredBytes: 2_000_000))!;
        slow.Allocate();
        _host.Send(_read with { GarbageBytes = 10 }, 100);
        _host.Heap.AddGarbage(500_000);
        _host.Send(_read with { GarbageBytes = 10 }, 100);

        slow.End();

        Assert.Equal(0, _host.Send(new(OnlyAllocates, 100), 200));
    }

    [Fact]
    public void ReadingOfTheHolders_IsNoEndpointsFault()
    {
        _host.Fill(percent: 90);
        _host.Send(_read, 100);

        _host.Heap.IsBeingRead = true;
        Assert.Null(_host.Begin(new(OnlyAllocates, 100)));
        _host.Heap.Keep(3_500_000);
        _host.Send(_read, 200);
        _host.Heap.Drop(1_000_000);
        (_host.Heap.IsBeingRead, _host.Heap.DescriptionBytes) = (false, 2_500_000);

        Assert.Equal(1000, _host.Send(_read, 1000));
    }

    [Fact]
    public void WorkThatRequestsLeaveToAQueue_EndsTheService_WithinTheShare()
    {
        _host.Fill(percent: 88);
        _host.Pressure.Check();
        long before = _host.Heap.LiveBytes;
        SimulatedEndpoint enqueue = new(OnlyAllocates, 100);

        for (int request = 0; request < 2000; request++)
            _host.Heap.Keep(_host.Send(enqueue) * 50_000);

        Assert.InRange(_host.Heap.LiveBytes - before, LimitBytes / 64, LimitBytes / 16);
        Assert.Equal(0, _host.Send(enqueue, 100));
    }

    [Fact]
    public void BeyondTheStopLine_NothingIsServed()
    {
        _host.Fill(percent: 95);

        Assert.Equal(0, _host.Send(_read, 100));
    }

    [Theory]
    [InlineData(1000L, true)]
    [InlineData(5_000_000L, false)]
    [InlineData(null, false)]
    public void Body_MustHaveALengthThatTheReserveCovers(long? inputBytes, bool isServed)
    {
        _host.Fill(percent: 91);

        Assert.Equal(isServed, _host.Begin(_read, inputBytes) is not null);
    }

    [Fact]
    public void FirstRequests_ComeOneAtATime_UnlessOneTakesLong()
    {
        _host.Fill(percent: 91);
        Assert.NotNull(_host.Begin(new(OnlyAllocates, 100)));
        Assert.Null(_host.Begin(_read));

        _host.Now += 1000;

        Assert.NotNull(_host.Begin(_read));
    }

    [Fact]
    public void LimitThatTheUserHasSet_StaysStrict_AlsoInAFullHeap()
    {
        _host.Fill(percent: 91);
        _host.Send(_read, 100);
        _host.Root.LimitBytes = 100;
        _host.Root.Add(101);
        _host.Pressure.Check();

        Assert.Equal(0, _host.Send(_read, 100));
        Assert.Equal(MemoryMeasureKind.Trace, _host.Pressure.Admission.LastRefusal?.Limit.Kind);
    }

    [Fact]
    public void WithoutCollections_NothingCanBeJudged_SoNothingIsLent()
    {
        _host = new(new() { RequestsCollections = false });
        _host.Fill(percent: 91);

        Assert.Equal(0, _host.Send(_read, 100));
        Assert.Empty(_host.Heap.Requested);
    }

    [Theory]
    [InlineData(70, false)]
    [InlineData(76, true)]
    public void Endpoints_AreMeasured_FromThreeQuartersOn(int percent, bool isMeasured)
    {
        _host.Fill(percent);

        _host.Send(_read, 2);

        Assert.Equal(isMeasured, _read.Usage.IsKnown);
        Assert.Equal(LimitBytes * (8775 - 100 * percent) / 10_000, _host.Pressure.Admission.ReadSpareBytes());
    }
}
