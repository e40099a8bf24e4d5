namespace MemTrace.Analyzers.Holders.Control;

/// <summary>Reaching definitions and liveness for one variable of a function.</summary>
/// <remarks>
/// The definitions change only at a <i>head</i>: the entry, a point behind a write, or one where paths meet. Each head has one
/// <see cref="Reach"/>, like a phi function in static single assignment form. All questions together pass each point once.
/// </remarks>
internal sealed class VariablePaths(ControlFlow flow, List<Definition> definitions, IEnumerable<Point> reads)
{
    private readonly ILookup<Point, Definition> _writes = (
        from definition in definitions
        from point in definition.Code is { } code ? flow.At(code) : []
        select (point, definition)
    ).ToLookup(write => write.point, write => write.definition);

    private readonly Dictionary<Point, Point> _heads = [];
    private readonly Dictionary<Point, Reach> _reaches = [];

    /// <summary>The points from which a path leads to a read, with no write on the way.</summary>
    public HashSet<Point> Live => field ??= [.. Graphs.Closure(reads, WithoutWriteBefore)];

    /// <summary>The definitions that reach any of some points.</summary>
    public Reach Before(List<Point> points)
    {
        var heads = Graphs.Closure(NewHeadsOf(points), head => NewHeadsOf(WithoutWriteBefore(head)));
        heads.ForEach(head => _reaches[head] = new([.. DefinitionsBefore(head)]));
        heads.ForEach(head => _reaches[head].Inputs.AddRange(ReachesAt(WithoutWriteBefore(head))));
        var all = new Reach([]) { Inputs = [.. ReachesAt(points)] };
        var inOrder = heads.OrderBy(head => head.Block).Select(head => _reaches[head]).Append(all).ToList();
        for (var hasGrown = true; hasGrown; )
            hasGrown = inOrder.Aggregate(false, (any, reach) => reach.AddInputs() | any);
        return all.Inputs is [var only] ? only : all;
    }

    private IEnumerable<Point> NewHeadsOf(IEnumerable<Point> points) =>
        points.Select(HeadOf).Where(head => !_reaches.ContainsKey(head));

    private IEnumerable<Reach> ReachesAt(IEnumerable<Point> points) =>
        points.Select(point => _reaches[HeadOf(point)]).Distinct();

    private Point HeadOf(Point start)
    {
        var line = Graphs.Closure([start], point =>
            _heads.ContainsKey(point) || flow.Graph!.Previous[point].Count() > 1 ? [] : WithoutWriteBefore(point)
        );
        var head = _heads.TryGetValue(line[^1], out var known) ? known : line[^1];
        line.ForEach(point => _heads[point] = head);
        return head;
    }

    private IEnumerable<Point> WithoutWriteBefore(Point point) =>
        flow.Graph!.Previous[point].Where(previous => !_writes.Contains(previous));

    private IEnumerable<Definition> DefinitionsBefore(Point point) =>
        point == flow.Graph!.Entry
            ? definitions.Where(one => one.Code is null)
            : flow
                .Graph.Previous[point]
                .Where(write => write.AfterEffect.Contains(point))
                .SelectMany(write => _writes[write])
                .Distinct();
}

/// <summary>The definitions whose value a variable can have at a place: its own, and those of its inputs.</summary>
internal sealed class Reach(List<Definition> own)
{
    /// <summary>Lists without a limit would grow with the square of a member's length.</summary>
    private const int MaxListed = 16;

    public List<Definition> Own { get; } = own;

    public List<Reach> Inputs { get; init; } = [];

    /// <summary>All of them, in the order of the source. It is complete only if <see cref="IsListed"/>.</summary>
    public List<Definition> Definitions { get; private set; } = own;

    public bool IsListed => Definitions.Count <= MaxListed;

    /// <summary>Returns whether the list has grown.</summary>
    public bool AddInputs()
    {
        var (known, all) = (Definitions.Count, Definitions.Union(Inputs.SelectMany(input => input.Definitions)));
        Definitions = [.. all.Take(MaxListed + 1).OrderBy(one => one.Ordinal)];
        return Definitions.Count > known;
    }
}
