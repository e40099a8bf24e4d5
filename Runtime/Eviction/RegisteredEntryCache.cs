namespace MemTrace;

internal sealed class RegisteredEntryCache(EntryCache cache, PressureEvents events)
    : RegisteredCache(cache.Ledger, cache.Trace, events)
{
    // Only the running check writes these two.
    private int _usesAtLastCheck = cache.Uses;
    private long _idleChecks;

    public override long IdleChecks => cache.Uses == _usesAtLastCheck ? _idleChecks : 0;

    public override void BeginCheck()
    {
        int uses = cache.Uses;
        _idleChecks = uses == _usesAtLastCheck ? _idleChecks + 1 : 0;
        _usesAtLastCheck = uses;
    }

    public override long Evict(EvictionScope scope, long wantedBytes, EvictionCause cause)
    {
        long freed;
        try
        {
            freed = cache.Evict(scope);
        }
        catch (ObjectDisposedException)
        {
            // Its owner was faster.
            return 0;
        }

        if (freed <= 0)
            return 0;

        CountEviction(freed, cause);
        Events.RaiseEvicted(cache, freed);
        return freed;
    }
}
