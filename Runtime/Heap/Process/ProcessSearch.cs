using System.Reflection;

namespace MemTrace;

/// <summary>The last part of a growth test's walk: all that the process keeps, and that the test's own roots have not marked. Not thread-safe.</summary>
/// <remarks>It is breadth-first within each <see cref="Stage"/>. So on a walk without marks, it also finds a shortest path to an object.</remarks>
internal sealed class ProcessSearch : IReferenceVisitor
{
    private readonly HeapWalker _walk;
    private readonly RegionTable _regions;
    private readonly Region _leftOut;
    private readonly MetTypes<ProcessType> _types;
    private readonly Neighbors _neighbors = new();

    // A closure names a row only below these. Below a field of the program, it is a part of that.
    private readonly HashSet<Region> _ofServices = [];

    // Only the first has marked objects, which wait to be read.
    private readonly Queue<Arrival>[] _stages = Array.ConvertAll(
        Enum.GetValues<Stage>(),
        static _ => new Queue<Arrival>()
    );

    // The object whose references are being visited.
    private Arrival? _parent;

    public ProcessSearch(HeapWalker walk, RegionTable regions, CensusRequest request)
    {
        (_walk, _regions) = (walk, regions);
        _leftOut = regions.Named("left out", RegionKind.Double);
        _types = new(walk, facts => new(facts, request));
    }

    /// <summary>Whether a test's own object is a double if it is the target of a delegate.</summary>
    public bool HasDoubles { get; init; }

    /// <summary>If it is set, each of its keys gets the way by which the search has arrived there.</summary>
    public Dictionary<object, Arrival?>? Sought { get; init; }

    public void AddRoot(ProcessRoot root) =>
        Offer(
            root.Value,
            root.IsOfDouble ? _leftOut : _regions.Shared(root.Row),
            root.Label,
            root.IsOfDouble ? Stage.LeftOut : Stage.Near
        );

    /// <summary>Takes an object at which an earlier part of the walk has stopped.</summary>
    public void AddStop(object value, Region region) => Offer(value, region, label: null, Stage.Waiters);

    /// <summary>Takes an object that only a double may keep.</summary>
    public void AddLeftOut(object value, bool isMarked)
    {
        if (_types.Of(value) is { Stage: not null } type)
            _stages[(int)Stage.LeftOut].Enqueue(new(value, type, _leftOut) { IsMarked = isMarked });
    }

    /// <summary>Takes the recordings and the links of an object whose fields are about to be read.</summary>
    public void NoteEntry(object value, TypeFacts type, Region region, Arrival? arrival = null)
    {
        foreach (FieldInfo field in type.Recordings)
        {
            if (field.GetValue(value) is { } recording && _walk.Mark(recording))
                AddLeftOut(recording, isMarked: true);
        }

        if (type.Links is [])
            return;

        // The way to a list of the whole process says nothing about it, so that is a root.
        foreach ((object neighbor, string? row) in _neighbors.Collect(value, type))
        {
            if (row is null)
                Offer(
                    neighbor,
                    region,
                    label: null,
                    region.Kind == RegionKind.Double ? Stage.LeftOut : Stage.Links,
                    arrival
                );
            else
                Offer(neighbor, _regions.Shared(row), label: row, Stage.Links);
        }
    }

    public void Run()
    {
        while (_walk.TryStep() && Array.Find(_stages, static stage => stage.Count > 0) is { } waiting)
        {
            if (waiting == _stages[(int)Stage.Near])
            {
                _parent = waiting.Dequeue();
                _parent.Type.Facts.ReadAll(_parent.Value, this);
                continue;
            }

            while (waiting.TryDequeue(out Arrival? late))
            {
                if (late.IsMarked || _walk.Mark(late.Value))
                    Enter(late);
            }
        }
    }

    void IReferenceVisitor.Visit(object? value, int field)
    {
        if (value is null)
            return;

        (ProcessType owner, Region region) = (_parent!.Type, _parent.Region);
        bool mayNameARow =
            owner.Facts.Role == ObjectRole.Closure ? _ofServices.Contains(region) : region.Kind != RegionKind.Double;
        if (mayNameARow && field < owner.Rows.Length && owner.Rows[field] is { } row)
            region = owner.Regions[field] ??= AddRow(row, owner.Facts);
        Offer(value, region, label: null, Stage.Near, _parent, field);
    }

    private Region AddRow(string row, TypeFacts owner)
    {
        Region region = _regions.Shared(row);
        if (owner.Holder is null)
            _ofServices.Add(region);
        return region;
    }

    private void Offer(
        object value,
        Region region,
        string? label,
        Stage earliest,
        Arrival? parent = null,
        int field = 0
    )
    {
        if (_types.Of(value) is not { Stage: { } stage } type)
            return;

        if (HasDoubles && TestDoubles.IsTestAsClosure(type.Facts, parent?.Type.Facts))
            stage = Stage.LeftOut;
        stage = stage > earliest ? stage : earliest;
        if (stage == Stage.Near && !_walk.Mark(value))
            return;

        // A suspended method of the program counts also behind a double.
        region =
            type.Facts is { AwaitName: { } method, DoubleName: null } && value is not Task { IsCompleted: true }
                ? _regions.Shared(method)
            : value is GrowthMeasurement ? _regions.Records
            : stage == Stage.LeftOut && region.Kind != RegionKind.Double ? _leftOut
            : region;
        var arrival = new Arrival(value, type, region)
        {
            Parent = parent,
            Field = field,
            Label = label,
        };
        if (stage == Stage.Near)
            Enter(arrival);
        else
            _stages[(int)stage].Enqueue(arrival);
    }

    private void Enter(Arrival arrival)
    {
        long bytes = arrival.Type.Facts.BytesOf(arrival.Value);
        TypeTally tally = arrival.Region.Charge(arrival.Type.Tallied, arrival.Value, bytes);
        if (arrival.Type.ElementBytes > 0)
            tally.EmptyTailBytes += ArrayTail.EmptyBytesOf((Array)arrival.Value, arrival.Type.ElementBytes);
        NoteEntry(arrival.Value, arrival.Type.Facts, arrival.Region, arrival);
        if (Sought?.ContainsKey(arrival.Value) == true)
            Sought[arrival.Value] = arrival;
        if (arrival.Type.Facts.Reader is not null)
            _stages[(int)Stage.Near].Enqueue(arrival);
    }
}

/// <summary>An object, with the region that gets it and the reference that has led to it.</summary>
internal sealed class Arrival(object value, ProcessType type, Region region)
{
    public object Value => value;

    public ProcessType Type => type;

    public Region Region => region;

    /// <summary>Null for a root.</summary>
    public Arrival? Parent { get; init; }

    /// <summary>The position of the parent's field.</summary>
    public int Field { get; init; }

    /// <summary>What a path calls this root.</summary>
    public string? Label { get; init; }

    public bool IsMarked { get; init; }
}
