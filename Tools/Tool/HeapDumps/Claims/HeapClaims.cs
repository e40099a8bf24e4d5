using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Claims;

/// <summary>Gives each live object to exactly one claim, so that the claims add up to the live heap.</summary>
/// <remarks>
/// Holders claim in turns, and a claim stops at other holders. What several holders of one turn reach is a joint claim, so their
/// order changes nothing. An object that no holder reaches goes with its path from a root: to the last holder
/// on it, else to the pile that it is in, else to a variable or a library.
/// </remarks>
internal sealed class HeapClaims
{
    private readonly HeapGraph _graph;
    private readonly PlaceRole[] _roles;
    private readonly HeapHolders _holders;
    private readonly Claim?[] _claimOf;

    /// <summary>For each object, the number of the last walk that has seen it.</summary>
    private readonly int[] _seenBy;

    private readonly Claim[] _ofPlaces;
    private readonly Dictionary<Place, Claim> _ofLibraries = [];
    private readonly List<Claim> _joint = [];
    private readonly List<Claim> _ofCaches = [];
    private int _walks;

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
        foreach (var (place, values) in _holders.All.OrderBy(holder => _roles[holder.Place].Turn))
            Walk(NewClaimFor(place), values);
        var paths = new RootTree(_graph, IsDetour);
        _claimOf[HeapGraph.Roots] = OfLibraries;
        foreach (var node in paths.Order)
            _claimOf[node] ??= ClaimBehind(paths.ParentOf(node), paths.ReferenceTo(node));
        DivideUnheld(paths);
        for (var node = 0; node < _graph.Count; node++)
            _claimOf[node]!.Bytes += _graph.SizeOf(node);
        ClaimContents.Describe(new(_graph, paths, _claimOf));
        return
        [
            .. _ofPlaces
                .Concat(_ofCaches)
                .Concat(_joint)
                .Concat(_ofLibraries.Values)
                .Where(claim => claim.Bytes + claim.CachedBytes + claim.SharedBytes > 0),
        ];
    }

    private Claim NewClaimFor(int place)
    {
        if (_graph.Places[place].Kind != PlaceKind.LibraryCache)
            return _ofPlaces[place];
        _ofCaches.Add(new([_graph.Places[place]], _roles[place].Turn));
        return _ofCaches[^1];
    }

    private void Walk(Claim claim, List<int> values)
    {
        var walk = ++_walks;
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
                else
                    NoteInnerHolders(claim, node, reference);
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
    private void NoteInnerHolders(Claim claim, int owner, Reference stop)
    {
        if (_holders.IsBoundary(owner, stop))
            claim.InnerHolders.Add(_graph.Places[stop.Place]);
        else if (_graph.TypeOf(stop.Target).IsOwn)
        {
            foreach (var field in _graph.ReferencesOf(stop.Target))
                claim.InnerHolders.Add(_graph.Places[field.Place]);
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

    /// <summary>A path should enter a claim by its holder, and reach the value of a program's field by that field.</summary>
    private bool IsDetour(int owner, Reference reference)
    {
        var isBoundary = _holders.IsBoundary(owner, reference);

        // A cache claims its own object if its entries refer back to it. The field that has the cache still names it best.
        if (_claimOf[reference.Target] is not { } claim || _holders.IsLibraryCache(reference.Target))
            return _holders.IsInField(reference.Target) && !(isBoundary && _graph.Places[reference.Place].IsField);
        if (isBoundary)
            return !claim.Places.Contains(_graph.Places[reference.Place]);
        if (_claimOf[owner] == claim)
            return false;
        var entersJointClaim = claim.Places.Count > 1 && _claimOf[owner]?.Turn == claim.Turn;
        return !entersJointClaim;
    }

    /// <summary>The last holder on the path, else its last variable. <see cref="OfLibraries"/> if it has neither.</summary>
    private Claim ClaimBehind(int owner, Reference reference)
    {
        var (above, place) = (_claimOf[owner]!, _graph.Places[reference.Place]);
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
        var trees = new ClaimTrees(_graph, paths, _claimOf);
        var piles = UnheldPiles.Find(trees);
        var followsParent = new bool[_graph.Count];
        foreach (var node in paths.Order)
            followsParent[node] = !trees.IsTop(node);

        // A parent comes first, so it has its last claim when its children ask.
        foreach (var node in paths.Order)
        {
            if (!_claimOf[node]!.IsUnheld)
                continue;
            var claim = _claimOf[followsParent[node] ? paths.ParentOf(node) : node]!;
            _claimOf[node] = piles.TryGetValue(node, out var place) ? _ofPlaces[place] : InLibraryOf(node, claim);
        }
    }

    /// <summary>Among the libraries, an object starts the claim of its own namespace. A pile keeps all that is below it.</summary>
    private Claim InLibraryOf(int node, Claim claim)
    {
        if (
            claim.Places[0] is not { Kind: PlaceKind.Library, Member: "" }
            || _graph.TypeOf(node).Library is not { } library
        )
            return claim;
        if (!_ofLibraries.TryGetValue(library, out var own))
            _ofLibraries[library] = own = new([library], claim.Turn);
        return own;
    }
}
