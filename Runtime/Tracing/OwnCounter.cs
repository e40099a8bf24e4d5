namespace MemTrace;

/// <summary>
/// The bytes that are charged to one node as numbers and as reservations, and the quotas that count them. The properties
/// may be read at any time. Everything else needs <see cref="Gate"/>. A mutable struct: keep it in a field.
/// </summary>
/// <remarks>It has a gate of its own, because the node's gate is held while a whole subtree is summed.</remarks>
internal struct OwnCounter(Quota[] quotas)
{
    public Gate Gate;

    private long _added;
    private long _reserved;
    private volatile Quota[] _quotas = quotas;

    public long Added => Volatile.Read(ref _added);

    public long Reserved => Volatile.Read(ref _reserved);

    public long Bytes => Saturating.Add(Added, Reserved);

    /// <summary>The quotas of this node and of the nodes above, innermost first.</summary>
    public readonly Quota[] Quotas => _quotas;

    public void Change(long added, long reserved)
    {
        Volatile.Write(ref _added, _added + added);
        Volatile.Write(ref _reserved, _reserved + reserved);
        Quota.AddToAll(_quotas, added + reserved);
    }

    public void CountIn(Quota quota)
    {
        if (_quotas.Contains(quota))
            return;

        _quotas = [.. _quotas.Append(quota).OrderByDescending(one => one.Node.Depth)];
        quota.Add(_added);
        quota.Add(_reserved);
    }
}
