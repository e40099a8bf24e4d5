using MemTrace.Tests.Subject;
using MemTrace.Tests.Support;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Growth;

/// <summary>Other tests that change the same objects, and walks that meet such a change.</summary>
[LongTest]
public sealed class DisturbanceTests
{
    [Fact]
    public void SeededLeaksOfOwnObjectsThatFollowTheClock_AreFound_AndHideNoOther()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(600)), seed =>
        {
            var random = new Random(seed);
            (var broker, var time, bool leaks) = (new Broker(), new ManualTime(), seed % 3 == 0);
            (TimeSpan run, int burst) = (TimeSpan.FromMilliseconds(1 << random.Next(9)), 1 << random.Next(6));
            (TimeSpan meanGap, TimeSpan next) = (run * burst * (1 << random.Next(4)), TimeSpan.Zero);

            MemoryGrowth growth = new ManualTimers()
                .NewRoot()
                .RepeatWithPauses(
                    () =>
                    {
                        Pass(run);
                        if (leaks)
                            broker.Poison(new byte[100]);
                    },
                    Pass,
                    [broker],
                    runs: seed % 2 == 0 ? null : 128,
                    time
                );

            // The shortest part of a trial has four runs.
            string[] rows = [.. growth.Holders.Select(row => row.Name)];
            Assert.Equal(leaks ? ["Broker.Poisoned"] : [], rows.Except(["Broker.InFlight"]));
            Assert.True(meanGap > 4 * run || rows.Contains("Broker.InFlight"));

            void Pass(TimeSpan span)
            {
                for (time.Now += span; next <= time.Now; next += meanGap * 2 * random.NextDouble())
                    broker.InFlight.AddRange(Enumerable.Range(0, burst).Select(_ => new byte[8]));
            }
        });
    }

    [Fact]
    public void SeededTestsThatRaiseACountInBursts_FailNoHealthyWork_AndHideNoDriftOfAnother()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(1000)), seed =>
        {
            var random = new Random(seed);
            (var broker, var time, MemoryTrace trace) = (new Broker(), new ManualTime(), new ManualTimers().NewRoot());
            TimeSpan run = TimeSpan.FromMilliseconds(1 << random.Next(5));
            TimeSpan meanGap = run * (1 << random.Next(9));
            (TimeSpan next, long raised, int lost) = (meanGap * random.NextDouble(), 0, seed % 3 == 0 ? 300 : 0);
            trace.Child("shared").Gauge(broker, _ => raised);

            MemoryGrowth growth = trace.RepeatWithPauses(
                () =>
                {
                    Pass(run);
                    trace.Child("own").Add(lost);
                },
                Pass,
                [broker],
                runs: seed % 2 == 0 ? null : 128,
                time
            );

            Assert.Equal(lost, growth.DriftBytesPerRun);

            void Pass(TimeSpan span)
            {
                for (time.Now += span; next <= time.Now; next += meanGap * 2 * random.NextDouble())
                    raised += 50_000;
            }
        });
    }

    [Fact]
    public void SeededQueuesWhoseLengthVariesWithTheClock_AreNoGrowth()
    {
        Assert.All(Enumerable.Range(0, LongTests.Scale(1000)), seed =>
        {
            (var random, var broker) = (new Random(seed), new Broker());

            MemoryGrowth growth = new ManualTimers()
                .NewRoot()
                .RepeatWithPauses(() => { }, _ => Refill(), [broker], runs: seed % 2 == 0 ? null : 128);

            Assert.Null(growth.Failure());

            void Refill()
            {
                broker.InFlight.Clear();
                broker.InFlight.AddRange(Enumerable.Range(0, random.Next(20)).Select(_ => new byte[100]));
            }
        });
    }

    [Theory]
    [InlineData(null)]
    [InlineData(128)]
    public void OneWalkThatMissesAList_NeitherClearsALeakNorMakesOne(int? runs)
    {
        Assert.All(Enumerable.Range(1, 26), spoiled =>
        {
            (var time, int walks) = (new ManualTime(), 0);
            (List<object> leaking, List<object> full) = ([], [.. Enumerable.Range(0, 500).Select(_ => new Version())]);
            var root = new Lists { Leaking = leaking, Full = full };
            MemoryTrace trace = new ManualTimers().NewRoot();

            // Each census reads the watches twice before it walks.
            trace.Watch(root, self =>
            {
                (self.Leaking, self.Full) = ++walks == 2 * spoiled ? (null, null) : (leaking, full);
                return null;
            });

            MemoryGrowth growth = trace.RepeatWithPauses(
                () =>
                {
                    leaking.Add(new object());
                    time.Now += TimeSpan.FromMilliseconds(20);
                },
                _ => { },
                [root],
                runs,
                time
            );

            Assert.Equal("Lists.Leaking", Assert.Single(growth.Holders).Name);
        });
    }

    [Fact, OwnProcess]
    public async Task Turn_WaitsWhileItsHolderMakesProgress_AndIsTakenFromOneThatHasStalled()
    {
        using GrowthTurn first = await GrowthTurn.TakeAsync(_ => throw new InvalidOperationException());
        int pauses = 0;

        GrowthTurn second = await GrowthTurn.TakeAsync(_ =>
        {
            if (++pauses < 1000)
                first.NoteProgress();
            return Task.CompletedTask;
        });
        Assert.InRange(pauses - GrowthTurn.PausesUntilStalled, 998, 1001);

        pauses = 0;
        first.Dispose();
        using GrowthTurn third = await GrowthTurn.TakeAsync(_ =>
        {
            if (++pauses == 5)
                second.Dispose();
            return Task.CompletedTask;
        });
        Assert.Equal(5, pauses);
    }

    private sealed class Lists
    {
        public List<object>? Leaking { get; set; }

        public List<object>? Full { get; set; }
    }
}
