namespace MemTrace;

/// <summary>The objects from which a recount has yet to walk, by turn. Not thread-safe.</summary>
internal sealed class TurnQueue
{
    private readonly RegionStarts[] _turns = Array.ConvertAll(Enum.GetValues<Turn>(), static _ => new RegionStarts());
    private RegionStarts _taken = new();

    /// <summary>The turn that was taken last.</summary>
    public Turn Current { get; private set; }

    /// <summary>The latest turn that has been taken.</summary>
    public Turn Latest { get; private set; }

    /// <summary>False while the pass adds the holders that it knows from earlier ones.</summary>
    public bool HasBegun { get; set; }

    /// <inheritdoc cref="RegionStarts.Add"/>
    public void Add(object value, Placement place, bool isMarked) =>
        _turns[(int)place.Turn].Add(value, place.Region, isMarked);

    /// <summary>Removes all objects of the earliest turn that has any. The result is valid until the next call.</summary>
    public RegionStarts? Take()
    {
        int turn = Array.FindIndex(_turns, static starts => starts.Groups.Count > 0);
        if (turn < 0)
            return null;

        _taken.Clear();
        (_taken, _turns[turn]) = (_turns[turn], _taken);
        Current = (Turn)turn;
        Latest = Current > Latest ? Current : Latest;
        return _taken;
    }
}

/// <summary>When an object is walked, and what is charged for it.</summary>
internal readonly record struct Placement(Turn Turn, Region Region);
