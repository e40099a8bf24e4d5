using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>
/// What one cache charges to one trace node. Only the cache writes it, inside its gate; readers sum the charges of a node. So no two
/// caches ever write the same counter, even under one node.
/// </summary>
internal sealed class PartCharges(MemoryTrace node, CopyLedger ledger)
{
    private Values _values;

    // Invariant: the sum of the parts, used by the cache only; the other two follow it as the cache's calls end.
    private long _sum;
    private long _totalBytes;
    private long _peakBytes;

    // The quotas that count the total. Used inside the cache's gate only.
    private Quota[] _quotas = [];

    public MemoryTrace Node { get; } = node;

    public CopyLedger Ledger { get; } = ledger;

    // Invariant: these two link the charges that one cache has at nodes other than its own.
    public PartCharges? PreviousOfLedger { get; set; }

    public PartCharges? NextOfLedger { get; set; }

    /// <summary>Whether it is in the cache's list of charges to settle, which <see cref="NextChanged"/> links.</summary>
    public bool IsChanged { get; set; }

    public PartCharges? NextChanged { get; set; }

    /// <summary>The caller of <see cref="Settle"/> adds the change to these.</summary>
    public Quota[] Quotas => _quotas;

    // Invariant: these two link the charges of one node, and are only used inside that node's gate.
    public PartCharges? PreviousAtNode { get; set; }

    public PartCharges? NextAtNode { get; set; }

    public long this[MemoryPart part] => Volatile.Read(ref _values[(int)part]);

    public void Add(MemoryPart part, long bytes)
    {
        ref var value = ref _values[(int)part];
        Volatile.Write(ref value, value + bytes);
        _sum += bytes;
    }

    public void Set(MemoryPart part, long bytes) => Add(part, bytes - _values[(int)part]);

    public void Move(MemoryPart from, MemoryPart to, long bytes)
    {
        ref var source = ref _values[(int)from];
        Volatile.Write(ref source, source - bytes);
        ref var destination = ref _values[(int)to];
        Volatile.Write(ref destination, destination + bytes);
    }

    /// <summary>The sum of the parts after the cache's last call that is over: while one goes on, bytes may be counted twice or not at all.</summary>
    public long TotalBytes => Volatile.Read(ref _totalBytes);

    /// <summary>The highest that <see cref="TotalBytes"/> was.</summary>
    public long PeakBytes => Volatile.Read(ref _peakBytes);

    /// <summary>Makes the sum of the parts the total, and returns the change. Called inside the cache's gate, when the parts are in order.</summary>
    public long Settle()
    {
        var change = _sum - _totalBytes;
        if (change == 0) return 0;
        Volatile.Write(ref _totalBytes, _sum);
        if (_sum > _peakBytes) Volatile.Write(ref _peakBytes, _sum);
        return change;
    }

    /// <summary>Has these quotas count the total from now on. Called inside the cache's gate.</summary>
    public void CountIn(Quota[] quotas)
    {
        foreach (var quota in quotas)
            if (!_quotas.Contains(quota)) quota.Counter.Add(_totalBytes);
        _quotas = quotas;
    }

    /// <summary>From now on the peak is what is charged now. Called inside the cache's gate.</summary>
    public void ForgetPeak() => Volatile.Write(ref _peakBytes, _totalBytes);

    public MemoryParts Read() => new(
        Volatile.Read(ref _values[(int)MemoryPart.Resident]),
        Volatile.Read(ref _values[(int)MemoryPart.Shared]),
        Volatile.Read(ref _values[(int)MemoryPart.Dangling]),
        Volatile.Read(ref _values[(int)MemoryPart.Copies]),
        Volatile.Read(ref _values[(int)MemoryPart.Storage]),
        Volatile.Read(ref _values[(int)MemoryPart.Idle]));

    [InlineArray(MemoryParts.Count)]
    private struct Values
    {
        private long _first;
    }
}
