namespace MemTrace;

/// <summary>Evicts for one request, and only if it then fits under all of its limits. Called outside of all locks.</summary>
internal static class RequestEviction
{
    // A cache can fail, and other threads can refill the room. The next change or check tries again after that.
    private const int MaxAttempts = 4;

    /// <summary>Evicts for the request that holds up the others at a limit.</summary>
    public static void ForOldestWaiter(Quota quota)
    {
        if (quota.OldestRequest is not { } request)
            return;

        Quota[] route = request.Reservation.Claims.Node.Own.Quotas;
        int reached = Array.IndexOf(route, quota) + 1;
        if (!HasWaiters(route.AsSpan(reached)))
            TryMakeRoom(route, new Demand(request.Bytes, request));

        // If an outer limit is the obstacle, the request must wait in that line, or later requests could starve it.
        foreach (Quota inner in route.AsSpan(0, Math.Min(reached, route.Length - 1)))
        {
            if (request.IsWaiting && inner is { Caches: { } caches, Line: { } line })
                inner.Queue.SetAdvance(line, caches.MeasureEvictable());
        }

        Quota.WakeAll(quota);
    }

    /// <summary>Evicts for a request that does not wait. It cannot overtake one that does.</summary>
    /// <returns>Whether it fits now.</returns>
    public static bool ForRetry(Quota[] route, long bytes) =>
        !HasWaiters(route) && TryMakeRoom(route, new Demand(bytes, Waiter: null));

    private static bool HasWaiters(ReadOnlySpan<Quota> quotas)
    {
        foreach (Quota quota in quotas)
        {
            if (quota.Counter.HasWaiters)
                return true;
        }

        return false;
    }

    // The innermost limit comes first, because what it frees also helps the others.
    private static bool TryMakeRoom(Quota[] route, Demand demand)
    {
        for (int attempt = 0; attempt < MaxAttempts && route.All(quota => CouldFit(quota, demand)); attempt++)
        {
            if (route.All(quota => EvictUntilItFits(quota, demand)) && route.All(demand.FitsUnder))
                return true;
        }

        return false;
    }

    private static bool CouldFit(Quota quota, Demand demand)
    {
        long missing = demand.MissingUnder(quota);
        if (missing <= 0)
            return true;
        if (quota.Caches is not { } caches || demand.Bytes > quota.LimitBytes)
            return false;

        // Another thread may evict or refill meanwhile, which changes both figures alike.
        return caches.MeasureEvictable() >= Math.Min(missing, demand.MissingUnder(quota));
    }

    private static bool EvictUntilItFits(Quota quota, Demand demand)
    {
        if (demand.FitsUnder(quota))
            return true;

        foreach ((RegisteredCache cache, EvictionScope scope) in quota.Caches?.Evictions() ?? [])
        {
            Evict(cache, scope, quota, demand);
            if (demand.FitsUnder(quota))
                return true;
            if (cache.HasFailed && !CouldFit(quota, demand))
                return false;
        }

        return demand.FitsUnder(quota);
    }

    // A user's cache may free less in one call than it could. As a last resort it is asked for as long as that helps.
    private static void Evict(RegisteredCache cache, EvictionScope scope, Quota quota, Demand demand)
    {
        long before = long.MaxValue;
        while (demand.MissingUnder(quota) is > 0 and long missing && missing < before)
        {
            cache.Evict(scope, missing, EvictionCause.Request);
            if (scope != EvictionScope.All)
                return;
            before = missing;
        }
    }

    private sealed record Demand(long Bytes, ReservationRequest? Waiter)
    {
        // A waiter stops waiting before its bytes count, so with this order they are never taken for an obstacle.
        public long MissingUnder(Quota quota)
        {
            long missing = quota.MissingBytes(Bytes);
            return Waiter is { IsWaiting: false } ? 0 : missing;
        }

        public bool FitsUnder(Quota quota) => MissingUnder(quota) <= 0;
    }
}
