using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Finds the references at which rows start, and the objects at which they stop.</summary>
internal sealed class HeapHolders
{
    /// <summary>More caches of one class are data of the program, and share one row.</summary>
    private const int MaxSeparateCaches = 64;

    private readonly HeapGraph _graph;
    private readonly bool[] _isService;
    private readonly bool[] _isStop;
    private readonly bool[] _isInField;
    private readonly HashSet<int> _caches;

    /// <summary>For each place, whether it can be a holder or end a row at all.</summary>
    private readonly bool[] _canBeBoundary;

    /// <summary>For each place, whether it ends a row whatever object has it.</summary>
    private readonly bool[] _isBoundary;

    /// <summary>The owner is <see cref="HeapGraph.Roots"/> for all but a library's cache.</summary>
    private readonly SortedDictionary<(int Place, int Owner), List<int>> _values = [];

    public HeapHolders(HeapGraph graph, IReadOnlyList<PlaceRole> roles)
    {
        (_graph, _isService, _isStop) = (graph, new bool[graph.Count], new bool[graph.Count]);
        _isInField = new bool[graph.Count];
        _canBeBoundary = [.. graph.Places.Select((place, number) => number != HeapGraph.NoPlace && !place.IsOnlyStep)];
        _isBoundary =
        [
            .. graph.Places.Select(
                (place, number) =>
                    roles[number].IsMapped
                    || place.Kind is not (PlaceKind.Field or PlaceKind.Capture or PlaceKind.Local)
            ),
        ];
        foreach (var service in new Services(graph).Find(roles))
            _isService[service] = _isStop[service] = true;
        StopAtLibraryObjects(FindValues());
        _caches = [.. _values.Keys.Select(holder => holder.Owner).Where(owner => owner != HeapGraph.Roots)];
    }

    /// <summary>Each holder's place, and the objects that it refers to. A library's cache comes once for each of its objects.</summary>
    public IEnumerable<(int Place, List<int> Values)> All =>
        from holder in _values
        group holder.Value by holder.Key.Place into owners
        from values in owners.Count() <= MaxSeparateCaches
            ? owners.ToList()
            :
            [
                [.. owners.SelectMany(one => one)],
            ]
        select (owners.Key, values);

    /// <summary>Whether an object is a library's cache itself.</summary>
    public bool IsLibraryCache(int node) => _caches.Contains(node);

    /// <summary>Whether the field of a holder refers to an object.</summary>
    public bool IsInField(int node) => _isInField[node];

    /// <summary>A service, its collection, or an object that the libraries keep alive by themselves, such as a logger.</summary>
    public bool IsStop(int node) => _isStop[node];

    /// <summary>Whether a reference belongs to a holder, or leads to code that only waits.</summary>
    public bool IsBoundary(int owner, Reference reference) =>
        _canBeBoundary[reference.Place] && (_isBoundary[reference.Place] || _isService[owner]);

    /// <returns>The collections among the values of fields.</returns>
    private HashSet<int> FindValues()
    {
        HashSet<int> collections = [];
        for (var owner = 0; owner < _graph.Count; owner++)
        {
            foreach (var reference in _graph.ReferencesOf(owner))
            {
                if (!IsBoundary(owner, reference) || IsOfLibrary(reference))
                    continue;
                var place = _graph.Places[reference.Place];
                var holder = (reference.Place, place.Kind == PlaceKind.LibraryCache ? owner : HeapGraph.Roots);
                if (!_values.TryGetValue(holder, out var values))
                    _values[holder] = values = [];
                _isInField[reference.Target] |= place.IsField;
                values.Add(reference.Target);
                if (_graph.TypeOf(reference.Target).IsLibraryCollection && place.IsField)
                {
                    collections.Add(reference.Target);
                    _isStop[reference.Target] |= _isService[owner];
                }
            }
        }

        return collections;
    }

    /// <param name="collections">These stay with their fields, also if a service container has them too.</param>
    private void StopAtLibraryObjects(HashSet<int> collections)
    {
        var kept = _graph.Reach(reference => IsKeptByLibrary(reference) && !collections.Contains(reference.Target));

        // A buffer leads nowhere, so a holder can have it although a pool or a stream refers to it.
        foreach (var node in kept)
            _isStop[node] |= _graph.TypeOf(node).HasReferences;
    }

    // A running method only uses an object, which may well be a part of a field's collection.
    private bool IsKeptByLibrary(Reference reference) =>
        IsOfLibrary(reference)
        && _graph.Places[reference.Place].RootKind != RootKind.Stack
        && !_graph.TypeOf(reference.Target).IsOwn;

    private bool IsOfLibrary(Reference reference) => _graph.Places[reference.Place].IsOfLibrary;
}
