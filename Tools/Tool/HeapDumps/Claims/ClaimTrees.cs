using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Claims;

/// <summary>Cuts the tree of paths wherever the claim changes, and weighs each branch. It is outdated once a claim changes.</summary>
internal sealed class ClaimTrees
{
    private readonly Claim?[] _claimOf;
    private readonly long[] _bytes;

    public ClaimTrees(HeapGraph graph, RootTree paths, Claim?[] claimOf)
    {
        (Graph, Paths, _claimOf, _bytes) = (graph, paths, claimOf, new long[graph.Count]);
        for (var index = paths.Order.Length - 1; index >= 0; index--)
        {
            var node = paths.Order[index];
            _bytes[node] += graph.SizeOf(node);
            if (!IsTop(node))
                _bytes[paths.ParentOf(node)] += _bytes[node];
        }
    }

    public HeapGraph Graph { get; }

    public RootTree Paths { get; }

    public Claim ClaimOf(int node) => _claimOf[node]!;

    /// <summary>Its path enters its claim here.</summary>
    public bool IsTop(int node) =>
        Paths.ParentOf(node) is var parent && (parent == HeapGraph.Roots || _claimOf[parent] != _claimOf[node]);

    /// <summary>The bytes of an object and of those below it, within its claim.</summary>
    public long BytesOf(int node) => _bytes[node];

    /// <summary>A child comes once for each reference that its parent has to it.</summary>
    public IEnumerable<int> ChildrenOf(int node)
    {
        foreach (var reference in Graph.ReferencesOf(node))
        {
            if (Paths.ParentOf(reference.Target) == node && _claimOf[reference.Target] == _claimOf[node])
                yield return reference.Target;
        }
    }
}
