using System.ComponentModel.Design;
using System.Runtime.CompilerServices;

namespace MemTrace.Tests.Watches;

public sealed class WatchTests : WatchTest
{
    private const int PairBytes = 40;

    [Theory]
    [InlineData(WatchKind.Cache, PairBytes + BlockBytes)]
    [InlineData(WatchKind.CountedCache, 0)]
    public void Holders_HaveOnlyWhatTheCacheHasDropped(WatchKind kind, long cacheBytes)
    {
        object?[] cache = [Block(), Block()];
        Watch("list", new[] { cache[0], null });
        Watch("current", cache[1]);
        Watch("cache", cache, kind);
        Assert.Equal([PairBytes, 0], Measure("list", "current"));

        cache[0] = null;
        Assert.Equal([PairBytes + BlockBytes, 0, cacheBytes], Measure("list", "current", "cache"));

        cache[1] = null;
        Assert.Equal([BlockBytes], Measure("current"));
    }

    [Theory]
    [InlineData(PayloadPolicy.Share)]
    [InlineData(PayloadPolicy.Own)]
    [InlineData(PayloadPolicy.Copy)]
    public void EntryCache_AndItsReportedCopies_AreNotChargedAgain(PayloadPolicy policy)
    {
        using var cache = new EntryCache(Root.Child("cache"), new() { PayloadPolicy = policy, MaxIdleBytes = 0 });
        cache.Append([new LogEntry(1, 1, 0, Block())]);
        cache.MarkPersisted(1);
        CachedEntries copy = cache.CopyRange(1, 2);
        Watch("payload", copy[0].DataBuffer);
        Assert.Equal([0], Measure("payload"));

        Watch("copy", copy);
        Root.Report(copy);
        cache.Evict(EvictionScope.All);
        Assert.Equal([0, 0], Measure("payload", "copy"));

        copy.Dispose();
        Assert.InRange(Measure("payload")[0], BlockBytes, BlockBytes + 24);
    }

    [Fact]
    public void Walk_StopsAtOtherFieldsAndTheirOwners()
    {
        object[] owner = [Block(), Block()];
        Watch("first", new[] { owner, owner[0] });
        Root.Child("second").Watch(owner, self => self[0]);
        Watch("again", owner[0]);
        Watch("null", null);

        Assert.Equal([PairBytes, BlockBytes, 0, 0], Measure("first", "second", "again", "null"));
        Assert.False(Root.Snapshot().IsIncomplete);
    }

    [Fact]
    public void Walk_StopsAtInfrastructure()
    {
        object[] stops =
        [
            Root,
            Thread.CurrentThread,
            new TaskCompletionSource(state: Block()).Task,
            new Func<object>(Block().Clone),
            new ServiceContainer(),
        ];
        Watch("a", stops);

        Assert.Equal([24 + 8 * stops.Length], Measure("a"));
    }

    [Fact]
    public async Task Walk_HasTheResultsOfFinishedTasks()
    {
        var source = new TaskCompletionSource<byte[]>();
        Task<byte[]> loaded = LoadAsync(source.Task);
        Watch("tasks", new[] { loaded, Task.FromResult(Block()) });
        Watch("task", Task.FromResult(Block()));
        Assert.Equal([1, 1], Measure("tasks", "task").Select(bytes => bytes / BlockBytes));

        source.SetResult(Block());
        await loaded;

        Assert.Equal([2, 1], Measure("tasks", "task").Select(bytes => bytes / BlockBytes));
        Assert.False(Root.Snapshot().IsIncomplete);

        static async Task<byte[]> LoadAsync(Task<byte[]> source) => [.. await source];
    }

    [Fact]
    public void FieldThatCannotBeRead_IsIncomplete_AndOthersAreNot()
    {
        Root.Child("a").Watch(this, _ => throw new InvalidOperationException());
        Watch("b", new TaskCompletionSource<byte[]>().Task);
        Watch("c", Block());

        Root.Measure();

        Assert.Equal([true, true, false], Root.Snapshot().Children.Select(child => child.IsIncomplete));
        Assert.Equal("The function has thrown InvalidOperationException.", Root.Child("a").FindIncompleteReason());
        Assert.EndsWith("which is a Task<Byte[]>.", Root.Child("b").FindIncompleteReason());
        Assert.Equal((null, null), (Root.Child("c").FindIncompleteReason(), Root.FindIncompleteReason()));
    }

    [Fact]
    public void Walk_FindsReferencesInStructs_AndRunsNoUserCode()
    {
        var pair = new InlineArray2<object>();
        (pair[0], pair[1]) = (Block(), new Untouchable());
        Watch("a", pair);

        Assert.Equal([32 + BlockBytes + 24], Measure("a"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void WatchedBytes_CountTowardLimits_UnlessThatIsTurnedOff(bool isLimitedFirst)
    {
        Assert.Equal((true, false), (Root.LimitsWatchedBytes, Root.Child("a").LimitsWatchedBytes));
        Root.LimitsWatchedBytes = false;
        Root.LimitBytes = isLimitedFirst ? 100 : null;
        Watch("a", Block());
        Root.Child("a").Gauge(this, _ => 5);
        Root.Measure();
        Assert.Equal(5, Root.LimitedBytes);
        Root.LimitBytes = 100;
        Assert.True(Root.TryAdd(5));

        Root.LimitsWatchedBytes = true;
        Assert.Equal((BlockBytes + 10, BlockBytes + 10), (Root.LimitedBytes, Root.TotalBytes));
        _ = Root.ReserveAsync(1, TestContext.Current.CancellationToken).AsTask();
        Assert.Single(Root.FindWaiters());

        Root.LimitsWatchedBytes = false;
        Assert.Equal((11, BlockBytes + 11), (Root.LimitedBytes, Root.TotalBytes));
    }

    private sealed class Untouchable
    {
        public override bool Equals(object? obj) => throw new NotSupportedException();

        public override int GetHashCode() => throw new NotSupportedException();
    }
}
