namespace MemTrace;

/// <summary>Holdings, oldest first. Its owner has a gate for it. A mutable struct: keep it in a field.</summary>
internal struct HoldingList
{
    private Holding? _newest;

    /// <summary>The first element, which may be the cursor of a <see cref="HoldingReader"/>.</summary>
    public Holding? Oldest { get; private set; }

    public void Add(Holding holding)
    {
        holding.TakenAt = Environment.TickCount64;
        InsertBefore(null, holding);
    }

    /// <param name="next">An element, or null for the end of the list.</param>
    /// <param name="holding">A holding that is in no list.</param>
    public void InsertBefore(Holding? next, Holding holding)
    {
        (holding.Previous, holding.Next) = (next is null ? _newest : next.Previous, next);
        Link(holding.Previous, holding);
        Link(holding, next);
    }

    public void Remove(Holding holding)
    {
        Link(holding.Previous, holding.Next);
        (holding.Previous, holding.Next) = (null, null);
    }

    private void Link(Holding? older, Holding? newer)
    {
        if (older is null)
            Oldest = newer;
        else
            older.Next = newer;

        if (newer is null)
            _newest = older;
        else
            newer.Previous = older;
    }
}
