namespace MemTrace.Tests.Sweeps;

/// <summary>Which faults a sweep injects, and how its runs end.</summary>
public sealed class FaultTests
{
    private static readonly SweepTimes s_impatient = Sweep.Quick with { AfterFault = TimeSpan.FromMilliseconds(20) };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Failure_NamesTheFault_TheCaller_TheNode_AndTheRunToRepeat()
    {
        string? failure = await Sweep.FailureOf(UploadAsync);

        Assert.Matches(
            """
            ^Counts are not back where they started after Stream.WriteAsync #1 fails\.
              Called from: FaultTests.UploadAsync \(FaultTests.cs:\d+\)
              'app/uploads' keeps 1,000 bytes\.
              To repeat only this run, pass only: "Stream.WriteAsync #1 fails"
            5 of 7 runs failed\.$
            """,
            failure
        );
    }

    [Fact]
    public async Task Call_HasEachKindOfFault()
    {
        List<string> outcomes = [];

        await Sweep.RunAsync(async run =>
        {
            CountAndRelease();
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(run.Token);
            Stream stream = run.Wrap(Stream.Null, () => new InvalidDataException());
            Task? call = null;
            Exception? error = await Record.ExceptionAsync(() => call = stream.FlushAsync(linked.Token));
            bool nextFails = outcomes.Count > 0 && Record.Exception(stream.Flush) is not null;
            outcomes.Add(
                $"{error?.GetType().Name ?? "ends"}{(call is null ? " at once" : "")}"
                    + $"{(linked.IsCancellationRequested ? ", canceled" : "")}{(nextFails ? ", and the next" : "")}"
            );
        });

        Assert.Equal(
            [
                "ends",
                "InvalidDataException",
                "InvalidDataException at once",
                "TaskCanceledException",
                "OperationCanceledException, canceled",
                "ends, canceled",
                "InvalidDataException, and the next",
            ],
            outcomes
        );
    }

    [Fact]
    public async Task Place_HasFaultsAtItsFirstCallsAndItsLast()
    {
        SortedSet<int> failed = [];

        await Sweep.RunAsync(run =>
        {
            CountAndRelease();
            Action send = run.Wrap<Action>(() => { });
            int call = 1;
            try
            {
                for (; call <= 100; call++)
                    send();
                send();
            }
            catch (IOException)
            {
                failed.Add(call);
            }

            return Task.CompletedTask;
        });

        Assert.Equal([1, 2, 3, 4, 5, 6, 7, 8, 100, 101], failed);
    }

    [Fact]
    public async Task WorkThatWaitsInVain_OrRetriesWithoutEnd_Passes()
    {
        FaultSweep sweep = await Sweep.RunAsync(
            async run =>
            {
                using MemoryReservation room = new MemoryTrace("app").ForceReserve(1);
                bool hasFailed = false;
                while (await Record.ExceptionAsync(run.SendAsync) is not null)
                    hasFailed = true;
                if (hasFailed)
                    await Task.Delay(Timeout.Infinite, run.Token);
            },
            s_impatient
        );

        Assert.Equal((5, null), (sweep.Runs, sweep.Failure()));
    }

    [Fact]
    public async Task WorkThatHangs_Fails_AndEndsTheSweep()
    {
        SweepTimes times = s_impatient with { AfterCancellation = TimeSpan.Zero };

        string? afterFault = await Sweep.FailureOf(
            async run =>
            {
                CountAndRelease();
                if (await Record.ExceptionAsync(run.SendAsync) is not null)
                    await new TaskCompletionSource().Task;
            },
            times
        );
        string? without = await Sweep.FailureOf(
            run => Task.Delay(Timeout.Infinite, run.Token),
            times with
            {
                Work = TimeSpan.Zero,
            }
        );

        Assert.Matches(
            @"^The work does not end after Func.Invoke #1 fails\.\n(.*\n){3}1 of 2 runs failed\.$",
            afterFault
        );
        Assert.Equal("The work does not end without any fault.\n1 of 1 runs failed.", without);
    }

    [Fact]
    public async Task BackgroundWork_GetsTimeToSettle_AndItsCallsFail()
    {
        SweepTimes patient = Sweep.Quick with { Settling = TimeSpan.FromMinutes(1) };

        FaultSweep sweep = await Sweep.RunAsync(
            run =>
            {
                _ = SendLaterAsync(run, new MemoryTrace("app").ForceReserve(1));
                return Task.CompletedTask;
            },
            patient
        );

        Assert.Equal((5, null), (sweep.Runs, sweep.Failure()));

        static async Task SendLaterAsync(FaultRun run, MemoryReservation room)
        {
            using (room)
            {
                await Task.Delay(20, CancellationToken.None);
                await run.SendAsync();
            }
        }
    }

    [Fact]
    public async Task CanceledSweep_CancelsItsRun_AndStartsNoOther()
    {
        using var cancellation = new CancellationTokenSource();
        List<CancellationToken> runs = [];

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            FaultSweep.RunAsync(
                async run =>
                {
                    runs.Add(run.Token);
                    await run.SendAsync();
                    await cancellation.CancelAsync();
                    await new TaskCompletionSource().Task;
                },
                cancellationToken: cancellation.Token
            )
        );

        Assert.True(Assert.Single(runs).IsCancellationRequested);
    }

    [Fact]
    public async Task WorkThatThrowsWithoutAFault_OrCountsNothing_IsNoResult()
    {
        await Assert.ThrowsAsync<FormatException>(() => Sweep.RunAsync(_ => throw new FormatException()));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Sweep.RunAsync(_ => null!));
        Exception error = await Assert.ThrowsAsync<InvalidOperationException>(() => Sweep.RunAsync(Sweep.SendAsync));

        Assert.StartsWith("The work counts nothing", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fails", "names no fault")]
    [InlineData("Stream.WriteAsync #1 burns", "names no fault")]
    [InlineData("Stream.WriteAsync #2 fails", "does not reach")]
    public async Task Only_MustNameAFaultOfTheWork(string only, string cause)
    {
        Exception error = await Assert.ThrowsAsync<ArgumentException>(() =>
            FaultSweep.RunAsync(UploadAsync, only, Token)
        );

        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    private static void CountAndRelease() => new MemoryTrace("app").ForceReserve(1).Dispose();

    private static async Task UploadAsync(FaultRun run)
    {
        MemoryTrace uploads = new MemoryTrace("app").Child("uploads");
        Assert.True(uploads.TryAdd(1000));
        await run.Wrap(Stream.Null).WriteAsync(new byte[1000], run.Token);
        uploads.Subtract(1000);
    }
}
