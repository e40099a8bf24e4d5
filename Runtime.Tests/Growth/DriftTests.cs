using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Growth;

public sealed class DriftTests : WatchTest
{
    private readonly Broker _broker = new();

    [Fact]
    public void LostReservation_NamesItsNode_AndWithoutChangesNothing()
    {
        MemoryGrowth growth = Root.Repeat(() => Root.Child("uploads").TryReserve(5000, out _), _broker)
            .Without("uploads");

        Assert.Equal(5000, growth.DriftBytesPerRun);
        Assert.Equal(
            "The count of 'root/uploads' rises by 5,000 bytes with each run, beyond what the roots hold. A release is lost.",
            growth.Failure()
        );
    }

    [Fact]
    public void RepeatedRelease_IsFound_AlsoWhenItsGaugeIsNegative()
    {
        long used = 0;
        Root.Child("budget").Gauge(_broker, _ => used);

        Assert.Equal(
            "The count of 'root/budget' falls by 20 bytes with each run, beyond what the roots drop. A release is repeated.\n"
                + "A gauge of 'root/budget' has no valid figure. The gauge is negative.",
            Root.Repeat(() => used -= 20, _broker).Failure()
        );
    }

    [Theory]
    [InlineData(300)]
    [InlineData(-300)]
    public void GaugeOnTheRoot_IsNamedByItsOwnersClass(int bytesPerRun)
    {
        long used = 1_000_000;
        Root.Gauge(this, _ => 5000);
        Root.Gauge(_broker, _ => used);

        Assert.EndsWith(".\nLook at the gauge of Broker.", Root.Repeat(() => used += bytesPerRun, _broker).Failure());
    }

    [Fact]
    public void LostReleaseOfVaryingSize_IsFound()
    {
        var random = new Random(1);

        Assert.InRange(Root.Repeat(() => Root.Add(random.Next(500, 1500)), _broker).DriftBytesPerRun, 900, 1100);
    }

    public static TheoryData<int> Periods => [.. Enumerable.Range(1, 30)];

    [Theory]
    [MemberData(nameof(Periods))]
    public void ReleaseThatIsLostOnlyInSomeRuns_IsFound(int period)
    {
        int run = new Random(period).Next(period);

        MemoryGrowth growth = Root.Repeat(() => Root.Add(++run % period == 0 ? 5000 : 0), _broker);

        Assert.InRange(growth.DriftBytesPerRun, 5000.0 / period / 2, 5000.0 / period * 2);
    }

    [Fact]
    public void ExactCountThatRisesByChance_IsNoDrift()
    {
        Root.Gauge(_broker, broker => broker.Retained[0].Length);
        Dictionary<int, int> sizes = new()
        {
            [1] = 9000,
            [30] = 200,
            [64] = 5000,
            [74] = 5100,
            [96] = 5400,
            [110] = 5600,
            [128] = 5800,
        };
        int run = 0;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                if (sizes.TryGetValue(++run, out int size))
                    _broker.Retained[0] = new byte[size];
            },
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Theory]
    [InlineData(3)]
    [InlineData(16)]
    [InlineData(100)]
    public void LostReleasesThatHaveFilledALimit_AreFound(int fitting)
    {
        MemoryTrace uploads = Root.Child("uploads");
        uploads.LimitBytes = fitting * 5000;

        Assert.Equal(
            FormattableString.Invariant($"The count of 'root/uploads' has risen by {(fitting - 1) * 5000:N0} bytes ")
                + "that the roots do not hold, until a limit refused a request. A release is lost.",
            Root.Repeat(() => uploads.TryReserve(5000, out _), _broker).Failure()
        );
    }

    [Fact]
    public void SeededReservationsThatFillALimit_AreLostExactlyIfNothingHoldsTheirBytes()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(300)), seed =>
        {
            var random = new Random(seed);
            (var broker, MemoryTrace trace, bool isHeld) = (new Broker(), new ManualTimers().NewRoot(), seed % 2 == 0);
            (int size, int eachRun) = (random.Next(1000, 20_000), random.Next(1, 4));
            MemoryTrace uploads = trace.Child("uploads");
            (random.Next(2) == 0 ? trace : uploads).LimitBytes = (size << random.Next(5)) + random.Next(size);

            MemoryGrowth growth = trace.RepeatWhileGrowing(
                () =>
                {
                    for (int count = 0; count < eachRun; count++)
                    {
                        if (uploads.TryReserve(size, out _) && isHeld)
                            broker.Ready.Enqueue(new byte[size]);
                    }
                },
                broker
            );

            Assert.Matches(isHeld ? "^Nothing grows" : "^The count of 'root/uploads' has risen", growth.ToString());
        });
    }

    [Fact]
    public void RequestThatIsTooLarge_MakesNoLostReleaseOfWhatTheFirstRunCounts()
    {
        Root.LimitBytes = 1_000_000;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                Root.Add(Root.TotalBytes == 0 ? 50_000 : 0);
                Assert.False(Root.TryReserve(2_000_000, out _));
            },
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void QueueThatALimitHasStopped_IsNoLostRelease()
    {
        Root.LimitBytes = 20_000;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                if (Root.TryReserve(1000, out _))
                    _broker.Ready.Enqueue(Block());
            },
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void CountThatComesToRestBelowItsLimit_IsNoLostRelease()
    {
        Root.LimitBytes = 1_000_000;

        Assert.Null(Root.Repeat(() => Root.Add(Root.TotalBytes < 20_000 ? 1000 : 0), _broker).Failure());
    }

    [Fact]
    public void Drift_EndsTheMeasurement_AlthoughAHolderStillGrows()
    {
        MemoryGrowth growth = Root.RepeatWhileGrowing(
            () =>
            {
                Root.Add(5000);
                _broker.Ready.Enqueue([]);
            },
            _broker
        );

        Assert.Equal((128, "Broker.Ready"), (_broker.Ready.Count, Assert.Single(growth.Holders).Name));
        Assert.InRange(growth.DriftBytesPerRun, 4900, 5000);
    }

    [Fact]
    public void CountThatRisesWithTheTime_IsAnotherTests()
    {
        var time = new ManualTime();
        Root.Gauge(this, _ => (long)time.Now.TotalMilliseconds);

        MemoryGrowth growth = Root.RepeatWithPauses(
            () => time.Now += TimeSpan.FromSeconds(1),
            pause => time.Now += pause,
            [_broker],
            time: time
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void GaugeThatThrows_FailsTheAssertion()
    {
        Root.Gauge(_broker, _ => throw new InvalidDataException());

        Assert.Equal(
            "A gauge of 'root' has no valid figure. The function has thrown InvalidDataException.",
            Root.Repeat(() => { }, _broker).Failure()
        );
    }

    [Fact]
    public void NodeOfEachRun_CountsTowardTheOneAboveIt()
    {
        int run = 0;

        MemoryGrowth growth = Root.Repeat(() => Root.Child("requests").Child($"{run++}").Add(64), _broker);

        Assert.StartsWith("The count of 'root/requests' rises by 64 bytes", growth.Failure());
    }

    [Fact]
    public void NodesOutsideTheMeasuredOne_AreLeftOut() =>
        Assert.Null(Root.Child("own").Repeat(() => Root.Child("other").Add(64), _broker).Failure());

    [Fact]
    public void BacklogThatDrains_IsNoRepeatedRelease()
    {
        for (int count = 0; count < 200; count++)
            _broker.Ready.Enqueue(Block());
        Root.Add(200_000);

        Assert.Null(Root.Repeat(() => Root.Subtract(_broker.Ready.Dequeue().Length), _broker).Failure());
    }

    [Fact]
    public void BatchThatFillsThroughTheSecondHalf_IsNoLostRelease()
    {
        Root.Gauge(_broker, broker => 1000L * broker.Ready.Count);
        int run = 0;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                _broker.Ready.Enqueue(Block());
                if (++run == 60)
                    _broker.Ready.Clear();
            },
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void BytesThatGoFromOneNodeToAnother_AreNoDrift()
    {
        Root.Child("free").Add(1_000_000);

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                Root.Child("free").Subtract(100);
                Root.Child("used").Add(100);
            },
            _broker
        );

        Assert.Null(growth.Failure());
    }

    [Fact]
    public void RowThatGrows_ExplainsItsOwnCount_SoTheOtherNodeComesFirst()
    {
        Root.Child("Broker.Ready").Gauge(_broker, broker => 1000L * broker.Ready.Count);

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                _broker.Ready.Enqueue(Block());
                Root.Child("window").Add(500);
            },
            _broker
        );

        Assert.StartsWith(
            "The count of 'root/window' or 'root/Broker.Ready' rises by 468 bytes",
            growth.Without("Broker.Ready").Failure()
        );
    }

    [Fact]
    public void WatchAndEntryCache_AreNoDrift_AndExplainNone()
    {
        using var cache = new EntryCache(Root.Child("log"));
        Watch("ready", _broker.Ready);
        long index = 0;

        MemoryGrowth growth = Root.Repeat(
            () =>
            {
                cache.Append(Entries(++index, 1, payload: 1000));
                _broker.Ready.Enqueue(Block());
                Root.Child("window").Add(500);
            },
            _broker,
            cache
        );

        Assert.StartsWith(
            "The count of 'root/window' rises by 468 bytes",
            growth.Without("EntryCache", "Broker").Failure()
        );
    }
}
