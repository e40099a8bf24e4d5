namespace MemTrace;

/// <summary>
/// What a cache remembers of truncations, overwrites and resets, so that a warm-up which was read from disk before one of
/// them cannot bring back what it removed. A mutable struct: keep it in a field.
/// </summary>
internal struct LogRewrites()
{
    // Entries below this index have never been replaced.
    private long _lowestIndex = long.MaxValue;

    // The entry that last left the old end of the cache, as long as the log still has it.
    private long _droppedIndex = -1;
    private long _droppedTerm;

    /// <summary>The log no longer has its entries from this index on.</summary>
    public void NoteRewrite(long index)
    {
        _lowestIndex = Math.Min(_lowestIndex, index);
        if (_droppedIndex >= index)
            _droppedIndex = -1;
    }

    public void NoteDropped(in LogEntry newest) => (_droppedIndex, _droppedTerm) = (newest.Index, newest.Term);

    /// <param name="entries">A warm-up.</param>
    /// <param name="firstIndex">Where the cache begins.</param>
    /// <exception cref="ArgumentException">The log may no longer have the last of the entries.</exception>
    public readonly void ThrowIfStale(ReadOnlySpan<LogEntry> entries, long firstIndex)
    {
        ref readonly LogEntry last = ref entries[^1];
        bool isPastTheEnd = last.Index >= firstIndex;
        bool hasOlderTerm = last.Index == _droppedIndex && last.Term < _droppedTerm;
        if (last.Index < _lowestIndex || !(isPastTheEnd || hasOlderTerm))
            return;

        string present = isPastTheEnd ? $"it ends at {firstIndex - 1}" : $"that entry has term {_droppedTerm}";
        throw new ArgumentException(
            $"Entry {last.Index} of term {last.Term} is out of date: the log was truncated or overwritten, and {present} now. Read the entries again.",
            nameof(entries)
        );
    }
}
