namespace MemTrace.Tests.Eviction;

/// <summary>A random tree of limits and caches. Its clock and its thread pool are fake, so a seed repeats a run.</summary>
internal sealed partial class WaitingSimulation
{
    private const long Unit = SimulatedLog.Unit;

    private readonly Random _random;
    private readonly MemoryTrace _root = new("root");
    private readonly MemoryPressure _pressure;
    private readonly List<MemoryTrace> _nodes;
    private readonly List<SimulatedLog> _logs = [];
    private readonly HashSet<SimulatedLog> _registered = [];
    private readonly List<UserCache> _userCaches = [];
    private readonly HashSet<UserCache> _failedSinceCheck = [];
    private readonly List<Waiter> _waiters = [];
    private readonly List<MemoryReservation> _held = [];
    private readonly Queue<IThreadPoolWorkItem> _threadPool = [];
    private long _now;
    private int _step;
    private bool _hasUserCodeThrown;

    public WaitingSimulation(int seed)
    {
        (_random, _nodes) = (new Random(seed), [_root]);
        _root.EnsureTree().Clock = () => _now;
        _root.EnsureTree().Reclaimer.Schedule = _threadPool.Enqueue;
        _pressure = new(new TraceMemoryUsage(_root, long.MaxValue), new() { Evicted = (_, _) => FailSometimes() });
        for (int count = _random.Next(1, 7); count > 0; count--)
            _nodes.Add(Pick(_nodes).Child($"{count}"));
        for (int count = _random.Next(1, 5); count > 0; count--)
            _logs.Add(new SimulatedLog(Pick(_nodes)));
        _logs.ForEach(ToggleRegistration);
        AddUserCache();
        AddUserCache();
        _nodes.ForEach(SetLimit);
    }

    public long Evictions => _pressure.Evictions;

    public void Step()
    {
        (_now, _step) = (_now + _random.Next(400), _step + 1);
        List<(MemoryTrace Node, long Size)> before = CacheSizes();
        (_served, _cachedUnder, _hasCacheFailed) = ([], [], false);

        ChooseAction(Pick(_nodes), Pick(_logs), _random.Next(1, 6) * Unit)();
        for (int items = 0; _threadPool.TryDequeue(out IThreadPoolWorkItem? work); items++)
        {
            Assert.True(items < 10, "The thread pool does not come to rest.");
            work.Execute();
        }

        CollectFinishedWaiters();
        AssertNoRequestWaitsForAnEviction();
        AssertNothingWasEvictedInVain(before);
        AssertStallsAreVisible();
    }

    private Action ChooseAction(MemoryTrace node, SimulatedLog log, long bytes) =>
        _random.Next(34) switch
        {
            < 4 => () => Reserve(node, bytes),
            < 6 => () => TryReserve(node, bytes),
            < 11 when _held.Count > 0 => () => Release(Pick(_held)),
            < 12 when _waiters.Count > 0 => () => Cancel(Pick(_waiters)),
            < 18 => log.Append,
            < 22 => () => log.Cache.MarkPersisted(log.Cache.LastIndex),
            < 24 => () => log.ReportOldestEntry(Pick(_nodes.FindAll(above => above.Contains(log.Cache.Trace)))),
            < 26 => log.ReleaseOldestCopy,
            < 29 => () => Pick(_userCaches).Add(bytes),
            29 => () => SetLimit(node),
            30 => () => ToggleRegistration(log),
            < 33 => () => TryCache(Pick(_userCaches), bytes),
            _ => Check,
        };

    private void Reserve(MemoryTrace node, long bytes)
    {
        var cancellation = new CancellationTokenSource();
        Task<MemoryReservation> task = node.ReserveAsync(bytes, cancellation.Token, lineNumber: _step).AsTask();
        _waiters.Add(new Waiter(node, bytes, _now, _step, task, cancellation));
    }

    private void TryReserve(MemoryTrace node, long bytes)
    {
        if (node.TryReserve(bytes, out MemoryReservation? room) || node.TryReserve(bytes, out room))
        {
            NoteGrant(node, room);
            return;
        }

        AssertNoEvictionCouldServe(node, bytes);
        foreach (MemoryTrace limit in LimitsOf(node).Where(limit => LacksRoom(limit, bytes)))
            NoteFailure(limit, _now, bytes);
    }

    private void TryCache(UserCache cache, long bytes)
    {
        if (cache.TryAdd(bytes))
            NoteCacheWrite(cache.Trace, bytes);
        else
            AssertNoEvictionCouldServe(cache.Trace, bytes);
    }

    private void Release(MemoryReservation reservation)
    {
        _held.Remove(reservation);
        reservation.Dispose();
    }

    private void Cancel(Waiter waiter)
    {
        NoteFailure(LimitThatHoldsUp(waiter), waiter.StartedAt, waiter.Bytes);
        _canceled.Add((LimitThatHoldsUp(waiter), waiter.Bytes));
        waiter.Cancellation.Cancel();
        Assert.True(waiter.Task.IsCanceled);
    }

    private void SetLimit(MemoryTrace node) =>
        node.LimitBytes =
            _random.Next(4) == 0 ? null : _random.Next(5, Math.Max(8, 18 - 4 * node.Depth)) * Unit + Unit / 2;

    private void ToggleRegistration(SimulatedLog log)
    {
        if (_registered.Remove(log))
        {
            _pressure.Unregister(log.Cache);
            return;
        }

        _registered.Add(log);
        _pressure.Register(log.Cache);
        Check();
    }

    private void Check()
    {
        _failedSinceCheck.Clear();
        Exception? failure = Record.Exception(() => _pressure.Check());
        Assert.Equal(_hasUserCodeThrown ? typeof(IOException) : null, failure?.GetBaseException().GetType());
        _hasUserCodeThrown = false;
    }

    private void AddUserCache()
    {
        var cache = new UserCache(Pick(_nodes), 0);
        cache.OnEvict = bytes =>
        {
            FailSometimes(cache);
            return (bytes + Unit - 1) / Unit * Unit;
        };
        _userCaches.Add(cache);
        _pressure.Register(cache);
    }

    private void FailSometimes(UserCache? cache = null)
    {
        if (_random.Next(8) != 0)
            return;

        _hasUserCodeThrown = true;
        _hasCacheFailed |= cache is not null && _failedSinceCheck.Add(cache);
        throw new IOException();
    }

    private void CollectFinishedWaiters()
    {
        foreach (Waiter waiter in _waiters.Where(waiter => waiter.Task is { IsCompleted: true, IsCanceled: false }))
            NoteGrant(waiter.Node, waiter.Task.Result);
        _waiters.RemoveAll(waiter => waiter.Task.IsCompleted);
    }

    private T Pick<T>(List<T> items) => items[_random.Next(items.Count)];

    private sealed record Waiter(
        MemoryTrace Node,
        long Bytes,
        long StartedAt,
        int Step,
        Task<MemoryReservation> Task,
        CancellationTokenSource Cancellation
    );
}
