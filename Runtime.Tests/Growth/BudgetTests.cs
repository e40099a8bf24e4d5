using MemTrace.Tests.Measuring;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;

namespace MemTrace.Tests.Growth;

/// <summary>How often the work runs without a number of runs.</summary>
public sealed class BudgetTests : MeasuringTest
{
    private readonly Broker _broker = new();

    [Fact]
    public void SeededHolders_PassOnceTheyAreFull_AndHideNoLeak()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(200)), seed =>
        {
            var random = new Random(seed);
            (var broker, int limit, bool leaks) = (new Broker(), 1 + random.Next(1 << random.Next(14)), seed % 2 == 0);
            (int period, int runs) = (random.Next(1, 8), 0);

            MemoryGrowth growth = new ManualTimers()
                .NewRoot()
                .RepeatWhileGrowing(
                    () =>
                    {
                        broker.Ready.Enqueue(new byte[random.Next(100)]);
                        if (broker.Ready.Count > limit)
                            broker.Ready.Dequeue();
                        if (++runs % period == 0 && leaks)
                            broker.Poison(new byte[random.Next(100, 200)]);
                    },
                    broker
                );

            Assert.Equal(leaks ? ["Broker.Poisoned"] : [], growth.Holders.Select(row => row.Name));
            Assert.InRange(runs, leaks ? 16_384 : 128, 16_384);
        });
    }

    [Fact]
    public void SteadyWork_RunsOnly128Times() =>
        Assert.Equal(
            "Nothing grows in 128 runs.",
            Root.RepeatWhileGrowing(() => _broker.Retained[0] = Block(), _broker).ToString()
        );

    [Fact]
    public void LargeLeak_EndsAt64Megabytes()
    {
        Root.RepeatWhileGrowing(() => _broker.Poison(new byte[130_000]), _broker);

        Assert.Equal(512, _broker.Poisoned.Count);
    }

    [Theory]
    [InlineData(10, 1, 1024)]
    [InlineData(10, 50, 1024)]
    [InlineData(1000, 1, 256)]
    public void SlowWork_EndsAtTenSecondsOfItsFastestRun_HoweverBusyTheMachineIs(
        int milliseconds,
        int slowdown,
        int runs
    )
    {
        var time = new ManualTime();

        MemoryGrowth growth = Root.RepeatWithPauses(
            () =>
            {
                _broker.Poison(Block());
                time.Now += TimeSpan.FromMilliseconds(
                    milliseconds * (_broker.Poisoned.Count % 100 == 0 ? 1 : slowdown)
                );
            },
            pause => time.Now += pause,
            [_broker],
            runs: null,
            time
        );

        Assert.Equal((runs, "Broker.Poisoned"), (_broker.Poisoned.Count, Assert.Single(growth.Holders).Name));
    }
}
