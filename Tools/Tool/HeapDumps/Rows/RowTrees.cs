using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Cuts the tree of paths wherever the row changes, and weighs each branch. It is outdated once a row changes.</summary>
internal sealed class RowTrees
{
    private readonly Row?[] _rowOf;
    private readonly long[] _bytes;

    public RowTrees(HeapGraph graph, RootTree paths, Row?[] rowOf)
    {
        (Graph, Paths, _rowOf, _bytes) = (graph, paths, rowOf, new long[graph.Count]);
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

    public Row RowOf(int node) => _rowOf[node]!;

    /// <summary>Its path enters its row here.</summary>
    public bool IsTop(int node) =>
        Paths.ParentOf(node) is var parent && (parent == HeapGraph.Roots || _rowOf[parent] != _rowOf[node]);

    /// <summary>The bytes of an object and of those below it, within its row.</summary>
    public long BytesOf(int node) => _bytes[node];

    /// <summary>A child comes once for each reference that its parent has to it.</summary>
    public IEnumerable<int> ChildrenOf(int node)
    {
        foreach (var reference in Graph.ReferencesOf(node))
        {
            if (Paths.ParentOf(reference.Target) == node && _rowOf[reference.Target] == _rowOf[node])
                yield return reference.Target;
        }
    }
}
