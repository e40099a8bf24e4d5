using System.Runtime.InteropServices;

namespace MemTrace.Tool.HeapDumps.Graph;

/// <summary>One path from a root to each live object: the shortest among those that explain best why it is alive.</summary>
/// <remarks>It is no dominator tree. That gives shared objects to a common ancestor, which is seldom the one to change.</remarks>
internal sealed class RootTree
{
    private const int NotReached = -1;

    private readonly Edge[] _edges;
    private readonly List<int> _order;

    /// <param name="graph">The objects.</param>
    /// <param name="isDetour">Whether a reference of an object should be on a path only if no other leads to its target.</param>
    public RootTree(HeapGraph graph, Func<int, Reference, bool> isDetour)
    {
        (_edges, _order) = (new Edge[graph.Count], new(graph.Count));
        Array.Fill(_edges, new(NotReached, HeapGraph.NoPlace));
        Queue<(int Owner, Reference Reference)> detours = [];
        List<Reference> roots = [];
        foreach (var root in graph.ReferencesOf(HeapGraph.Roots))
            roots.Add(root);

        // A stack changes at any moment, and an object that waits for its finalizer refers to live ones too. So those come later.
        var ofKind = roots.ToLookup(root => graph.Places[root.Place].RootKind);
        Start(roots.Where(root => graph.Places[root.Place].RootKind is not (RootKind.Stack or RootKind.Finalizer)));
        Start(ofKind[RootKind.Stack]);
        TakeDetours();
        Start(ofKind[RootKind.Finalizer]);
        TakeDetours();

        void Start(IEnumerable<Reference> some)
        {
            var first = _order.Count;
            foreach (var root in some)
                Follow(HeapGraph.Roots, root);
            Expand(first);
        }

        void TakeDetours()
        {
            while (detours.TryDequeue(out var detour))
            {
                var first = _order.Count;
                if (!IsReached(detour.Reference.Target))
                    Add(detour.Owner, detour.Reference);
                Expand(first);
            }
        }

        void Expand(int first)
        {
            for (var index = first; index < _order.Count; index++)
            {
                foreach (var reference in graph.ReferencesOf(_order[index]))
                    Follow(_order[index], reference);
            }
        }

        void Follow(int owner, Reference reference)
        {
            if (IsReached(reference.Target))
                return;
            if (isDetour(owner, reference))
                detours.Enqueue((owner, reference));
            else
                Add(owner, reference);
        }
    }

    /// <summary>All objects but <see cref="HeapGraph.Roots"/>. Each comes after its parent.</summary>
    public ReadOnlySpan<int> Order => CollectionsMarshal.AsSpan(_order);

    public int ParentOf(int node) => _edges[node].Parent;

    /// <summary>The reference by which its parent has an object.</summary>
    public Reference ReferenceTo(int node) => new(node, _edges[node].Place);

    /// <summary>An object, its parent, and so on up to the object that a root refers to.</summary>
    public IEnumerable<int> UpFrom(int node)
    {
        for (; node != HeapGraph.Roots; node = ParentOf(node))
            yield return node;
    }

    private bool IsReached(int node) => _edges[node].Parent != NotReached;

    private void Add(int owner, Reference reference)
    {
        _edges[reference.Target] = new(owner, reference.Place);
        _order.Add(reference.Target);
    }

    private readonly record struct Edge(int Parent, int Place);
}
