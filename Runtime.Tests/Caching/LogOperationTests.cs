using MemTrace.Tests.Support;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Caching;

/// <summary>What a Raft log does besides appending: truncating, installing a snapshot, and finishing late.</summary>
public sealed class LogOperationTests
{
    private readonly CacheScenario _raft = new();

    public LogOperationTests()
    {
        _raft.Append(Entries(11, 10));
        Cache.MarkPersisted(15);
    }

    private EntryCache Cache => _raft.Cache;

    private (long First, long Last, long Persisted) Indexes =>
        (Cache.FirstIndex, Cache.LastIndex, Cache.PersistedIndex);

    [Theory]
    [InlineData(10, 12)]
    [InlineData(20, 22)]
    [InlineData(15, 15)]
    [InlineData(16, 15)]
    [InlineData(long.MinValue, long.MaxValue)]
    public void TryCopyRange_OfARangeThatIsNotHeld_ReturnsFalse(long first, long end)
    {
        Assert.False(Cache.TryCopyRange(first, end, out CachedEntries? copy));
        Assert.Null(copy);
        Assert.Equal(0, Cache.UnreportedCopies);
    }

    [Fact]
    public void TryCopyRange_StopsAtMaxBytes_AndRecordsItsCaller()
    {
        Assert.True(Cache.TryCopyRange(11, 21, out CachedEntries? copy, maxBytes: 2500));

        Assert.Equal((11, 13), (copy.FirstIndex, copy.EndIndex));
        Assert.EndsWith(
            "LogOperationTests.cs",
            Assert.Single(Cache.Trace.FindLeaks().Copies).FilePath,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(18, 11, 17, 15)]
    [InlineData(13, 11, 12, 12)]
    [InlineData(11, 11, 10, 10)]
    [InlineData(5, 5, 4, 4)]
    [InlineData(21, 11, 20, 15)]
    [InlineData(99, 11, 20, 15)]
    public void TruncateFrom_EndsTheLogBeforeTheIndex(long index, long first, long last, long persisted)
    {
        _raft.Step(() => Cache.TruncateFrom(index));

        Assert.Equal((first, last, persisted), Indexes);
        _raft.Append(Entry(last + 1, term: 2));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5_000_000_000)]
    public void Reset_DropsEverything_ButCopiesKeepTheirEntries(long next)
    {
        CachedEntries copy = _raft.CopyAndReport(18, 21);

        _raft.Step(() => Cache.Reset(next));

        Assert.Equal((next, next - 1, next - 1), Indexes);
        _raft.AssertPayload(dangling: 3 * Cost(1000));
        Assert.Equal(18, copy.FirstIndex);
    }

    [Fact]
    public void MarkPersisted_OfAnOverwrittenEntry_IsIgnored()
    {
        _raft.Append(Entries(17, 3, term: 2));

        Cache.MarkPersisted(19, term: 1);
        Cache.MarkPersisted(20, term: 1);
        Cache.Evict(EvictionScope.All);
        Assert.Equal((16, 19, 15), Indexes);

        Cache.MarkPersisted(19, term: 2);
        Assert.Equal(19, Cache.PersistedIndex);
    }

    [Fact]
    public void Prepend_AfterAnEvictionOvertookIt_IsRefused()
    {
        LogEntry[] warmUp = Entries(5, 6);
        Cache.MarkPersisted(20);
        Cache.Evict(EvictionScope.All);

        Assert.Contains(
            "21",
            Assert.Throws<ArgumentException>(() => Cache.Prepend(warmUp)).Message,
            StringComparison.Ordinal
        );
        Assert.Equal((21, 20, 20), Indexes);
    }

    [Theory]
    [InlineData("truncate")]
    [InlineData("reset")]
    [InlineData("overwrite")]
    public void Prepend_OfEntriesThatWereRemovedMeanwhile_IsRefused(string change)
    {
        LogEntry[] warmUp = Entries(5, 6);
        Action rewrite = change switch
        {
            "truncate" => () => Cache.TruncateFrom(8),
            "reset" => () => Cache.Reset(8),
            _ => () => AppendAndEvict(Entry(7, term: 2)),
        };
        rewrite();

        Assert.Contains("it ends at 7", Refusal(warmUp), StringComparison.Ordinal);
        Assert.Equal((8, 7, 7), Indexes);
    }

    [Fact]
    public void Prepend_OfEntriesThatWereReplacedAndEvictedMeanwhile_IsRefused()
    {
        LogEntry[] warmUp = Entries(5, 6);
        Cache.TruncateFrom(8);
        AppendAndEvict(Entries(8, 3, term: 2));

        Assert.Contains("has term 2", Refusal(warmUp), StringComparison.Ordinal);

        _raft.Step(() => Cache.Prepend([.. warmUp[..3], .. Entries(8, 3, term: 2)]));
        Assert.Equal((5, 10, 10), Indexes);
    }

    [Fact]
    public void Prepend_ToAnEmptyCache_MayEndLater_IfTheLogWasNeverRewritten()
    {
        AppendAndEvict(Entry(21));

        _raft.Step(() => Cache.Prepend(Entries(40, 5)));

        Assert.Equal((40, 44, 44), Indexes);
    }

    [Fact]
    public void NegativeNumbers_AreRefused()
    {
        Assert.Throws<ArgumentOutOfRangeException>("index", () => Cache.TruncateFrom(-1));
        Assert.Throws<ArgumentOutOfRangeException>("nextIndex", () => Cache.Reset(-1));
        Assert.Throws<ArgumentOutOfRangeException>("term", () => Cache.MarkPersisted(12, -1));
        Assert.Throws<ArgumentOutOfRangeException>("maxBytes", () => Cache.TryCopyRange(11, 12, out _, -1));
        Assert.Equal((11, 20, 15), Indexes);
    }

    private void AppendAndEvict(params LogEntry[] entries)
    {
        Cache.Append(entries);
        Cache.MarkPersisted(Cache.LastIndex);
        Cache.Evict(EvictionScope.All);
    }

    private string Refusal(LogEntry[] entries) =>
        Assert.Throws<ArgumentException>(() => Cache.Prepend(entries)).Message;
}
