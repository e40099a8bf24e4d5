using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Tracing;

public sealed class PeakTests
{
    private readonly MemoryTrace _root = new("root");

    [Fact]
    public void Peak_OfNumbers_IsExact_ThoughNobodyReadIt()
    {
        _root.Add(100);
        _root.Subtract(100);
        Assert.Equal((100, 0), (_root.PeakBytes, _root.TotalBytes));
    }

    [Fact]
    public void Peak_OfACache_IsExact_ThoughNobodyReadIt()
    {
        var raft = new CacheScenario();
        var before = raft.Trace.TotalBytes;
        raft.Cache.Append(Entries(1, 4));
        var highest = raft.Parts.Total;
        raft.Cache.MarkPersisted(4);
        raft.Cache.Evict(EvictionScope.All);
        Assert.Equal((highest, before), (raft.Trace.PeakBytes, raft.Trace.TotalBytes));
        Assert.Equal(highest, raft.Trace.PeakBytes);

        raft.Cache.Dispose();

        Assert.Equal((highest, 0), (raft.Trace.PeakBytes, raft.Trace.TotalBytes));
    }

    [Fact]
    public void Peak_OfCopiesReportedElsewhere_IsExactThere()
    {
        using var cache = new EntryCache(_root.Child("raft"));
        var apply = _root.Child("apply");
        cache.Append(Entries(1, 4));
        var copy = cache.CopyRange(1, 5);
        apply.Report(copy);
        var copyBytes = apply.Snapshot().Parts.Copies;
        copy.Dispose();
        Assert.Equal((copyBytes, 0), (apply.PeakBytes, apply.TotalBytes));
    }

    [Fact]
    public void Peak_OfSeveral_IsAtLeastThatOfEach_AndOfEachSumThatWasRead()
    {
        var (first, second) = (_root.Child("first"), _root.Child("second"));
        first.Add(100);
        first.Subtract(100);
        second.Add(80);
        Assert.Equal(100, _root.PeakBytes);
        first.Add(50);
        Assert.Equal(130, _root.TotalBytes);
        first.Subtract(50);
        Assert.Equal((130, 80), (_root.PeakBytes, _root.TotalBytes));
    }

    [Fact]
    public void ResetPeak_ForgetsItHereAndBelow_ButNotAbove()
    {
        var middle = _root.Child("middle");
        var (low, beside) = (middle.Child("low"), _root.Child("beside"));
        low.Add(100);
        low.Subtract(70);
        beside.Add(20);
        beside.Subtract(20);

        middle.ResetPeak();

        Assert.Equal((100, 30, 30, 20), (_root.PeakBytes, middle.PeakBytes, low.PeakBytes, beside.PeakBytes));
        low.Add(5);
        low.Subtract(35);
        Assert.Equal((100, 35, 35), (_root.PeakBytes, middle.PeakBytes, low.PeakBytes));
    }

    [Fact]
    public void ResetPeak_OfACache_LeavesWhatItChargesNow()
    {
        var raft = new CacheScenario();
        raft.Cache.Append(Entries(1, 4));
        raft.Cache.MarkPersisted(4);
        raft.Cache.CompactTo(3);
        raft.Trace.ResetPeak();
        var now = raft.Parts.Total;
        raft.Cache.CompactTo(5);
        Assert.Equal(now, raft.Trace.PeakBytes);
    }

    [Fact]
    public void ResetPeak_AfterTheCacheIsGone_ForgetsWhatItCharged()
    {
        var raft = new CacheScenario();
        raft.Cache.Append(Entries(1, 4));
        var late = raft.Cache.CopyRange(1, 2);
        raft.Cache.Dispose();
        raft.Trace.ResetPeak();
        Assert.Equal(0, raft.Trace.PeakBytes);

        raft.Trace.Report(late);
        var reported = raft.Parts.Total;
        late.Dispose();

        Assert.Equal((reported, 0), (raft.Trace.PeakBytes, raft.Trace.TotalBytes));
    }

    /// <summary>A report moves payload from one part to another, and nobody may see it in both.</summary>
    [Fact]
    public async Task Peak_WhileOthersReadTheSum_IsNoHigher()
    {
        var raft = new CacheScenario();
        raft.Cache.Append(Entries(1, 64));
        CopyOften();
        var peak = raft.Trace.PeakBytes;

        using var stop = new StopSignal();
        var reading = Task.Run(
            () =>
            {
                while (!stop.Token.IsCancellationRequested) _ = raft.Trace.TotalBytes;
            },
            TestContext.Current.CancellationToken);
        CopyOften();
        stop.Set();
        await reading;

        Assert.Equal(peak, raft.Trace.PeakBytes);

        void CopyOften()
        {
            for (var round = 0; round < 10_000; round++)
            {
                var copy = raft.Cache.CopyRange(1, 65);
                raft.Trace.Report(copy);
                copy.Dispose();
            }
        }
    }
}
