namespace MemTrace;

/// <summary>The places from which a recount has yet to walk, by turn. Not thread-safe.</summary>
internal sealed class TurnQueue
{
    private readonly List<Start>[] _turns = [.. Enumerable.Range(0, (int)Turn.Rest + 1).Select(_ => new List<Start>())];
    private List<Start> _taken = [];

    /// <summary>The turn that was taken last.</summary>
    public Turn Current { get; private set; }

    public void Add(Turn turn, Start start) => _turns[(int)turn].Add(start);

    public void Clear() => Array.ForEach(_turns, static starts => starts.Clear());

    /// <summary>Removes all places of the earliest turn that has any. The list is valid until the next call.</summary>
    public List<Start>? Take()
    {
        int turn = Array.FindIndex(_turns, static starts => starts.Count > 0);
        if (turn < 0)
            return null;

        _taken.Clear();
        (Current, _taken, _turns[turn]) = ((Turn)turn, _turns[turn], _taken);
        return _taken;
    }

    /// <param name="Value">The first object.</param>
    /// <param name="Region">What is charged for it.</param>
    /// <param name="Layout">Null while the object is not marked, so that an earlier turn can still get it.</param>
    public readonly record struct Start(object Value, Region Region, RootLayout? Layout = null);
}
