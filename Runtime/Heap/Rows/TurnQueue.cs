namespace MemTrace;

/// <summary>The objects from which a recount has yet to walk, by turn. Not thread-safe.</summary>
internal sealed class TurnQueue
{
    private readonly RegionStarts?[] _turns = new RegionStarts?[(int)Turn.Doubles + 1];

    /// <summary>The turn that was taken last.</summary>
    public Turn Current { get; private set; }

    /// <summary>The latest turn that has been taken.</summary>
    public Turn Latest { get; private set; }

    /// <summary>False while the pass adds the holders that it knows from earlier ones.</summary>
    public bool HasBegun { get; set; }

    /// <inheritdoc cref="RegionStarts.Add"/>
    public void Add(object value, Placement place, bool isMarked) =>
        (_turns[(int)place.Turn] ??= new()).Add(value, place.Region, isMarked);

    /// <summary>Removes all objects of the earliest turn that has any.</summary>
    public RegionStarts? Take()
    {
        int turn = Array.FindIndex(_turns, static starts => starts is not null);
        if (turn < 0)
            return null;

        (RegionStarts? taken, _turns[turn]) = (_turns[turn], null);
        Current = (Turn)turn;
        Latest = Current > Latest ? Current : Latest;
        return taken;
    }
}

/// <summary>When an object is walked, and what is charged for it.</summary>
internal readonly record struct Placement(Turn Turn, Region Region);
