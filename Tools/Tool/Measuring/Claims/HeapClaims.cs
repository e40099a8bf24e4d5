using MemTrace.Tool.Measuring.Graph;

namespace MemTrace.Tool.Measuring.Claims;

/// <summary>Gives each live object to exactly one claim, so that the claims add up to the live heap.</summary>
/// <remarks>
/// Holders claim in turns, and a claim stops at other holders. What several holders of one turn reach is a joint claim, so their
/// order changes nothing. An object that no holder reaches goes with the shortest path from a root.
/// </remarks>
internal sealed class HeapClaims
{
    private readonly HeapGraph _graph;
    private readonly PlaceRole[] _roles;
    private readonly HeapHolders _holders;
    private readonly Claim?[] _claimOf;

    /// <summary>For each object, the last holder's place whose walk has seen it.</summary>
    private readonly int[] _seenBy;

    private readonly Claim[] _ofPlaces;
    private readonly Dictionary<Place, Claim> _ofLibraries = [];
    private readonly List<Claim> _joint = [];

    private HeapClaims(HeapGraph graph, Func<Place, PlaceRole> roleOf)
    {
        (_graph, _roles) = (graph, [.. graph.Places.Select(roleOf)]);
        (_claimOf, _seenBy) = (new Claim?[graph.Count], new int[graph.Count]);
        _holders = new(graph, _roles);
        _ofPlaces = [.. graph.Places.Select((place, number) => new Claim([place], _roles[number].Turn))];
    }

    private Claim OfLibraries => _ofPlaces[HeapGraph.NoPlace];

    /// <summary>The claims that have or share any bytes.</summary>
    public static List<Claim> Of(HeapGraph graph, Func<Place, PlaceRole> roleOf) => new HeapClaims(graph, roleOf).Run();

    private List<Claim> Run()
    {
        foreach (var (place, values) in _holders.Values.OrderBy(holder => _roles[holder.Key].Turn))
            Walk(place, values);
        ClaimTheRest();
        for (var node = 0; node < _graph.Count; node++)
            _claimOf[node]!.Bytes += _graph.SizeOf(node);
        return
        [
            .. _ofPlaces
                .Concat(_joint)
                .Concat(_ofLibraries.Values)
                .Where(claim => claim.Bytes + claim.CachedBytes + claim.SharedBytes > 0),
        ];
    }

    private void Walk(int place, List<int> values)
    {
        var claim = _ofPlaces[place];
        Dictionary<Claim, Claim> jointWith = [];
        Stack<int> pending = [];
        foreach (
            var value in values.Where(value => !_holders.IsStop(value) || _graph.TypeOf(value).IsLibraryCollection)
        )
            Visit(value);
        while (pending.TryPop(out var node))
        {
            Take(node, claim, jointWith);
            foreach (var reference in _graph.ReferencesOf(node))
            {
                if (!_holders.IsStop(reference.Target) && !_holders.IsBoundary(node, reference))
                    Visit(reference.Target);
            }
        }

        void Visit(int node)
        {
            if (_seenBy[node] != place)
                pending.Push(node);
            _seenBy[node] = place;
        }
    }

    private void Take(int node, Claim claim, Dictionary<Claim, Claim> jointWith)
    {
        if (_claimOf[node] is not { } earlier)
        {
            _claimOf[node] = claim;
        }
        else if (earlier.Turn == claim.Turn)
        {
            if (!jointWith.TryGetValue(earlier, out var joint))
                _joint.Add(jointWith[earlier] = joint = new([.. earlier.Places, .. claim.Places], claim.Turn));
            _claimOf[node] = joint;
        }
        else if (earlier.Turn == ClaimTurn.Caches)
        {
            claim.CachedBytes += _graph.SizeOf(node);
        }
        else
        {
            claim.SharedBytes += _graph.SizeOf(node);
        }
    }

    private void ClaimTheRest()
    {
        var isSeen = new bool[_graph.Count];
        Queue<int> pending = new([HeapGraph.Roots]);
        _claimOf[HeapGraph.Roots] = OfLibraries;
        while (pending.TryDequeue(out var owner))
        {
            foreach (var reference in _graph.ReferencesOf(owner))
            {
                if (isSeen[reference.Target])
                    continue;
                isSeen[reference.Target] = true;
                pending.Enqueue(reference.Target);
                _claimOf[reference.Target] ??= InLibraryOf(reference.Target, ClaimBehind(owner, reference));
            }
        }
    }

    /// <summary>The first field on the path, else its last variable, else the libraries.</summary>
    private Claim ClaimBehind(int owner, Reference reference)
    {
        var above = _claimOf[owner]!;
        var kind = above.Places[0].Kind;
        var isLibraryObject = _holders.IsStop(reference.Target) && !_graph.TypeOf(reference.Target).IsOwn;
        if (isLibraryObject && kind != PlaceKind.Library)
            return OfLibraries;

        var isOnlyInVariable = kind is PlaceKind.Capture or PlaceKind.Local && !_graph.TypeOf(owner).IsOwn;
        var namesPlace = _holders.IsBoundary(owner, reference) || kind == PlaceKind.Library || isOnlyInVariable;
        return reference.Place != HeapGraph.NoPlace && namesPlace ? _ofPlaces[reference.Place] : above;
    }

    /// <summary>Among the libraries, an object starts the claim of its own namespace. So a pool's buffers are named by that pool.</summary>
    private Claim InLibraryOf(int node, Claim claim)
    {
        if (claim.Places[0].Kind != PlaceKind.Library || _graph.TypeOf(node).Library is not { } library)
            return claim;
        if (!_ofLibraries.TryGetValue(library, out var own))
            _ofLibraries[library] = own = new([library], claim.Turn);
        return own;
    }
}
