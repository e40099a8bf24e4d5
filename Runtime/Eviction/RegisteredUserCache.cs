namespace MemTrace;

/// <summary>Calls an <see cref="IEvictable"/>, and contains its faults.</summary>
internal sealed class RegisteredUserCache(IEvictable cache, MemoryTrace node, PressureEvents events)
    : RegisteredCache(cache, node, events)
{
    private volatile bool _isFaulty;

    // What the cache offered before an eviction that freed nothing. The same offer is ignored until the next check, or each
    // request would count on it and empty the other caches in vain.
    private long _brokenOffer;

    public override bool HasFailed => _isFaulty || Volatile.Read(ref _brokenOffer) != 0;

    public override void BeginCheck()
    {
        _isFaulty = false;
        Volatile.Write(ref _brokenOffer, 0);

        // A cache that fails is reported before anything depends on it.
        ReadOffer();
    }

    /// <summary>How many bytes the cache says it can free, unless it has failed to. It runs user code.</summary>
    public long ReadOffer()
    {
        try
        {
            long offer = _isFaulty ? 0 : cache.EvictableBytes;
            return offer == Volatile.Read(ref _brokenOffer) ? 0 : Math.Max(0, offer);
        }
        catch (Exception exception)
        {
            NoteFailure($"threw in EvictableBytes: {exception.Message}", exception);
            return 0;
        }
    }

    public override long Evict(EvictionScope scope, long wantedBytes, EvictionCause cause)
    {
        long offer = ReadOffer();
        if (offer == 0)
            return 0;

        // Other threads can refill a node at once, so its total cannot show that nothing was released. But a node that has
        // only bytes from Add can lose them only through Subtract.
        (long added, int subtractions) = Node.Own.ReadUnderGate();
        bool mustSubtract = added > 0 && added == Node.TotalBytes;
        long freed;
        try
        {
            freed = Math.Max(0, cache.Evict(Math.Min(wantedBytes, offer)));
        }
        catch (Exception exception)
        {
            NoteFailure($"threw in Evict: {exception.Message}", exception);
            return 0;
        }

        if (freed > 0 && mustSubtract && Node.Own.ReadUnderGate().Subtractions == subtractions)
        {
            NoteFailure(
                $"returned {freed} from Evict, but released nothing. Call Subtract on its Trace before Evict returns."
            );
            return 0;
        }

        Volatile.Write(ref _brokenOffer, freed == 0 ? offer : 0);
        if (freed > 0)
            CountEviction(freed, cause);
        return freed;
    }

    // A stack names only the type, and a program can have many caches of one type.
    private void NoteFailure(string problem, Exception? cause = null)
    {
        _isFaulty = true;
        Events.NoteFailure(
            new InvalidOperationException($"The {cache.GetType().Name} at '{Node.Path}' {problem}", cause)
        );
    }
}
