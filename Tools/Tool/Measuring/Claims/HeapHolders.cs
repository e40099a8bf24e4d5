using MemTrace.Tool.Measuring.Graph;

namespace MemTrace.Tool.Measuring.Claims;

/// <summary>Finds the references at which claims start, and the objects at which they stop.</summary>
internal sealed class HeapHolders
{
    private readonly HeapGraph _graph;
    private readonly bool[] _isService;
    private readonly bool[] _isStop;

    /// <summary>For each place, whether it ends a claim whatever object has it.</summary>
    private readonly bool[] _isBoundary;

    public HeapHolders(HeapGraph graph, IReadOnlyList<PlaceRole> roles)
    {
        (_graph, _isService, _isStop) = (graph, new bool[graph.Count], new bool[graph.Count]);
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
    }

    /// <summary>For each holder's place, the objects that it refers to.</summary>
    public SortedDictionary<int, List<int>> Values { get; } = [];

    /// <summary>A service, its collection, or an object that the libraries keep alive by themselves, such as a logger.</summary>
    public bool IsStop(int node) => _isStop[node];

    /// <summary>Whether a reference belongs to a holder, or leads to code that only waits.</summary>
    public bool IsBoundary(int owner, Reference reference) =>
        reference.Place != HeapGraph.NoPlace && (_isBoundary[reference.Place] || _isService[owner]);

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
                if (!Values.TryGetValue(reference.Place, out var values))
                    Values[reference.Place] = values = [];
                values.Add(reference.Target);
                if (_graph.TypeOf(reference.Target).IsLibraryCollection && _graph.Places[reference.Place].IsField)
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
        var kept = _graph.Reach(reference =>
            IsOfLibrary(reference) && !_graph.TypeOf(reference.Target).IsOwn && !collections.Contains(reference.Target)
        );

        // A buffer leads nowhere, so a holder can have it although a pool or a stream refers to it.
        foreach (var node in kept)
            _isStop[node] |= _graph.TypeOf(node).HasReferences;
    }

    private bool IsOfLibrary(Reference reference) => _graph.Places[reference.Place].Kind == PlaceKind.Library;
}
