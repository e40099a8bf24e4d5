using MemTrace.Tests.Support;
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
    public void ConcurrentClients_OfASteadyCatalog_AreNeverRefused()
    {
        const int Clients = 16;
        for (int seed = 0; seed < 20; seed++)
        {
            var random = new Random(seed);
            _host = new();
            _host.Fill(percent: 91);
            SimulatedEndpoint work = new(Keeps, 1000 * random.Next(1, 100), StoredBytes: random.Next(1000));
            var running = new SimulatedHost.Request?[Clients];
            int served = 0;

            for (int step = 0; step < 10_000; step++, _host.Now += random.Next(2))
            {
                ref SimulatedHost.Request? request = ref running[random.Next(Clients)];
                if (request is null)
                {
                    request = _host.Ask(work).Request;
                    continue;
                }

                request.Allocate();
                _host.Heap.Drop(work.StoredBytes);
                request.End();
                (request, served) = (null, served + 1);
            }

            Assert.True(_host.Pressure.Rejections == 0 && served > 2000, $"Seed {seed}: {served} served");
        }
    }

    [Fact]
    public void SlowFullCollection_ThatFindsOnlyOldGarbage_NeedsNoPause()
    {
        _host.Fill(percent: 91);
        _host.Heap.Collected = kind => _host.Now += kind == CollectionKind.Blocking ? 10_000 : 0;
        _host.Send(_read, 100);
        int served = 0;

        for (int request = 0; request < 2000; request++)
        {
            served += _host.Send(_read with { Kind = Keeps, StoredBytes = 2000 });
            _host.Heap.Drop(2000);
        }

        Assert.Equal(2000, served);
    }

    [Fact]
    public void TrustedEndpoint_IsServedBesideTheTablesOfAReading_AndAnUnknownOneWaits()
    {
        _host.Fill(percent: 90);
        _host.Send(_read, 100);

        _host.Heap.Keep(3_000_000);
        (_host.Heap.IsBeingRead, _host.Heap.ReadingBytes) = (true, 3_000_000);

        Assert.Equal(1000, _host.Send(_read, 1000));
        Assert.Equal(AdmissionResult.Deferred, _host.Ask(new(OnlyAllocates, 100)).Result);
    }

    [Theory]
    [InlineData(91, 5_000_000L)]
    [InlineData(91, null)]
    [InlineData(95, 0L)]
    public void RequestThatNoWaitWouldHelp_IsRefusedAtOnce(int percent, long? inputBytes)
    {
        _host.Fill(percent);

        Assert.Equal(AdmissionResult.Refused, _host.Ask(_read, mayWait: true, inputBytes).Result);
    }

    [Theory]
    [InlineData(85, 0, 1)]
    [InlineData(85, 5000, 16)]
    [InlineData(50, 0, 16)]
    public void BurstOfLargeRequests_TakesTurns_JustAfterAShortage(int percent, int pause, int admitted)
    {
        SimulatedEndpoint large = new(OnlyAllocates, 4_000_000);
        _host.Fill(percent: 91);
        _host.Send(_read, 2);
        _host.Heap.Drop(LimitBytes * (91 - percent) / 100);
        _host.Fill(percent);
        _host.Now += pause;

        // The second burst finds the endpoint known.
        for (int burst = 0; burst < 2; burst++)
        {
            SimulatedHost.Request[] running =
            [
                .. Enumerable.Range(0, 16).Select(_ => _host.Ask(large).Request).OfType<SimulatedHost.Request>(),
            ];
            Assert.Equal((admitted, 10), (running.Length, _host.Send(_read, 10)));
            Assert.NotNull(_host.Begin(new(OnlyAllocates, 100)));
            Array.ForEach(running, request => request.End());
        }

        Assert.Equal(0, _host.Pressure.Rejections);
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
    public void FirstRequest_NeverRunsWhileFreeMemoryFillsTheLimit_AndReturningThatIsPaced()
    {
        const int DecommitMilliseconds = 100;
        for (int seed = 0; seed < 50; seed++)
        {
            var random = new Random(seed);
            _host = new() { Heap = { WorkingBytes = 20_000_000 } };
            _host.Fill(percent: random.Next(85, 90));
            SimulatedHeap heap = _host.Heap;
            heap.Committed = () => _host.Now += heap.CommittedBytes == heap.LiveBytes ? DecommitMilliseconds : 0;
            int served = 0;

            for (int id = 0; id < 100; id++, _host.Now += random.Next(200))
            {
                heap.AddGarbage(random.NextInt64(1, LimitBytes - heap.Bytes));
                heap.CollectByItself(isFull: false);
                if (_host.Send(new(OnlyAllocates, 100)) == 0)
                    continue;

                served++;
                Assert.True(LimitBytes - heap.CommittedBytes > 11_000_000, $"Seed {seed}, request {id}");
            }

            int decommits = heap.Requested.Count(kind => kind == CollectionKind.Decommitting);

            // The reserve and the limit each take at most a fifth of the time.
            Assert.InRange(decommits, 1, 2 + 2 * _host.Now / (5 * DecommitMilliseconds));
            Assert.InRange(served, 10, 99);
        }
    }

    [Fact]
    public void FirstRequests_AreServed_AfterOneCollectionHasFoundNoFreeMemoryToReturn()
    {
        _host.Heap.WorkingBytes = 40_000_000;
        _host.Fill(percent: 86);

        int served = Enumerable.Range(0, 10).Sum(_ => _host.Send(new(OnlyAllocates, 100)));

        Assert.Equal((10, 1), (served, _host.Heap.Requested.Count(kind => kind == CollectionKind.Decommitting)));
    }

    [Fact]
    public void CollectionThatEndsAShortage_ReturnsFreeMemory()
    {
        _host.Heap.WorkingBytes = 20_000_000;
        _host.Heap.AddGarbage(125_000_000);
        _host.Fill(percent: 86);
        Assert.NotNull(_host.Pressure.Admission.Shortage);
        _host.Heap.Drop(8_000_000);
        _host.Now += 1000;

        Assert.True(_host.Pressure.Admission.HasRoom());

        Assert.Equal(_host.Heap.LiveBytes, _host.Heap.CommittedBytes);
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
    public void Shortage_CountsItsOwnRequests_AndNoneThatALimitOfTheUserHasRefusedBefore()
    {
        Admission admission = _host.Pressure.Admission;
        Assert.Null(admission.LastRefusal);
        _host.Root.Add(101);
        _host.Root.LimitBytes = 100;
        _host.Pressure.Check();
        Assert.Equal((0, null), (_host.Send(_read, 5), admission.Shortage));
        _host.Root.LimitBytes = null;
        _host.Fill(percent: 91);

        _host.Send(_read, 3);
        _host.Begin(_read, inputBytes: null);

        Assert.Equal((3L, 1L), admission.Shortage?.Requests);
    }

    [Fact]
    public void WithoutMemoryToReadTheHeap_ItIsNear_AndNothingIsLent()
    {
        _host.Fill(percent: 91);
        Assert.Equal(1, _host.Send(_read));

        _host.Heap.ReadFailure = new InsufficientMemoryException();
        _host.Heap.CollectByItself(isFull: false);

        Assert.Equal((true, 0), (_host.Pressure.Admission.IsNear(), _host.Send(_read)));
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
