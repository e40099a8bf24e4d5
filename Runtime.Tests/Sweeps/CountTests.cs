using System.Collections.Concurrent;
using System.Threading.Channels;

namespace MemTrace.Tests.Sweeps;

/// <summary>Which counts belong to a run, and which of them must be back at their start.</summary>
public sealed class CountTests
{
    private readonly MemoryTrace _shared = new("shared");

    [Fact]
    public async Task Cache_NeedsWithout_WhichHidesNoOtherNode_AndNoRefusedRelease()
    {
        FaultSweep sweep = await Sweep.RunAsync(async run =>
        {
            var trace = new MemoryTrace("app");
            new EntryCache(trace.Child("log")).Append([new LogEntry(1, term: 1, type: 0, new byte[10])]);
            trace.Child("values").Child("hot").Add(100);
            trace.Child("reads").Add(50);
            await Record.ExceptionAsync(async () =>
            {
                await run.SendAsync();
                trace.Child("reads").Subtract(50);
            });
        });
        FaultSweep refused = await Sweep.RunAsync(_ =>
        {
            Record.Exception(() => _shared.Subtract(915));
            return Task.CompletedTask;
        });

        Assert.Equal(
            """
            Counts are not back where they started without any fault.
              'app/values/hot' keeps 100 bytes.
              A release is lost, unless that is a cache. Empty a cache at the end of the work, or call Without("values/hot").
            5 of 5 runs failed.
            """,
            sweep.Failure()
        );
        Assert.Contains(
            "\n  'app/reads' keeps 50 bytes.\n  To repeat",
            sweep.Without("values", "read").Failure(),
            StringComparison.Ordinal
        );
        Assert.Null(sweep.Without("values/hot").Without("app/reads").Failure());
        Assert.Contains(
            "'shared' released 915 bytes too many.",
            refused.Without("shared").Failure(),
            StringComparison.Ordinal
        );
        Assert.Throws<ArgumentException>(() => sweep.Without(""));
    }

    [Fact]
    public async Task SharedNode_HasOnlyWhatTheFlowOfTheRunCounts()
    {
        FaultSweep sweep = await Sweep.RunAsync(async run =>
        {
            await OutsideOfTheFlowAsync(() =>
            {
                _shared.Add(7);
                _shared.ForceReserve(9);
            });
            _shared.Add(1000);
            MemoryReservation room = _shared.ForceReserve(2000);
            await Task.Run(run.SendAsync);
            _shared.Subtract(1000);
            room.Dispose();
        });

        MemoryLeakException failure = Assert.Throws<MemoryLeakException>(sweep.ThrowIfLeaked);
        Assert.Matches(
            @"\n  'shared' keeps 1,000 bytes\.\n  1 reservation of 2000 bytes .*CountTests.cs:.*\n.*\n3 of 5",
            failure.Message
        );
        Assert.Equal(2000, Assert.Single(failure.Holders).Bytes);
        Assert.Equal([(3, 6000), (5, 45)], _shared.FindHolders().Select(holder => (holder.Count, holder.Bytes)));
    }

    [Fact]
    public async Task TraceThatTheRunCreates_IsWhollyItsOwn_UnlessAStaticFieldHasIt()
    {
        string? ofOwn = await Sweep.FailureOf(_ =>
        {
            var trace = new MemoryTrace("own");
            return OutsideOfTheFlowAsync(() => trace.Add(7));
        });
        string? ofStatic = await Sweep.FailureOf(_ =>
        {
            Statics.Trace.ForceReserve(1).Dispose();
            return OutsideOfTheFlowAsync(() => Statics.Trace.Add(7));
        });

        Assert.Contains("'own' keeps 7 bytes.", ofOwn, StringComparison.Ordinal);
        Assert.Null(ofStatic);
    }

    [Fact]
    public async Task BytesThatAnotherFlowReleases_AreNoFaultOfTheRun() =>
        Assert.Null(
            await Sweep.FailureOf(async _ =>
            {
                _shared.Add(30);
                await OutsideOfTheFlowAsync(() => _shared.Subtract(30));
                Assert.Throws<InvalidOperationException>(() => _shared.Subtract(10));
            })
        );

    [Theory]
    [InlineData(0, "'app' keeps 700 bytes.")]
    [InlineData(1, null)]
    [InlineData(2, "'app' released 700 bytes too many.")]
    public async Task Gauge_MustReturnToItsStart_AlsoIfItHasEnded(int releases, string? line)
    {
        // It outlasts the runs, so each starts with what the others have left.
        long[] budget = [10_000];

        string? failure = await Sweep.FailureOf(async run =>
        {
            using IDisposable gauge = new MemoryTrace("app").Gauge(budget, static self => self[0]);
            budget[0] += 700;
            bool hasFailed = await Record.ExceptionAsync(run.SendAsync) is not null;
            budget[0] -= 700 * (hasFailed ? releases : 1);
        });

        Assert.Equal(line, failure?.Split('\n')[2].Trim());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task GaugeThatThrows_FailsUnlessItHasEnded(bool ends)
    {
        string? failure = await Sweep.FailureOf(_ =>
        {
            var stream = new MemoryStream();
            IDisposable gauge = _shared.Gauge(stream, static self => self.Length);
            stream.Dispose();
            if (ends)
                gauge.Dispose();
            return Task.CompletedTask;
        });

        Assert.Equal(ends ? null : "  'shared' has a gauge whose function throws.", failure?.Split('\n')[1]);
    }

    [Theory]
    [InlineData("Outbox.Arrays", 3, 3000, true)]
    [InlineData("Outbox.Messages", 3, 3000, true)]
    [InlineData("Outbox.Channel", 3, 3000, true)]
    [InlineData("Outbox.Arrays", 2, 3000, false)]
    [InlineData("Outbox.Messages", 1, 3000, false)]
    [InlineData("Outbox.Messages", 0, 20, false)]
    [InlineData("Outbox.Channel", 0, 20, false)]
    [InlineData("outbox", 3, 3000, false)]
    public async Task GaugeOfAField_MayHaveWhatTheFieldKeeps(string node, int items, long counted, bool passes)
    {
        string? failure = await Sweep.FailureOf(_ =>
        {
            (var outbox, var message) = (new Outbox(), new Message(new byte[1000]));
            _shared.Child(node).Gauge(outbox, static self => self.Bytes);
            for (int item = 0; item < items; item++)
            {
                outbox.Arrays.Enqueue(message.Body);
                outbox.Messages.Enqueue(message);
                outbox.Channel.Writer.TryWrite(message.Body);
            }

            outbox.Bytes = counted;
            return Task.CompletedTask;
        });

        Assert.True(passes == failure is null, failure);
    }

    private static Task OutsideOfTheFlowAsync(Action action)
    {
        using (ExecutionContext.SuppressFlow())
            return Task.Run(action);
    }

    private static class Statics
    {
        public static readonly MemoryTrace Trace = new("static");

        // It makes the first use the moment of the initialization.
        static Statics() { }
    }

    private sealed record Message(byte[] Body);

    private sealed class Outbox
    {
        public long Bytes { get; set; }

        public Queue<byte[]> Arrays { get; } = [];

        public ConcurrentQueue<Message> Messages { get; } = [];

        public Channel<ReadOnlyMemory<byte>> Channel { get; } =
            System.Threading.Channels.Channel.CreateUnbounded<ReadOnlyMemory<byte>>();
    }
}
