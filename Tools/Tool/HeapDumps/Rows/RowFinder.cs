using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Gives each live object to exactly one row, so that the rows add up to the live heap.</summary>
/// <remarks>
/// Holders claim in turns, and a row stops at other holders. What several holders of one turn reach is a joint row, so their
/// order changes nothing. An object that no holder reaches goes with its path from a root: to the last holder
/// on it, else to the pile that it is in, else to a variable or a library.
/// </remarks>
internal sealed class RowFinder
{
    private readonly HeapGraph _graph;
    private readonly PlaceRole[] _roles;
    private readonly HeapHolders _holders;
    private readonly Row?[] _rowOf;

    /// <summary>For each object, the number of the last walk that has seen it.</summary>
    private readonly int[] _seenBy;

    private readonly Row[] _ofPlaces;
    private readonly Dictionary<Place, Row> _ofLibraries = [];
    private readonly List<Row> _joint = [];
    private readonly List<Row> _ofCaches = [];
    private int _walks;

    private RowFinder(HeapGraph graph, Func<Place, PlaceRole> roleOf)
    {
        (_graph, _roles) = (graph, [.. graph.Places.Select(roleOf)]);
        (_rowOf, _seenBy) = (new Row?[graph.Count], new int[graph.Count]);
        _holders = new(graph, _roles);
        _ofPlaces = [.. graph.Places.Select((place, number) => new Row([place], _roles[number].Turn))];
    }

    private Row OfLibraries => _ofPlaces[HeapGraph.NoPlace];

    /// <summary>The rows that have or share any bytes.</summary>
    public static List<Row> Of(HeapGraph graph, Func<Place, PlaceRole> roleOf) => new RowFinder(graph, roleOf).Run();

    private List<Row> Run()
    {
        foreach (var (place, values) in _holders.All.OrderBy(holder => _roles[holder.Place].Turn))
            Walk(NewRowFor(place), values);
        var paths = new RootTree(_graph, IsDetour);
        _rowOf[HeapGraph.Roots] = OfLibraries;
        foreach (var node in paths.Order)
            _rowOf[node] ??= RowBehind(paths.ParentOf(node), paths.ReferenceTo(node));
        DivideUnheld(paths);
        for (var node = 0; node < _graph.Count; node++)
            _rowOf[node]!.Bytes += _graph.SizeOf(node);
        RowContents.Describe(new(_graph, paths, _rowOf));
        return
        [
            .. _ofPlaces
                .Concat(_ofCaches)
                .Concat(_joint)
                .Concat(_ofLibraries.Values)
                .Where(row => row.Bytes + row.CachedBytes + row.SharedBytes > 0),
        ];
    }

    private Row NewRowFor(int place)
    {
        if (_graph.Places[place].Kind != PlaceKind.LibraryCache)
            return _ofPlaces[place];
        _ofCaches.Add(new([_graph.Places[place]], _roles[place].Turn));
        return _ofCaches[^1];
    }

    private void Walk(Row row, List<int> values)
    {
        var walk = ++_walks;
        Dictionary<Row, Row> jointWith = [];
        Stack<int> pending = [];
        foreach (
            var value in values.Where(value => !_holders.IsStop(value) || _graph.TypeOf(value).IsLibraryCollection)
        )
            Visit(value);
        while (pending.TryPop(out var node))
        {
            Take(node, row, jointWith);
            foreach (var reference in _graph.ReferencesOf(node))
            {
                if (!_holders.IsStop(reference.Target) && !_holders.IsBoundary(node, reference))
                    Visit(reference.Target);
                else
                    NoteInnerHolders(row, node, reference);
            }
        }

        void Visit(int node)
        {
            if (_seenBy[node] != walk)
                pending.Push(node);
            _seenBy[node] = walk;
        }
    }

    /// <summary>The walk has stopped at the field of a holder, or at an object that has such fields.</summary>
    private void NoteInnerHolders(Row row, int owner, Reference stop)
    {
        if (_holders.IsBoundary(owner, stop))
            row.InnerHolders.Add(_graph.Places[stop.Place]);
        else if (_graph.TypeOf(stop.Target).IsOwn)
        {
            foreach (var field in _graph.ReferencesOf(stop.Target))
                row.InnerHolders.Add(_graph.Places[field.Place]);
        }
    }

    private void Take(int node, Row row, Dictionary<Row, Row> jointWith)
    {
        if (_rowOf[node] is not { } earlier)
        {
            _rowOf[node] = row;
        }
        else if (earlier.Turn == row.Turn)
        {
            if (!jointWith.TryGetValue(earlier, out var joint))
                _joint.Add(jointWith[earlier] = joint = new([.. earlier.Places, .. row.Places], row.Turn));
            _rowOf[node] = joint;
        }
        else if (earlier.Turn == RowTurn.Caches)
        {
            row.CachedBytes += _graph.SizeOf(node);
        }
        else
        {
            row.SharedBytes += _graph.SizeOf(node);
        }
    }

    /// <summary>A path should enter a row by its holder, and reach the value of a program's field by that field.</summary>
    private bool IsDetour(int owner, Reference reference)
    {
        var isBoundary = _holders.IsBoundary(owner, reference);

        // A cache claims its own object if its entries refer back to it. The field that has the cache still names it best.
        if (_rowOf[reference.Target] is not { } row || _holders.IsLibraryCache(reference.Target))
            return _holders.IsInField(reference.Target) && !(isBoundary && _graph.Places[reference.Place].IsField);
        if (isBoundary)
            return !row.Places.Contains(_graph.Places[reference.Place]);
        if (_rowOf[owner] == row)
            return false;
        var entersJointRow = row.Places.Count > 1 && _rowOf[owner]?.Turn == row.Turn;
        return !entersJointRow;
    }

    /// <summary>The last holder on the path, else its last variable. <see cref="OfLibraries"/> if it has neither.</summary>
    private Row RowBehind(int owner, Reference reference)
    {
        var (above, place) = (_rowOf[owner]!, _graph.Places[reference.Place]);
        var isLibraryObject = _holders.IsStop(reference.Target) && !_graph.TypeOf(reference.Target).IsOwn;
        var isBoundary = _holders.IsBoundary(owner, reference);
        if (isLibraryObject || (isBoundary && place.IsOfLibrary))
            return OfLibraries;

        var isOnlyInVariable = above.Places[0].Kind == PlaceKind.Local && !_graph.TypeOf(owner).IsOwn;
        var namesPlace = isBoundary || owner == HeapGraph.Roots || isOnlyInVariable;
        return namesPlace && !place.IsOfLibrary ? _ofPlaces[reference.Place] : above;
    }

    /// <summary>Moves the objects that no holder has to their piles, and the libraries' others to their namespaces.</summary>
    private void DivideUnheld(RootTree paths)
    {
        var trees = new RowTrees(_graph, paths, _rowOf);
        var piles = UnheldPiles.Find(trees);
        var followsParent = new bool[_graph.Count];
        foreach (var node in paths.Order)
            followsParent[node] = !trees.IsTop(node);

        // A parent comes first, so it has its last row when its children ask.
        foreach (var node in paths.Order)
        {
            if (!_rowOf[node]!.IsUnheld)
                continue;
            var row = _rowOf[followsParent[node] ? paths.ParentOf(node) : node]!;
            _rowOf[node] = piles.TryGetValue(node, out var place) ? _ofPlaces[place] : InLibraryOf(node, row);
        }
    }

    /// <summary>Among the libraries, an object starts the row of its own namespace. A pile keeps all that is below it.</summary>
    private Row InLibraryOf(int node, Row row)
    {
        if (
            row.Places[0] is not { Kind: PlaceKind.Library, Member: "" }
            || _graph.TypeOf(node).Library is not { } library
        )
            return row;
        if (!_ofLibraries.TryGetValue(library, out var own))
            _ofLibraries[library] = own = new([library], row.Turn);
        return own;
    }
}
