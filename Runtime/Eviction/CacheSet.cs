namespace MemTrace;

/// <summary>The registered caches of a node or of the process. It makes every forecast and every eviction. Thread-safe.</summary>
/// <remarks>
/// A request must not visit every cache. So the forecast of an entry cache is kept until that cache changes, and requests
/// share one eviction order until it is used up. Locks are taken in this order: this lock, a cache's gate, this gate.
/// </remarks>
/// <param name="node">Bytes are freed if they leave this node. With null, they must leave the heap.</param>
/// <param name="changed">Called inside a cache's gate when its forecast has expired.</param>
internal sealed class CacheSet(MemoryTrace? node, Action? changed = null)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<object, Member> _members = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<Member> _userCaches = [];

    // The entry caches whose forecast is not zero, and the sum of these forecasts.
    private readonly HashSet<Member> _evictable = [];
    private long _forecastBytes;

    // The entry caches that need a new forecast. Used inside the gate.
    private readonly LinkedList<Member> _expired = [];
    private Gate _gate;

    private Queue<Member>? _order;

    public void Add(RegisteredCache cache)
    {
        using (_lock.EnterUninterrupted())
        {
            if (!_members.TryGetValue(cache.Key, out Member? member))
                _members.Add(cache.Key, member = new Member(this));
            member.Registrations = [.. member.Registrations.Union([cache])];
            if (cache is RegisteredUserCache)
                _userCaches.Add(member);
            else
                SetExpired(member, true);
        }
    }

    public void Remove(RegisteredCache cache)
    {
        using (_lock.EnterUninterrupted())
        {
            if (!_members.TryGetValue(cache.Key, out Member? member))
                return;

            member.Registrations = Array.FindAll(member.Registrations, other => other != cache);
            if (member.Registrations.Length != 0)
                return;

            _members.Remove(cache.Key);
            _userCaches.Remove(member);
            SetForecast(member, 0);
            SetExpired(member, false);
        }
    }

    /// <summary>How many bytes an eviction of all caches would free. It may run user code.</summary>
    public long Forecast()
    {
        long bytes;
        using (_lock.EnterUninterrupted())
        {
            RenewForecasts();
            bytes = _forecastBytes;
        }

        return UserCaches().Aggregate(bytes, (sum, cache) => Saturating.Add(sum, cache.ReadOffer()));
    }

    /// <summary>Called when a check has found out anew which caches are idle.</summary>
    public void ForgetOrder() => _order = null;

    /// <summary>Evicts until nothing is missing, or nothing is left. It may run user code.</summary>
    /// <returns>The bytes that were freed.</returns>
    public long Evict(EvictionGoal goal)
    {
        long freed = 0;
        foreach ((RegisteredCache cache, EvictionScope scope) in Evictions())
        {
            freed = EvictOne(cache, scope, goal, freed);
            long missing = goal.MissingAfter(freed);
            if (missing <= 0 || (cache.HasFailed && Forecast() < missing - goal.OptionalBytes))
                break;
        }

        return freed;
    }

    // A user's cache may free less in one call than it could. As a last resort it is asked for as long as that helps.
    private static long EvictOne(RegisteredCache cache, EvictionScope scope, EvictionGoal goal, long freed)
    {
        long before = long.MaxValue;
        while (goal.MissingAfter(freed) is > 0 and long missing && missing < before)
        {
            freed = Saturating.Add(freed, cache.Evict(scope, missing, goal.Cause));
            if (scope != EvictionScope.All)
                break;
            before = missing;
        }

        return freed;
    }

    // The rest of the shared order, then a new order, and then all that is left.
    private IEnumerable<(RegisteredCache Cache, EvictionScope Scope)> Evictions()
    {
        Queue<Member>? order = _order;
        while (order is not null && TakeNext(order) is { } cache)
            yield return (cache, cache.FirstScope);

        List<RegisteredCache> caches = SortCaches();
        using (_lock.EnterUninterrupted())
            _order = order = new(caches.Select(cache => _members.GetValueOrDefault(cache.Key)).OfType<Member>());
        while (TakeNext(order) is { } cache)
            yield return (cache, cache.FirstScope);

        foreach (RegisteredCache cache in SortCaches())
            yield return (cache, EvictionScope.All);
    }

    private RegisteredCache? TakeNext(Queue<Member> order)
    {
        using (_lock.EnterUninterrupted())
        {
            while (order.TryDequeue(out Member? member))
            {
                if (_evictable.Contains(member) || _userCaches.Contains(member))
                    return member.Cache;
            }

            return null;
        }
    }

    // The longest idle first, and among equals the largest.
    private List<RegisteredCache> SortCaches()
    {
        List<(RegisteredCache Cache, long Bytes)> caches =
        [
            .. UserCaches().Select(cache => (cache, cache.ReadOffer())),
        ];
        using (_lock.EnterUninterrupted())
        {
            RenewForecasts();
            caches.AddRange(_evictable.Select(member => (member.Cache, member.ForecastBytes)));
        }

        return
        [
            .. caches
                .Where(one => one.Bytes > 0)
                .OrderByDescending(one => (one.Cache.IdleChecks, one.Bytes))
                .Select(one => one.Cache),
        ];
    }

    private RegisteredUserCache[] UserCaches()
    {
        using (_lock.EnterUninterrupted())
            return _userCaches.Count == 0 ? [] : [.. _userCaches.Select(member => (RegisteredUserCache)member.Cache)];
    }

    // Caches that change meanwhile join the end of the list, and wait for the next call.
    private void RenewForecasts()
    {
        _gate.Enter();
        int count = _expired.Count;
        _gate.Exit();
        for (; count > 0; count--)
        {
            Member member = _expired.First!.Value;
            SetExpired(member, false);
            try
            {
                SetForecast(member, ((CopyLedger)member.Cache.Key).Forecast(node, member.Expire).FreedBytes);
            }
            catch (OutOfMemoryException)
            {
                SetExpired(member, true);
                throw;
            }
        }
    }

    private void SetForecast(Member member, long bytes)
    {
        if (bytes > 0)
            _evictable.Add(member);
        else
            _evictable.Remove(member);
        _forecastBytes += bytes - member.ForecastBytes;
        member.ForecastBytes = bytes;
    }

    private void SetExpired(Member member, bool isExpired)
    {
        _gate.Enter();
        bool isListed = member.ExpiredPlace.List is not null;
        if (isListed && !isExpired)
            _expired.Remove(member.ExpiredPlace);
        else if (!isListed && isExpired && member.Registrations.Length != 0)
            _expired.AddLast(member.ExpiredPlace);
        _gate.Exit();
    }

    // A cache announces only its first change. So a blocked limit must ask it again, even after an eviction.
    private void NoteChange(Member member)
    {
        SetExpired(member, true);
        changed?.Invoke();
    }

    /// <summary>One cache. It counts once, however many <see cref="MemoryPressure"/> objects have registered it.</summary>
    internal sealed class Member
    {
        private readonly CacheSet _owner;

        public Member(CacheSet owner) => (_owner, ExpiredPlace) = (owner, new(this));

        /// <summary>Empty once the cache is unregistered, so that an old order does not keep it alive.</summary>
        public RegisteredCache[] Registrations { get; set; } = [];

        public RegisteredCache Cache => Registrations[0];

        public LinkedListNode<Member> ExpiredPlace { get; }

        public long ForecastBytes { get; set; }

        public void Expire() => _owner.NoteChange(this);
    }
}
