using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Testing;

namespace MemTrace.Sanitizer.Tracking;

/// <summary>Keeps the latest returned arrays, and reports those that were written to. Not thread-safe.</summary>
/// <remarks>An array that leaves goes to the garbage collector, not to the pool. So a second return is seen at any time.</remarks>
internal sealed class Quarantine(FaultLog faults)
{
    public const int MaxArrays = 4096;
    public const long MaxBytes = 64 << 20;

    private readonly LinkedList<Entry> _entries = new();
    private readonly Dictionary<BufferId, Entry> _byId = [];
    private long _bytes;

    // The newest array stays whatever its size, or a huge one would never be checked.
    private bool IsOverLimit => _entries.Count > MaxArrays || (_bytes > MaxBytes && _entries.Count > 1);

    public void Add(Entry entry)
    {
        _entries.AddLast(entry);
        entry.Test?.QuarantinedArrays += 1;
        _byId[BufferId.Of(entry.Array)] = entry;
        _bytes += entry.Pool.BytesOf(entry.Array);
        while (IsOverLimit)
            RemoveOldest();
    }

    public Entry? Find(BufferId id) => _byId.TryGetValue(id, out Entry? entry) ? entry : null;

    /// <summary>Checks the arrays that a test returned. They stay, because its background work may write later.</summary>
    public void Check(TestScope test)
    {
        // They are among the newest, so the search ends early.
        int remaining = test.QuarantinedArrays;
        for (LinkedListNode<Entry> node = _entries.Last; remaining > 0; node = node.Previous)
        {
            if (node.Value.Test != test)
                continue;
            Check(node.Value);
            remaining--;
        }
    }

    public void Drain()
    {
        while (_entries.Count > 0)
            RemoveOldest();
    }

    private void RemoveOldest()
    {
        Entry entry = _entries.First.Value;
        _entries.RemoveFirst();
        entry.Test?.QuarantinedArrays -= 1;
        _byId.Remove(BufferId.Of(entry.Array));
        _bytes -= entry.Pool.BytesOf(entry.Array);
        Check(entry);
    }

    private void Check(Entry entry)
    {
        if (entry.IsReported || entry.Pool.IsFilled(entry.Array, entry.Pattern))
            return;
        entry.IsReported = true;
        faults.Add(
            new Fault(FaultKind.WriteAfterReturn, entry.Route.Rent, entry.Route.Return),
            entry.Test,
            stack: null
        );
    }

    internal sealed record Entry(Array Array, RealPool Pool, byte Pattern, Route Route, TestScope? Test)
    {
        public bool IsReported { get; set; }
    }
}
