namespace MemTrace.Tests.Eviction;

/// <content>The three promises about waiting, judged by the simulation's own counts.</content>
internal sealed partial class WaitingSimulation
{
    // For each limit: the requests that have failed there since its last grant.
    private readonly Dictionary<MemoryTrace, (long Since, long LastAt, long LargestBytes)> _failures = [];

    // The canceled requests since their limit last granted one as large as all of them.
    private readonly List<(MemoryTrace Limit, long Bytes)> _canceled = [];

    // These three are about the present step.
    private HashSet<MemoryTrace> _cachedUnder = [];
    private HashSet<MemoryTrace> _served = [];
    private bool _hasCacheFailed;

    private static bool LacksRoom(MemoryTrace limit, long bytes) => limit.TotalBytes + bytes > limit.LimitBytes;

    private void AssertNoRequestWaitsForAnEviction()
    {
        foreach (Waiter waiter in _waiters)
            AssertNoEvictionCouldServe(waiter.Node, waiter.Bytes);
    }

    // Requests are served in order, so another request that cannot fit under a common limit is a reason too.
    private void AssertNoEvictionCouldServe(MemoryTrace node, long bytes) =>
        Assert.Contains(LimitsOf(node), limit =>
            CannotFit(limit, bytes)
            || _waiters.Any(other => limit.Contains(other.Node) && CannotFit(limit, other.Bytes))
        );

    // Nobody can know beforehand that a cache will throw.
    private void AssertNothingWasEvictedInVain(List<(MemoryTrace Node, long Size)> before)
    {
        HashSet<MemoryTrace> helped = [.. _served, .. _cachedUnder];
        foreach (var (was, now) in before.Zip(CacheSizes()))
        {
            if (now.Size < was.Size && !_hasCacheFailed)
                Assert.True(helped.Overlaps(LimitsOf(now.Node)), $"'{now.Node.Path}' was evicted for nobody.");
        }
    }

    private void AssertStallsAreVisible()
    {
        var ages = _root.FindStalls().ToDictionary(stall => stall.Node, stall => (long)stall.Age.TotalMilliseconds);
        foreach (IGrouping<MemoryTrace, Waiter> line in _waiters.GroupBy(LimitThatHoldsUp))
            Assert.InRange(ages[line.Key], _now - line.Max(waiter => waiter.StartedAt), _now);
        foreach (var (limit, failures) in _failures.Where(pair => LacksRoom(pair.Key, pair.Value.LargestBytes)))
            Assert.InRange(ages[limit], failures.LastAt - failures.Since, _now);
        foreach (MemoryTrace limit in _served.Except(_waiters.Select(LimitThatHoldsUp)))
        {
            bool keepsTimingOut = _canceled.Count(request => request.Limit == limit) > 1;
            if (!keepsTimingOut)
                Assert.DoesNotContain(limit, ages.Keys);
        }
    }

    // A cache write ends a stall only if the failed requests would have fit in its place.
    private void NoteCacheWrite(MemoryTrace node, long bytes)
    {
        _cachedUnder.UnionWith(LimitsOf(node));
        foreach (MemoryTrace above in _failures.Keys.Where(above => above.Contains(node)).ToList())
        {
            if (!LacksRoom(above, _failures[above].LargestBytes - bytes))
                _failures.Remove(above);
        }
    }

    private void NoteGrant(MemoryTrace node, MemoryReservation reservation)
    {
        _held.Add(reservation);
        _served.UnionWith(LimitsOf(node));
        Assert.DoesNotContain(LimitsOf(node), limit => LacksRoom(limit, 0));
        foreach (MemoryTrace above in _nodes.Where(above => above.Contains(node)))
        {
            _failures.Remove(above);
            if (!_canceled.Exists(request => request.Limit == above && request.Bytes > reservation.Bytes))
                _canceled.RemoveAll(request => request.Limit == above);
        }
    }

    private void NoteFailure(MemoryTrace limit, long startedAt, long bytes)
    {
        (long since, _, long largest) = _failures.GetValueOrDefault(limit, (startedAt, _now, bytes));
        _failures[limit] = (Math.Min(since, startedAt), _now, Math.Max(largest, bytes));
    }

    private bool CannotFit(MemoryTrace limit, long bytes)
    {
        long inLogs = _registered.Sum(log => log.EvictableUnder(limit));
        long inUserCaches = _userCaches
            .Except(_failedSinceCheck)
            .Where(cache => limit.Contains(cache.Trace))
            .Sum(cache => cache.EvictableBytes);
        return LacksRoom(limit, bytes - inLogs - inUserCaches);
    }

    private IEnumerable<MemoryTrace> LimitsOf(MemoryTrace node) =>
        _nodes.Where(above => above.LimitBytes is not null && above.Contains(node));

    private MemoryTrace LimitThatHoldsUp(Waiter waiter) =>
        waiter.Node.FindWaiters().Single(one => one.LineNumber == waiter.Step).LimitedBy!;

    private List<(MemoryTrace Node, long Size)> CacheSizes() =>
        [
            .. _logs.Select(log => (log.Cache.Trace, (long)log.Cache.Count)),
            .. _userCaches.Select(cache => (cache.Trace, cache.EvictableBytes)),
        ];
}
