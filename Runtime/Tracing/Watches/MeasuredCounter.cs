namespace MemTrace;

/// <summary>The sum of one node's gauges and watched fields. The methods need the gate of its <see cref="OwnCounter"/>.</summary>
internal sealed class MeasuredCounter(MemoryTrace node)
{
    // The gauges of a node can exceed a long together.
    private Int128 _total;
    private long _watchedBytes;
    private long _bytes;
    private int _incomplete;

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>The part of <see cref="Bytes"/> that counts toward no limit. Used inside the gate.</summary>
    public long ExemptBytes { get; private set; }

    public bool IsIncomplete => _incomplete > 0;

    /// <summary>Replaces the share of one registration.</summary>
    public void Replace(Sample before, Sample after, bool isWatched)
    {
        _total += after.Bytes - before.Bytes;
        _watchedBytes += isWatched ? after.Bytes - before.Bytes : 0;
        _incomplete += (after.IsIncomplete ? 1 : 0) - (before.IsIncomplete ? 1 : 0);
        Settle();
    }

    /// <summary>Brings the node and its quotas up to date. The caller wakes the waiters after it has left the gate.</summary>
    public void Settle()
    {
        long bytes = long.CreateSaturating(_total);
        long exempt = node.IsLimitingWatchedBytes ? 0 : _watchedBytes;
        foreach (Quota quota in node.Own.Quotas)
        {
            quota.Counter.Add(bytes - exempt - (_bytes - ExemptBytes));
            quota.AddExempt(exempt - ExemptBytes);
        }

        ExemptBytes = exempt;
        Volatile.Write(ref _bytes, bytes);
        node.NoteOwnPeak();
    }
}
