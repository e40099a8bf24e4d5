namespace MemTrace.Tests.Measuring;

public sealed class SamplerTests : MeasuringTest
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

    [Fact]
    public void ReadingWithoutMemory_IsIncomplete()
    {
        var sampler = new FullHeapSampler(Timers.Clock);
        sampler.Add(Registration<long>.Create(Root, this, _ => 1, kind: null));

        sampler.Read();

        Assert.True(Root.Snapshot().IsIncomplete);
        GC.KeepAlive(sampler);
    }

    private sealed class FullHeapSampler(ReadingClock clock) : Sampler<long>(clock)
    {
        protected override Sample[] TakeSamples(Reading<long> reading) => new Sample[int.MaxValue];
    }
}
