namespace MemTrace;

/// <summary>What all nodes of one tree share. Thread-safe.</summary>
internal sealed class TreeState
{
    // These caches charge nothing and may belong to a removed node, so no node leads to them.
    private readonly HashSet<CopyLedger> _disposedCaches = [];
    private readonly Lock _lock = new();

    public ReservationQueue Reservations { get; } = new();

    public TreeCaches Caches { get; } = new();

    public Reclaimer Reclaimer { get; } = new();

    public CollectedBuffers CollectedBuffers { get; } = new();

    /// <summary>The time for stalls, in milliseconds.</summary>
    public Func<long> Clock { get; set; } = static () => Environment.TickCount64;

    /// <summary>After this time, no limit remembers a refused or canceled request.</summary>
    public long FailuresExpireAt { get; set; } = long.MinValue;

    /// <summary>Whether the tree has had a pool whose bytes do not count toward limits.</summary>
    public bool HasExemptPool { get; set; }

    /// <summary>Held while a node's counts move to its parent. It is taken before any gate.</summary>
    public Lock Removal { get; } = new();

    /// <summary>The disposed caches that still have outstanding copies.</summary>
    public CopyLedger[] DisposedCaches()
    {
        using (_lock.EnterUninterrupted())
            return [.. _disposedCaches];
    }

    public void AddDisposedCache(CopyLedger ledger)
    {
        using (_lock.EnterUninterrupted())
            _disposedCaches.Add(ledger);
    }

    public void RemoveDisposedCache(CopyLedger ledger)
    {
        using (_lock.EnterUninterrupted())
            _disposedCaches.Remove(ledger);
    }
}
