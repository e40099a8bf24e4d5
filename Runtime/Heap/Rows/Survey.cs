namespace MemTrace;

/// <summary>What the passes of one recount have found out, and the next one starts with. Not thread-safe.</summary>
/// <remarks>
/// A pass gives an object to the first holder that reaches it, and cannot take that back. If it then finds a holder that should
/// have come first, it is outdated. Most programs need one pass.
/// </remarks>
internal sealed class Survey
{
    private readonly CensusRequest? _census;
    private bool _hasMetDouble;
    private bool _hasMetProgram;
    private bool _hasLateHolder;

    public Survey(HeapWalker walk, CensusRequest? census) =>
        (Types, _census) = (new MetTypes<RowType>(walk, Meet), census);

    public MetTypes<RowType> Types { get; }

    /// <summary>The regions of earlier passes stay, because they name the rows of <see cref="FirstHolders"/>.</summary>
    public RegionTable Regions { get; } = new();

    /// <summary>Annotated caches, and the holders of the program that lie behind test doubles.</summary>
    public RegionStarts FirstHolders { get; } = new();

    /// <summary>The first container that any pass has met.</summary>
    public object? FirstContainer { get; set; }

    /// <summary>The entry caches and copies at which the passes have stopped.</summary>
    public ChunkedList<object> EntryCacheParts { get; } = [];

    /// <summary>False until one pass has given the bytes that the roots hold beside entry caches.</summary>
    public bool EntersEntryCaches { get; private set; }

    /// <summary>Whether the present pass tells doubles from the program.</summary>
    public bool HasDoubles { get; private set; }

    /// <summary>Whether the present pass may have given objects to the wrong holder.</summary>
    public bool IsOutdated => _hasLateHolder || HasDoubles != NeedsDoubles || HasHeldBackCachedData;

    // A test whose classes are all its own has nothing that a double could stand beside.
    private bool NeedsDoubles => _hasMetDouble && _hasMetProgram;

    // The first objects of a class are taken for holders, and a cache's walk ends at those.
    private bool HasHeldBackCachedData =>
        Types.All.Any(static type => type is { IsLongLived: false, IsInCache: true, Holders: > 0 });

    /// <summary>Whether this pass stops at the type's objects. The work of any growth test can lead into its test framework.</summary>
    public bool Skips(RowType type) =>
        type.IsSkipped || (_census is not null && !HasDoubles && type.Facts.Origin == Origin.TestLibrary);

    public void NoteDouble() => _hasMetDouble = true;

    public void NoteProgram() => _hasMetProgram = true;

    /// <param name="holder">The next pass starts with it.</param>
    /// <param name="region">Where it was found.</param>
    /// <param name="isLate">Whether this pass has had a turn that should have come after the holder's.</param>
    public void AddFirstHolder(object holder, Region region, bool isLate)
    {
        FirstHolders.Add(holder, region, isMarked: false);
        _hasLateHolder |= isLate;
    }

    public void AllowEntryCaches()
    {
        EntersEntryCaches = true;
        _hasLateHolder |= EntryCacheParts.Count > 0;
    }

    public void BeginPass()
    {
        (_hasLateHolder, HasDoubles) = (false, NeedsDoubles);
        Regions.Clear();
        foreach (RowType type in Types.All)
            type.BeginPass();
    }

    private RowType Meet(TypeFacts facts)
    {
        _hasMetDouble |= facts.DoubleName is not null;
        _hasMetProgram |= facts.IsOfProgram;
        bool isSkipped =
            facts.Role == ObjectRole.Stop || (_census is not null && ObjectRoles.IsBookkeeping(facts.Type));
        return _census?.Describe(facts, isSkipped) ?? new RowType(facts, isSkipped);
    }
}
