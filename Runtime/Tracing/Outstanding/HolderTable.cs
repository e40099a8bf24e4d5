namespace MemTrace;

/// <summary>Sums holdings by kind, node, place and stack. Its size does not depend on how many each place has.</summary>
internal sealed class HolderTable
{
    private readonly Dictionary<(MemoryHolderKind, MemoryTrace, CopyOrigin), MemoryHolder> _holders = [];
    private readonly long _now = Environment.TickCount64;

    public void Add(HoldingRecord record)
    {
        var key = (record.Kind, record.Node, record.Origin with { Run = 0 });
        if (!_holders.TryGetValue(key, out MemoryHolder? holder))
            _holders.Add(key, holder = new MemoryHolder(record));
        holder.Include(record, TimeSpan.FromMilliseconds(Math.Max(0, _now - record.TakenAt)));
    }

    public MemoryHolder[] LargestFirst() => [.. _holders.Values.OrderByDescending(holder => holder.Bytes)];

    public MemoryHolder[] OldestFirst() => [.. _holders.Values.OrderByDescending(holder => holder.Age)];
}
