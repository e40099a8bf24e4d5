namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Paths that wait to run, in program order. All paths therefore reach a join before one leaves it.</summary>
internal sealed class WorkList
{
    private readonly SortedSet<Entry> _entries = [];
    private int _added;

    public void Add(PathRun path) => _entries.Add(EntryFor(path));

    /// <summary>Whether a waiting path is at or before the place of this one, so that the two may meet there.</summary>
    public bool HasEarlier(PathRun path) => _entries.Min?.CompareTo(EntryFor(path)) < 0;

    public PathRun? Take()
    {
        if (_entries.Min is not { } first)
            return null;
        _entries.Remove(first);
        return first.Path;
    }

    private Entry EntryFor(PathRun path)
    {
        var positions = new int[path.State.Frame.Depth + 1];
        for (var frame = path.State.Frame; frame is not null; frame = frame.Caller)
            positions[frame.Depth] = frame.Position;
        return new(positions, _added++, path);
    }

    private sealed record Entry(int[] Positions, int Order, PathRun Path) : IComparable<Entry>
    {
        public int CompareTo(Entry other) =>
            Positions.AsSpan().SequenceCompareTo(other.Positions) is not 0 and var order ? order : Order - other.Order;
    }
}
