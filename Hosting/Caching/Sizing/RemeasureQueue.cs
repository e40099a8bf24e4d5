namespace MemTrace.Hosting;

/// <summary>The entries that must be measured again, as soon as they are charged and their result exists. Thread-safe.</summary>
/// <remarks>
/// A <see cref="Lazy{T}"/> announces nothing, so it is polled. Time is counted in writes, because they are what fills the
/// cache. The pause doubles with each poll, so results that never come cost little and hold up no others.
/// </remarks>
internal sealed class RemeasureQueue(TypeShapes shapes)
{
    private readonly Lock _lock = new();
    private readonly PriorityQueue<Item, long> _items = new();
    private long _now;

    /// <summary>It takes no lock, and may be out of date.</summary>
    public bool IsEmpty => _items.Count == 0;

    public void Add(TracedEntry entry, object? unfinished)
    {
        var item = new Item(entry, unfinished is null ? null : new WeakReference(unfinished), Pause: 1);
        lock (_lock)
            _items.Enqueue(item, _now + item.Pause);
    }

    public void Advance(int writes)
    {
        lock (_lock)
            _now += writes;
    }

    public TracedEntry? TakeReady()
    {
        lock (_lock)
        {
            while (_items.TryPeek(out Item item, out long dueAt) && dueAt <= _now)
            {
                if (item.Traced.Entry is null)
                    _items.Dequeue();
                else if (IsReady(item))
                    return _items.Dequeue().Traced;
                else
                    _items.DequeueEnqueue(item with { Pause = 2 * item.Pause }, _now + item.Pause);
            }

            return null;
        }
    }

    private bool IsReady(Item item) =>
        item.Traced.IsCharged
        && (item.Unfinished?.Target is not { } awaited || !shapes.Of(awaited).IsUnfinished(awaited));

    private readonly record struct Item(TracedEntry Traced, WeakReference? Unfinished, long Pause);
}
