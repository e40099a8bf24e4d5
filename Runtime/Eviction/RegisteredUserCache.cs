namespace MemTrace;

/// <summary>Calls an <see cref="IEvictable"/>, and contains its faults.</summary>
internal sealed class RegisteredUserCache(IEvictable cache, MemoryTrace node, PressureEvents events)
    : RegisteredCache(cache, node, events)
{
    private volatile bool _hasThrown;

    // What the cache offered before an eviction that freed nothing. The same offer is ignored until the next check, or each
    // request would count on it and empty the other caches in vain.
    private long _brokenOffer;

    public override bool HasFailed => _hasThrown || Volatile.Read(ref _brokenOffer) != 0;

    public override long BeginCheck()
    {
        _hasThrown = false;
        Volatile.Write(ref _brokenOffer, 0);
        return EstimateEvictable();
    }

    public override long EstimateEvictable()
    {
        try
        {
            long offer = _hasThrown ? 0 : cache.EvictableBytes;
            return offer == Volatile.Read(ref _brokenOffer) ? 0 : Math.Max(0, offer);
        }
        catch (Exception exception)
        {
            NoteFailure(exception);
            return 0;
        }
    }

    public override long Evict(EvictionScope scope, long wantedBytes, EvictionCause cause)
    {
        long offer = EstimateEvictable();
        if (offer == 0)
            return 0;

        try
        {
            long freed = Math.Max(0, cache.Evict(Math.Min(wantedBytes, offer)));
            Volatile.Write(ref _brokenOffer, freed == 0 ? offer : 0);
            if (freed > 0)
                CountEviction(freed, cause);
            return freed;
        }
        catch (Exception exception)
        {
            NoteFailure(exception);
            return 0;
        }
    }

    private void NoteFailure(Exception exception)
    {
        _hasThrown = true;
        Events.NoteFailure(exception);
    }
}
