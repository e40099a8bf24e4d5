namespace MemTrace.Tests.Watches;

public sealed class SamplerTests : WatchTest
{
    [Fact]
    public void Timer_RunsOnlyWhileThereAreRegistrations()
    {
        Root.Measure();
        for (int repeat = 0; repeat < 2; repeat++)
        {
            Assert.Empty(Timers.Running);
            using (Watch("a", Block()))
            {
                Assert.Single(Timers.Running).Fire();
                Assert.Equal(BlockBytes, Root.TotalBytes);
            }

            Assert.Single(Timers.Running).Fire();
        }
    }

    [Fact]
    public async Task RealTimer_Reads_WithoutTheCallersContext()
    {
        var local = new AsyncLocal<string?> { Value = "request" };
        var seen = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);

        using IDisposable watch = new MemoryTrace("root").Watch(this, _ => seen.TrySetResult(local.Value));

        Assert.Null(await seen.Task.WaitAsync(TimeSpan.FromMinutes(5), TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData(int.MaxValue, "The reading has run out of memory.")]
    [InlineData(-1, "The reading has failed with OverflowException: ")]
    public void ReadingThatThrows_IsIncomplete_AndItsTimerGoesOn(int length, string reason)
    {
        var sampler = new FailingSampler(Timers.Clock, length);
        sampler.Add(SampledRegistration<long>.Create(Root, this, _ => 1, kind: null));

        Assert.Single(Timers.Running).Fire();

        Assert.True(Root.Snapshot().IsIncomplete);
        Assert.StartsWith(reason, sampler.FindFailure(Root));
        Assert.Equal((false, 1), (sampler.Timer.IsReading, Timers.Running[0].Pause.TotalSeconds));
        GC.KeepAlive(sampler);
    }

    private sealed class FailingSampler(ReadingClock clock, int length) : Sampler<long>(new MemoryTrace("root"), clock)
    {
        protected override Sample[] TakeSamples(Reading<long> reading) => new Sample[length];
    }
}
