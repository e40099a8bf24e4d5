namespace MemTrace.Hosting;

/// <summary>The entries that must be measured again, as soon as they are due and their result exists. Thread-safe.</summary>
/// <remarks>
/// A <see cref="Lazy{T}"/> or a growing value announces nothing, so it is polled. Time is counted in writes, because they
/// are what fills the cache. The pause grows with each poll, so changes that never come cost little and hold up no others.
/// </remarks>
internal sealed class RemeasureQueue(TypeShapeCache shapes)
{
    private const int MinCountToPurge = 256;

    private readonly Lock _lock = new();
    private PriorityQueue<Item, long> _items = new();
    private int _countToPurge = MinCountToPurge;
    private long _now;

    // No item is due earlier. Writes read it without the lock.
    private long _nextDueAt = long.MaxValue;

    public void Add(Item item)
    {
        lock (_lock)
        {
            if (_items.Count >= _countToPurge)
                Purge();
            long dueAt = Volatile.Read(ref _now) + item.Pause;
            _items.Enqueue(item, dueAt);
            Volatile.Write(ref _nextDueAt, Math.Min(_nextDueAt, dueAt));
        }
    }

    /// <returns>Whether an item may be due.</returns>
    public bool Advance(int writes)
    {
        long dueAt = Volatile.Read(ref _nextDueAt);
        return dueAt != long.MaxValue && Interlocked.Add(ref _now, writes) >= dueAt;
    }

    public Item? TakeReady()
    {
        lock (_lock)
        {
            long now = Volatile.Read(ref _now);
            while (_items.TryPeek(out Item item, out long dueAt) && dueAt <= now)
            {
                if (item.Traced.Entry is null)
                    _items.Dequeue();
                else if (IsReady(item))
                    return _items.Dequeue();
                else
                    _items.DequeueEnqueue(item with { Pause = 2 * item.Pause }, now + item.Pause);
            }

            Volatile.Write(ref _nextDueAt, _items.TryPeek(out _, out long next) ? next : long.MaxValue);
            return null;
        }
    }

    // With a long pause, the records of entries that have left would outnumber the others.
    private void Purge()
    {
        _items = new(_items.UnorderedItems.Where(item => item.Element.Traced.Entry is not null));
        _countToPurge = Math.Max(MinCountToPurge, 2 * _items.Count);
    }

    private bool IsReady(Item item) =>
        item.Traced.IsCharged
        && (item.Unfinished?.Target is not { } awaited || !shapes.Of(awaited).IsUnfinished(awaited));

    /// <param name="Traced">The entry.</param>
    /// <param name="Pause">The writes until it is due.</param>
    /// <param name="Unfinished">The task or lazy value to wait for.</param>
    /// <param name="Sampler">What has chosen to watch the entry. Null if it is measured only once more.</param>
    public readonly record struct Item(
        TracedEntry Traced,
        long Pause = 1,
        WeakReference? Unfinished = null,
        DriftSampler? Sampler = null
    );
}
