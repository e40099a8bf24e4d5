namespace MemTrace.Analyzers.Paths.Members;

/// <summary>Keeps results that depend on each other as members do, and knows which of them lie on a cycle.</summary>
/// <remarks>No result on a cycle is used for another one. So it does not matter which of them is asked for first.</remarks>
internal sealed class CallCache<TKey, TResult>
    where TKey : notnull
    where TResult : class
{
    private readonly Dictionary<TKey, Entry> _entries = [];

    /// <summary>Those that are being computed, and the finished ones that lead to these. It is the stack of Tarjan's algorithm.</summary>
    private readonly List<Entry> _open = [];
    private Entry? _current;

    /// <summary>The result is null only while it is being computed.</summary>
    public (TResult? Result, bool IsOnCycle) Get(TKey key, Func<TResult> compute)
    {
        if (!_entries.TryGetValue(key, out var entry))
            Compute(_entries[key] = entry = new() { Lowest = _open.Count }, compute);
        if (_current is not null && entry.Lowest is { } lowest)
            (_current.Lowest, _current.IsOnCycle) = (Math.Min(_current.Lowest!.Value, lowest), true);
        return (entry.Result, entry.IsOnCycle || entry.Result is null);
    }

    private void Compute(Entry entry, Func<TResult> compute)
    {
        var (caller, position) = (_current, _open.Count);
        _open.Add(_current = entry);
        entry.Result = compute();
        _current = caller;
        if (entry.Lowest < position)
            return;

        foreach (var finished in _open.Skip(position))
            finished.Lowest = null;
        _open.RemoveRange(position, _open.Count - position);
    }

    private sealed class Entry
    {
        public TResult? Result { get; set; }

        /// <summary>The lowest position on the stack that it leads to. Null once it has left the stack.</summary>
        public int? Lowest { get; set; }

        public bool IsOnCycle { get; set; }
    }
}
