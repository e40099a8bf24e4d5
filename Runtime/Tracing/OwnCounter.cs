namespace MemTrace;

/// <summary>
/// The bytes that are charged to one node as numbers and as holdings, and the quotas that count them. The properties may be
/// read at any time. Everything else needs <see cref="Gate"/>. A mutable struct: keep it in a field.
/// </summary>
/// <remarks>It has a gate of its own, because the node's gate is held while a whole subtree is summed.</remarks>
internal struct OwnCounter(Quota[] quotas)
{
    public Gate Gate;

    /// <summary>Null until the node has its first reservation, pool, gauge or watched field.</summary>
    /// <remarks><c>memtrace measure</c> reads it by this name, in programs with any version of this package.</remarks>
    public NodeHoldings? Claims;

    private long _added;
    private int _subtractions;
    private volatile Quota[] _quotas = quotas;

    public long Added => Volatile.Read(ref _added);

    public long Bytes => Claims is { } holdings ? Saturating.Add(Added, holdings.Bytes) : Added;

    /// <summary>The quotas of this node and of the nodes above, innermost first.</summary>
    public readonly Quota[] Quotas => _quotas;

    public void Add(long bytes)
    {
        Volatile.Write(ref _added, _added + bytes);
        Quota.AddToAll(_quotas, bytes);
    }

    public void Subtract(long bytes)
    {
        _subtractions++;
        Add(-bytes);
    }

    /// <summary>The added bytes, and a number that changes with each subtraction. It takes the gate itself.</summary>
    public (long Added, int Subtractions) ReadUnderGate()
    {
        Gate.Enter();
        (long, int) reading = (_added, _subtractions);
        Gate.Exit();
        return reading;
    }

    /// <summary>The bytes that count toward limits. It takes the gate itself.</summary>
    public long ReadLimitedBytes()
    {
        Gate.Enter();
        long bytes = Bytes - (Claims?.ExemptBytes ?? 0) - (Claims?.Measured?.ExemptBytes ?? 0);
        Gate.Exit();
        return bytes;
    }

    /// <summary>Adds bytes that the quotas already count.</summary>
    public void AddGranted(long bytes) => Volatile.Write(ref _added, _added + bytes);

    /// <param name="quota">A new quota.</param>
    /// <param name="quotas">The present quotas with the new one.</param>
    public void CountIn(Quota quota, Quota[] quotas)
    {
        _quotas = quotas;
        quota.Counter.Add(_added);
        quota.Counter.Add(Claims?.ReservedBytes ?? 0);
        quota.Counter.Add(Claims is null ? 0 : Claims.RentedBytes - Claims.ExemptBytes);
        quota.AddExempt(Claims?.ExemptBytes ?? 0);
        if (Claims?.Measured is { } measured)
        {
            quota.Counter.Add(measured.Bytes - measured.ExemptBytes);
            quota.AddExempt(measured.ExemptBytes);
        }
    }
}
