using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Caching;

public sealed class OwnedPayloadTests
{
    private static readonly EntryCacheOptions s_owning = new() { PayloadPolicy = PayloadPolicy.Own };

    private readonly CacheScenario _raft = new(s_owning);

    [Fact]
    public void WholeArrays_NeedNoTable()
    {
        var sharing = new CacheScenario();
        LogEntry[] entries = [.. Entries(1, 511), new(512, 1, 0, new byte[10], new byte[20])];

        _raft.Append(entries);
        sharing.Append(entries);

        Assert.Equal(sharing.Parts.Resident, _raft.Parts.Resident);
        Assert.InRange(_raft.Parts.Storage, 0, sharing.Parts.Storage - 512 * 32);
    }

    [Fact]
    public void DroppedEntries_DangleAtTheCopyThatWasReportedFirst()
    {
        MemoryTrace second = _raft.Trace.Child("second");
        _raft.Append(Entries(1, 4));
        CachedEntries first = _raft.CopyAndReport(1, 3);
        _raft.CopyAndReport(1, 5, second);

        _raft.Step(() => _raft.Cache.TruncateFrom(2));
        _raft.AssertPayload(shared: Cost(1000), dangling: Cost(1000));

        _raft.Release(first);
        Assert.Equal(3 * Cost(1000), second.Snapshot().Parts.Dangling);
    }

    [Fact]
    public void EntryThatComesBackWhileACopyHoldsIt_CountsOnce()
    {
        LogEntry[] entries = Entries(1, 2);
        _raft.Append(entries);
        _raft.CopyAndReport(1, 3);
        _raft.Cache.TruncateFrom(1);

        _raft.Append(entries);

        _raft.AssertPayload(shared: 2 * Cost(1000));
    }

    [Fact]
    public void BrokenPromise_CountsTheArrayTwice_AndEndsAtZero()
    {
        byte[] array = new byte[1000];
        _raft.Cache.Append([new LogEntry(1, 1, 0, array), new LogEntry(2, 1, 0, array)]);
        _raft.AssertPayload(resident: 2 * Cost(1000));

        using (CachedEntries copy = _raft.Cache.CopyRange(1, 3))
        {
            _raft.Trace.Report(copy);
            _raft.Cache.Dispose();
        }

        Assert.Equal(0, _raft.Trace.TotalBytes);
    }
}
