namespace MemTrace;

/// <summary>What <see cref="MemoryPressure.MustReject"/> has admitted, and the watched bytes of a node may not show yet. Not thread-safe.</summary>
/// <remarks>
/// Checks are more frequent than readings, so each check would give the same room away again. Admitted bytes stay here until a
/// reading that began after their check has ended. A reading that gives up or fails does not end.
/// </remarks>
/// <param name="node">The node that has the limit, if any.</param>
internal sealed class UnreadAdmissions(MemoryTrace? node)
{
    // Two groups suffice. When a third begins, the reading between the first two has ended, or it most likely never will.
    private Group _earlier;
    private Group _recent;

    // As of the last call of Add.
    private WatchSampler? _watches;
    private EndedReading _lastEnded = EndedReading.None;

    /// <summary>Takes what was admitted since the last check. Call it before the usage is read, so that the usage has each reading that is seen here.</summary>
    public void Add(long bytes)
    {
        _watches =
            node?.EnsureTree().Samplers?.Watches is { } watches && watches.CountsTowardLimitOf(node) ? watches : null;
        if (_watches is null)
        {
            (_earlier, _recent) = (default, default);
            return;
        }

        _lastEnded = _watches.LastEnded;
        (_earlier, _recent) = (DropIfRead(_earlier), DropIfRead(_recent));
        long lastBegun = _watches.LastBegun;
        if (lastBegun != _recent.LastBegun)
        {
            _earlier = _recent.Bytes == 0 ? _earlier : _recent.Plus(_earlier.Bytes);
            _recent = new Group(lastBegun, Bytes: 0);
        }

        _recent = _recent.Plus(bytes);
    }

    /// <summary>Many requests keep nothing. So this is never more than the heap has beyond the last reading.</summary>
    public long ReadBytes()
    {
        long admitted = Saturating.Add(_earlier.Bytes, _recent.Bytes);
        if (admitted == 0)
            return 0;

        // What a cache has evicted since that reading has left the trace, and so must not hide new bytes in the heap.
        long known = Math.Min(_lastEnded.WalkedBytes, node!.Root.TotalBytes);
        return Math.Clamp(_watches!.Clock.ReadHeapBytes() - known, 0, admitted);
    }

    private Group DropIfRead(Group group) => group.LastBegun < _lastEnded.Number ? default : group;

    /// <param name="LastBegun">The last reading that had begun at their check. It may have missed them.</param>
    /// <param name="Bytes">The admitted bytes.</param>
    private readonly record struct Group(long LastBegun, long Bytes)
    {
        public Group Plus(long bytes) => this with { Bytes = Saturating.Add(Bytes, bytes) };
    }
}
