namespace MemTrace.Hosting;

/// <summary>Finds the <c>NeverRemove</c> entries that have expired, without a visit to the others. Thread-safe.</summary>
/// <remarks>The real cache notices an expiry only while it is used. Times are UTC ticks.</remarks>
internal sealed class PinnedExpiries
{
    private readonly Lock _lock = new();

    // Invariant: an entry is either in these two or in the expired set.
    private readonly Dictionary<TracedEntry, Deadline> _deadlines = [];
    private readonly SortedSet<Deadline> _byTime = new(
        Comparer<Deadline>.Create((left, right) => (left.At, left.Number).CompareTo((right.At, right.Number)))
    );
    private readonly HashSet<TracedEntry> _expired = [];
    private long _expiredBytes;
    private long _lastNumber;

    public void Add(TracedEntry entry)
    {
        if (entry.ExpiresAt == long.MaxValue)
            return;

        lock (_lock)
        {
            var deadline = new Deadline(entry.ExpiresAt, ++_lastNumber, entry);
            _deadlines.Add(entry, deadline);
            _byTime.Add(deadline);
        }
    }

    public void Remove(TracedEntry entry)
    {
        lock (_lock)
        {
            if (_deadlines.Remove(entry, out Deadline? deadline))
                _byTime.Remove(deadline);
            else if (_expired.Remove(entry))
                _expiredBytes -= entry.Bytes;
        }
    }

    public long MeasureExpired(long now)
    {
        lock (_lock)
        {
            while (_byTime.Min is { Entry: var entry } first && first.At <= now)
            {
                Remove(entry);
                bool wasUsedSince = entry.ExpiresAt > now;
                if (wasUsedSince)
                    Add(entry);
                else if (_expired.Add(entry))
                    _expiredBytes += entry.Bytes;
            }

            return _expiredBytes;
        }
    }

    /// <summary>An entry that seemed expired but survived a sweep was read past <c>IMemoryCache</c>. That counts as a use.</summary>
    public void RenewSurvivors(long sweptAt)
    {
        lock (_lock)
        {
            foreach (TracedEntry entry in _expired.ToArray())
            {
                if (entry.ExpiresAt <= sweptAt)
                    entry.Charge.LastUsedAt = sweptAt;
                Remove(entry);
                Add(entry);
            }
        }
    }

    private sealed record Deadline(long At, long Number, TracedEntry Entry);
}
