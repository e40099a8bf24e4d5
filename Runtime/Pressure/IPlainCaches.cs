namespace MemTrace;

/// <summary>The caches of a host whose bytes nothing counts. One thread at a time calls it.</summary>
internal interface IPlainCaches
{
    /// <returns>Whether an entry has left.</returns>
    bool DropExpired();

    /// <summary>Drops a share of the entries that the program can make again.</summary>
    /// <returns>Whether an entry has left.</returns>
    bool Compact(double share);
}
