using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Eviction;

/// <summary>Caches, callbacks and continuations of the user's.</summary>
public sealed class UserCodeTests
{
    private static readonly TimeSpan s_deadline = TimeSpan.FromMinutes(1);

    private readonly MemoryTrace _root = new("store") { LimitBytes = 100_000 };
    private readonly MemoryPressure _pressure;
    private Action? _callback;

    public UserCodeTests() =>
        _pressure = new MemoryPressure(
            new TraceMemoryUsage(_root),
            new() { Evicted = (_, _) => _callback?.Invoke(), LevelChanged = (_, _) => _callback?.Invoke() }
        );

    [Fact]
    public void Check_EvictsAUsersCacheToTheLowMark_UntilItIsUnregistered()
    {
        UserCache cache = Registered(95_000);
        _pressure.Check();
        Assert.Equal((70_000, 25_000), (cache.EvictableBytes, _pressure.EvictedBytes));

        _pressure.Unregister(cache);
        cache.Add(25_000);

        Assert.Equal((MemoryPressureLevel.High, false), (_pressure.Check(), _root.TryAdd(10_000)));
    }

    [Fact]
    public void CacheThatFreesLittleInEachCall_IsAskedUntilTheRequestFits()
    {
        Registered(100_000).OnEvict = _ => 100;

        Assert.True(_root.TryAdd(50_000));
    }

    [Fact]
    public void CacheThatFreesNothing_IsAskedOnce_AndTheOthersAreKept()
    {
        int calls = 0;
        Registered(60_000).OnEvict = _ =>
        {
            calls++;
            return 0;
        };
        UserCache other = Registered(20_000);

        Assert.Equal((false, false), (_root.TryAdd(50_000), _root.TryAdd(50_000)));
        Assert.Equal((1, 20_000), (calls, other.EvictableBytes));
    }

    [Fact]
    public void CacheThatThrows_FailsTheNextCheck_AndNoRequest()
    {
        var broken = new UnreadableCache(_root);
        _pressure.Register(broken);
        Registered(80_000);

        Assert.True(_root.TryAdd(50_000));

        _pressure.Unregister(broken);
        Exception failure = Assert.Throws<InvalidOperationException>(() => _pressure.Check());
        Assert.StartsWith("The UnreadableCache at 'store' threw in EvictableBytes: ", failure.Message);
        Assert.IsType<IOException>(failure.InnerException);
        Assert.Equal(MemoryPressureLevel.Normal, _pressure.Check());
    }

    [Fact]
    public void CacheThatThrowsInEvict_IsNamedByItsNode()
    {
        var cause = new IOException("The disk is full.");
        _pressure.Register(new UserCache(_root.Child("images"), 95_000) { OnEvict = _ => throw cause });

        Exception failure = Assert.Throws<InvalidOperationException>(() => _pressure.Check());

        Assert.Equal("The UserCache at 'store/images' threw in Evict: The disk is full.", failure.Message);
        Assert.Same(cause, failure.InnerException);
    }

    [Fact]
    public void CacheThatForgetsToSubtract_IsAskedOnce_AndReported()
    {
        ForgetfulCache cache = Forgetful(60_000);
        UserCache other = Registered(20_000);

        Assert.Equal((false, false), (_root.TryAdd(50_000), _root.TryAdd(50_000)));

        Assert.Equal((1, 20_000, 0), (cache.Evictions, other.EvictableBytes, _pressure.EvictedBytes));
        Assert.StartsWith(
            "The ForgetfulCache at 'store/images' returned 30000 from Evict, but released nothing.",
            Assert.Throws<InvalidOperationException>(() => _pressure.Check()).Message
        );
    }

    [Fact]
    public void CacheThatForgetsToSubtract_DoesNotKeepACheckFromEvictingTheOthers()
    {
        Forgetful(60_000);
        Registered(35_000);

        Assert.Throws<InvalidOperationException>(() => _pressure.Check());

        Assert.Equal(70_000, _root.TotalBytes);
    }

    [Fact]
    public void CacheThatIsRefilledDuringItsEviction_IsNotReported()
    {
        UserCache cache = Registered(95_000);
        cache.OnEvict = bytes =>
        {
            cache.Add(bytes);
            return bytes;
        };

        Assert.Equal((MemoryPressureLevel.High, 25_000), (_pressure.Check(), _pressure.EvictedBytes));
    }

    [Fact]
    public void CacheThatReleasesBelowItsNode_IsNotReported()
    {
        _root.Add(1_000);
        _pressure.Register(new CacheWithShard(_root, new UserCache(_root.Child("shard"), 94_000)));

        Assert.Equal((MemoryPressureLevel.Normal, 25_000), (_pressure.Check(), _pressure.EvictedBytes));
    }

    [Fact]
    public void CacheWithoutATrace_IsNamed() =>
        Assert.Contains(
            nameof(UnreadableCache),
            Assert.Throws<ArgumentException>(() => _pressure.Register(new UnreadableCache(null!))).Message
        );

    [Fact]
    public void RequestFromInsideAnEviction_StartsNoOther()
    {
        List<bool> nested = [];
        Registered(100_000).OnEvict = bytes =>
        {
            nested.Add(_root.TryAdd(10));
            return bytes;
        };

        Assert.True(_root.TryAdd(50_000));
        Assert.Equal([false], nested);
    }

    [Fact]
    public void CallbacksAndEvict_RunUnderNoLock()
    {
        using EntryCache cache = Filled();
        _pressure.Register(cache);
        List<bool> wasFree = [];
        _callback = () => wasFree.Add(AnotherThreadCanUse(cache));
        Registered(10).OnEvict = bytes =>
        {
            _callback();
            return bytes;
        };
        _root.Add(95_000);

        _pressure.Check();

        Assert.Equal([true, true, true], wasFree);
    }

    [Theory]
    [InlineData("compact")]
    [InlineData("return")]
    [InlineData("raise")]
    [InlineData("lower")]
    [InlineData("cancel")]
    public async Task Continuation_RunsUnderNoLock(string cause)
    {
        using EntryCache cache = Filled();
        using var cancel = new CancellationTokenSource();
        var pool = new TracedArrayPool<byte>(_root);
        byte[] array = pool.Rent(30_000);
        Task<bool> wasFree = _root
            .ReserveAsync(50_000, cancel.Token)
            .AsTask()
            .ContinueWith(
                _ => AnotherThreadCanUse(cache, pool),
                CancellationToken.None,
                default,
                new InlineScheduler()
            );
        Action endWait = cause switch
        {
            "compact" => () => cache.CompactTo(41),
            "return" => () => pool.Return(array),
            "raise" => () => _root.LimitBytes = 200_000,
            "lower" => () => _root.LimitBytes = 10,
            _ => cancel.Cancel,
        };
        Assert.False(wasFree.IsCompleted);

        endWait();

        Assert.True(wasFree.IsCompleted && await wasFree);
    }

    private bool AnotherThreadCanUse(EntryCache cache, TracedArrayPool<byte>? pool = null)
    {
        var thread = new Thread(() =>
        {
            cache.TryGetTerm(1, out _);
            pool?.Return(pool.Rent(1));
            _root.LimitBytes = _root.LimitBytes;
            _pressure.MustReject(0);
            _pressure.Check();
            _pressure.Unregister(Registered(0));
        });
        thread.IsBackground = true;
        thread.Start();
        return thread.Join(s_deadline);
    }

    private EntryCache Filled()
    {
        var cache = new EntryCache(_root);
        cache.Append(Entries(1, 40));
        cache.MarkPersisted(40);
        return cache;
    }

    private UserCache Registered(long bytes)
    {
        var cache = new UserCache(_root, bytes);
        _pressure.Register(cache);
        return cache;
    }

    private ForgetfulCache Forgetful(long bytes)
    {
        var cache = new ForgetfulCache(_root.Child("images"));
        cache.Trace.Add(bytes);
        _pressure.Register(cache);
        return cache;
    }

    private sealed class ForgetfulCache(MemoryTrace trace) : IEvictable
    {
        public int Evictions { get; private set; }

        public MemoryTrace Trace => trace;

        public long EvictableBytes => trace.OwnBytes;

        public long Evict(long bytes)
        {
            Evictions++;
            return bytes;
        }
    }

    private sealed class CacheWithShard(MemoryTrace trace, UserCache shard) : IEvictable
    {
        public MemoryTrace Trace => trace;

        public long EvictableBytes => shard.EvictableBytes;

        public long Evict(long bytes) => shard.Evict(bytes);
    }

    private sealed class UnreadableCache(MemoryTrace trace) : IEvictable
    {
        public MemoryTrace Trace => trace;

        public long EvictableBytes => throw new IOException();

        public long Evict(long bytes) => throw new IOException();
    }

    private sealed class InlineScheduler : TaskScheduler
    {
        protected override void QueueTask(Task task) => TryExecuteTask(task);

        protected override bool TryExecuteTaskInline(Task task, bool wasQueued) => TryExecuteTask(task);

        protected override IEnumerable<Task> GetScheduledTasks() => [];
    }
}
