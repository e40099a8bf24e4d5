namespace MemTrace;

/// <summary>One pass over everything behind some roots, which charges each object to a region. Not thread-safe.</summary>
/// <remarks>
/// Each field of a long-lived object is walked depth-first. That ends at the next long-lived object, or at another one that
/// <see cref="RowRules"/> moves to a later <see cref="Turn"/>. So the search is breadth-first among holders, and a reference
/// back finds its target marked.
/// </remarks>
internal sealed class RowPass : IReferenceVisitor
{
    // Several times the objects of a web host's services, among which the caches are.
    private const int ObjectsBetweenSurveys = 1 << 17;

    private readonly HeapWalker _walk;
    private readonly Survey _survey;
    private readonly MetTypes<RowType> _types;
    private readonly CoveredBuffers? _covered;
    private readonly TurnQueue _turns = new();
    private readonly RowRules _rules;
    private readonly FieldReferences _fieldValues = [];

    // The region that is being walked, and the object whose references are being visited, with its type.
    private Region _region;
    private object? _parentValue;
    private TypeFacts? _parent;
    private int _nextSurveyAt;

    /// <param name="walk">It has no marks.</param>
    /// <param name="survey">What earlier passes have found.</param>
    /// <param name="covered">The buffers that belong to a certain count, if they are known.</param>
    /// <param name="mayEndEarly">Whether to end once the pass is outdated, so that a large heap is not walked twice.</param>
    public RowPass(HeapWalker walk, Survey survey, CoveredBuffers? covered, bool mayEndEarly)
    {
        (_walk, _survey, _types, _covered) = (walk, survey, survey.Types, covered);
        _rules = new RowRules(survey, _turns);
        _region = survey.Regions.Libraries;
        _nextSurveyAt = mayEndEarly ? ObjectsBetweenSurveys : int.MaxValue;
    }

    public bool HasEndedEarly { get; private set; }

    /// <inheritdoc cref="RowRules.UnreportedCopies"/>
    public long UnreportedCopies => _rules.UnreportedCopies;

    /// <inheritdoc cref="ContainerServices"/>
    public ContainerServices Services => _rules.Services;

    /// <summary>If it is set, it gets the objects at which this pass stops, and those of doubles, which must come after its own.</summary>
    public ProcessSearch? Successor { get; init; }

    /// <param name="roots">The results of <see cref="StaticRoot.Resolve"/>.</param>
    /// <param name="lateRoots">Objects that get only what the fields and services behind those roots leave.</param>
    /// <param name="implied">Null for a recount in a test.</param>
    public void Run(IReadOnlyList<object> roots, object[] lateRoots, ImpliedRoots? implied)
    {
        _survey.BeginPass();
        AddFirstHolders();
        _turns.HasBegun = true;
        foreach (object root in roots)
        {
            if (root is StaticRoot statics)
                AddStatics(statics);
            else
                AddField(root, _survey.Regions.Libraries);
        }

        if (lateRoots is not [])
            AddLateRoots(lateRoots);
        if (implied is null)
            RunTurns();
        else
            RunTurnsWith(implied);
    }

    void IReferenceVisitor.Visit(object? value, int field)
    {
        if (value is not null && Assign(value) is { } type)
            Enter(value, type, field);
    }

    private void RunTurns()
    {
        while (_walk.MayGoOn && !HasEndedEarly && _turns.Take() is { } starts)
        {
            if (_turns.Current == Turn.Holders)
                starts.Groups.ForEach(ListFields);
            else if (_turns.Current == Turn.Doubles && Successor is not null)
                starts.Groups.ForEach(LeaveToSuccessor);
            else
                WalkTurn(starts.Groups);
        }
    }

    // Owners get only what nothing else has reached. The objects that it meets can lead to the static fields of further classes.
    private void RunTurnsWith(ImpliedRoots implied)
    {
        int added = 0;
        foreach (
            IEnumerable<object> late in (IEnumerable<object>[])
                [
                    [],
                    implied.Owners,
                    implied.WatchedValues,
                ]
        )
        {
            foreach (object value in late)
                AssignToTurn(value, _survey.Regions.Libraries);
            do
            {
                for (; added < implied.Statics.Count; added++)
                    AddStatics(implied.Statics[added]);
                RunTurns();
                implied.AddGenericClasses(_types.All.Select(type => type.Facts));
            } while (added < implied.Statics.Count);
        }
    }

    private void LeaveToSuccessor(RegionStarts.Group doubles)
    {
        foreach (object value in doubles.Objects.OfType<object>())
            Successor!.AddLeftOut(value, doubles.AreMarked);
    }

    private void AddFirstHolders()
    {
        foreach ((Region region, _, ChunkedList<object?> holders) in _survey.FirstHolders.Groups)
        {
            // Its class may have turned out to be data.
            foreach (object holder in holders.OfType<object>())
            {
                if (_types.Of(holder) is { IsLongLived: true } or { IsShard: true } or { Facts.Role: ObjectRole.Await })
                    AssignToTurn(holder, region);
            }
        }

        if (!_survey.EntersEntryCaches)
            return;

        foreach (object part in _survey.EntryCacheParts)
            _turns.Add(part, new(Turn.EntryCaches, _survey.Regions.Libraries), isMarked: false);
    }

    // Those can enter a host anywhere, and the field that happens to lead to its container would get all of its services.
    private void AddLateRoots(object[] roots)
    {
        Region unnamed = _survey.Regions.Libraries;
        if (Successor is not null && _survey.FirstContainer is { } container)
        {
            Region region = _survey.Regions.PartOf(unnamed, RegionKind.Container);
            _turns.Add(container, new(Turn.FirstContainer, region), isMarked: false);
        }

        foreach (object root in roots)
            _turns.Add(root, new(Turn.Statics, unnamed), isMarked: false);
    }

    private void AddStatics(StaticRoot statics)
    {
        if (statics.IsOfProgram)
            _survey.NoteProgram();
        foreach ((string name, object? value) in statics.Fields)
        {
            if (value is null)
                continue;

            Region region = _survey.Regions.Add(new(name, parent: null, RegionKind.Program) { Turn = statics.Turn });
            if (statics.Turn == Turn.Statics)
                _turns.Add(value, new(Turn.Statics, region), isMarked: false);
            else
                AddField(value, region);
        }
    }

    private void ListFields(RegionStarts.Group holders)
    {
        foreach (object holder in holders.Objects.OfType<object>())
        {
            RowType type = _types.Of(holder)!;
            _fieldValues.Read(holder, type.Facts);
            if (_rules.IsDouble(type.Facts))
                AddFieldsOfDouble(holder, type, holders.Region);
            else
                AddFieldsOfHolder(holder, type, holders.Region);
        }
    }

    private void AddFieldsOfHolder(object holder, RowType type, Region above)
    {
        above.Charge(type, holder, type.Facts.BytesOf(holder));
        var regions = new Region?[type.Facts.ReferenceFields.Length];
        foreach ((object value, int field) in _fieldValues)
        {
            Region region = regions[field] ??= _survey.Regions.AddField(type, field, above);
            bool isFixedBuffer = type.Facts.FixedBuffers?.Includes(holder, field) == true;
            AddField(value, isFixedBuffer ? _survey.Regions.PartOf(region, RegionKind.Pool) : region);
        }
    }

    // What a double inherits from a class of the program is the program's.
    private void AddFieldsOfDouble(object holder, RowType type, Region above)
    {
        Region own = _rules.RegionOfDouble(type.Facts.DoubleName!, above);
        own.Charge(type, holder, type.Facts.BytesOf(holder));
        foreach ((object value, int field) in _fieldValues)
        {
            if (TestDoubles.IsInheritedFromProgram(type.Facts.ReferenceFields[field]))
                AddField(
                    value,
                    _survey.Regions.Named(HolderNames.OfField(type.Facts.ReferenceFields[field], type.Facts.Type))
                );
            else
                _turns.Add(value, new(Turn.Doubles, own), isMarked: false);
        }
    }

    // A long-lived value is assigned at once, so that its fields share this turn.
    private void AddField(object value, Region region)
    {
        if (_types.Of(value) is { IsLongLived: true })
            AssignToTurn(value, region);
        else
            _turns.Add(value, new(region.Turn, region), isMarked: false);
    }

    private void AssignToTurn(object value, Region region)
    {
        (_region, _parent) = (region, null);
        if (Assign(value) is not null)
            _turns.Add(
                value,
                new(region.Kind == RegionKind.Double ? Turn.Doubles : region.Turn, region),
                isMarked: true
            );
    }

    // All values are assigned before the first is walked, so that no walk runs into another field.
    private void WalkTurn(List<RegionStarts.Group> groups)
    {
        foreach ((Region region, bool areMarked, ChunkedList<object?> values) in groups)
        {
            (_region, _parent) = (region, null);
            for (int at = 0; at < values.Count && !areMarked; at++)
                values[at] = Assign(values[at]!) is null ? null : values[at];
        }

        foreach ((Region region, _, ChunkedList<object?> values) in groups)
        {
            _region = region;
            for (int at = 0; at < values.Count && !HasEndedEarly; at++)
            {
                if (values[at] is not { } value)
                    continue;

                values[at] = null;
                WalkFrom(value);
            }
        }
    }

    private void WalkFrom(object start)
    {
        _parent = null;
        Enter(start, _types.Of(start)!, field: 0);
        while (_walk.Pop() is { } next)
        {
            (_parentValue, _parent) = (next, _types.Of(next)!.Facts);
            _walk.Read(next, _parent, this);
            if (_walk.Objects < _nextSurveyAt)
                continue;

            _nextSurveyAt += ObjectsBetweenSurveys;
            HasEndedEarly = _survey.IsOutdated;
            if (HasEndedEarly)
                return;
        }
    }

    private void Enter(object value, RowType type, int field)
    {
        TypeFacts facts = type.Facts;
        TypeTally tally = _region.Charge(type, value, _walk.Enter(value, facts));
        Successor?.NoteEntry(value, facts, _region);
        if (
            facts.BufferBytesOf(value, _parent) is > 0 and long bytes
            && _parent?.FixedBuffers?.Includes(_parentValue!, field) != true
        )
        {
            _region.AddBuffer(value, bytes, _covered);
            if (_covered?.IsOnlyWatched(value) == true)
                tally.WatchedBytes += bytes;
        }
    }

    // Marks a new object. Returns its type if it belongs to the present region.
    private RowType? Assign(object value)
    {
        RowType? type = _types.Of(value);
        if (type is { IsPlain: true })
            return _walk.Mark(value) ? type : null;

        if (type is null || _survey.Skips(type))
        {
            Successor?.AddStop(value, _region);
            return null;
        }

        var site = new Site(_region, _parent);
        if (_rules.TryDecline(value, type.Facts, site))
            return null;

        type.IsInCache |= _turns.Current == Turn.Caches || _region.Turn == Turn.Caches;
        return _walk.Mark(value) && !_rules.TryMove(value, type, site) ? type : null;
    }
}
