namespace MemTrace;

/// <summary>What all nodes of one tree share. Thread-safe.</summary>
internal sealed class TreeState
{
    // These caches charge nothing and may belong to a removed node, so no node leads to them.
    private readonly HashSet<CopyLedger> _disposedCaches = [];

    public ReservationQueue Reservations { get; } = new();

    /// <summary>Held while a node's counts move to its parent. It is taken before any gate.</summary>
    public Lock Removal { get; } = new();

    /// <summary>The disposed caches that still have outstanding copies.</summary>
    public CopyLedger[] DisposedCaches()
    {
        lock (_disposedCaches)
            return [.. _disposedCaches];
    }

    public void AddDisposedCache(CopyLedger ledger)
    {
        lock (_disposedCaches)
            _disposedCaches.Add(ledger);
    }

    public void RemoveDisposedCache(CopyLedger ledger)
    {
        lock (_disposedCaches)
            _disposedCaches.Remove(ledger);
    }
}
