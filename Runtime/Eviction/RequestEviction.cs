namespace MemTrace;

/// <summary>Evicts for one request, and only if it then fits under all of its limits. Used outside of all locks.</summary>
/// <param name="route">Those limits, the innermost first.</param>
/// <param name="bytes">The size of the request.</param>
/// <param name="waiter">The request, if it waits.</param>
internal sealed class RequestEviction(Quota[] route, long bytes, ReservationRequest? waiter)
{
    // A cache can fail, and other threads can refill the room. The next change or check tries again after that.
    private const int MaxAttempts = 4;

    /// <summary>Evicts for the request that holds up the others at a limit.</summary>
    public static void ForOldestWaiter(Quota quota)
    {
        if (quota.OldestRequest is not { } request)
            return;

        Quota[] route = request.Reservation.Holdings.Node.Own.Quotas;
        int reached = Array.IndexOf(route, quota) + 1;
        if (!HasWaiters(route.AsSpan(reached)))
            new RequestEviction(route, request.Bytes, request).TryMakeRoom();

        // If an outer limit is the obstacle, the request must wait in that line, or later requests could starve it.
        foreach (Quota inner in route.AsSpan(0, Math.Min(reached, route.Length - 1)))
        {
            if (request.IsWaiting && inner is { Caches: { } caches, Line: { } line })
                inner.Queue.SetAdvance(line, caches.Forecast());
        }

        Quota.WakeAll(quota);
    }

    /// <summary>Evicts for a request that does not wait. It cannot overtake one that does.</summary>
    /// <returns>Whether it fits now.</returns>
    public static bool ForRetry(Quota[] route, long bytes) =>
        !HasWaiters(route) && new RequestEviction(route, bytes, waiter: null).TryMakeRoom();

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
    private bool TryMakeRoom()
    {
        for (int attempt = 0; attempt < MaxAttempts && route.All(CouldFit); attempt++)
        {
            if (route.All(EvictUntilItFits) && route.All(FitsUnder))
                return true;
        }

        return false;
    }

    private bool CouldFit(Quota quota)
    {
        long missing = MissingUnder(quota);
        if (missing <= 0)
            return true;
        if (quota.Caches is not { } caches || bytes > quota.LimitBytes)
            return false;

        // Another thread may evict or refill meanwhile, which changes both figures alike.
        return caches.Forecast() >= Math.Min(missing, MissingUnder(quota));
    }

    private bool EvictUntilItFits(Quota quota)
    {
        if (FitsUnder(quota))
            return true;

        quota.Caches?.Evict(new EvictionGoal(_ => MissingUnder(quota), OptionalBytes: 0, EvictionCause.Request));
        return FitsUnder(quota);
    }

    // A waiter stops waiting before its bytes count, so with this order they are never taken for an obstacle.
    private long MissingUnder(Quota quota)
    {
        long missing = quota.MissingBytes(bytes);
        return waiter is { IsWaiting: false } ? 0 : missing;
    }

    private bool FitsUnder(Quota quota) => MissingUnder(quota) <= 0;
}
