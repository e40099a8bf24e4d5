using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Finds the objects at which the bytes of a row gather.</summary>
/// <remarks>
/// The search descends into each large branch that stands out among its like. So it passes the only container of a program, and
/// stops above 800 contexts, however large each is. A chain counts as one object that has the children of all its links.
/// </remarks>
internal sealed class PileFinder
{
    /// <summary>A branch with this share of the bytes of its like is no mere element.</summary>
    private const double DominantShare = 0.7;

    /// <summary>The most references from one link of a chain to the next of the same type.</summary>
    private const int MaxPeriod = 32;

    private readonly RowTrees _trees;
    private readonly Func<Row, long> _minBytes;

    /// <summary>For each large object, whether it is in the chain of its parent.</summary>
    private readonly bool[] _continuesChain;

    /// <param name="trees">The rows so far.</param>
    /// <param name="minBytes">The size of the smallest pile in a row.</param>
    public PileFinder(RowTrees trees, Func<Row, long> minBytes)
    {
        (_trees, _minBytes, _continuesChain) = (trees, minBytes, new bool[trees.Graph.Count]);

        // Unrelated objects use collections of the same type, so those show no chain.
        foreach (var node in trees.Paths.Order)
        {
            if (IsLarge(node) && !trees.Graph.TypeOf(node).IsLibraryCollection)
                JoinAncestorOfSameType(node);
        }
    }

    /// <summary>The piles at and below an object. The bytes of one leave out the large branches that stand out below it.</summary>
    public IEnumerable<(int Head, long Bytes)> Below(int top)
    {
        Stack<int> pending = new([top]);
        while (pending.TryPop(out var head))
        {
            var branches = StandingOut(ChildrenOfChain(head));
            var gathered = _trees.BytesOf(head) - branches.Sum(_trees.BytesOf);
            if (gathered >= _minBytes(_trees.RowOf(head)))
                yield return (head, gathered);
            branches.ForEach(pending.Push);
        }
    }

    /// <summary>The large objects that have most bytes of those with their type and their place.</summary>
    /// <param name="siblings">It is enumerated up to twice, and may repeat an object.</param>
    public List<int> StandingOut(IEnumerable<int> siblings)
    {
        List<int> large = [.. siblings.Where(IsLarge).Distinct()];
        if (large.Count == 0)
            return large;
        var kinds = large.Select(KindOf).ToHashSet();
        var totals = siblings
            .Where(node => kinds.Contains(KindOf(node)))
            .Distinct()
            .AggregateBy(KindOf, 0L, (sum, node) => sum + _trees.BytesOf(node))
            .ToDictionary();
        return large.FindAll(node => _trees.BytesOf(node) >= totals[KindOf(node)] * DominantShare);
    }

    private (HeapType, int) KindOf(int node) => (_trees.Graph.TypeOf(node), _trees.Paths.ReferenceTo(node).Place);

    private bool IsLarge(int node) => _trees.BytesOf(node) >= _minBytes(_trees.RowOf(node));

    private IEnumerable<int> ChildrenOfChain(int head)
    {
        Stack<int> links = new([head]);
        HashSet<int> seen = [];
        while (links.TryPop(out var link))
        {
            seen.Clear();
            foreach (var child in _trees.ChildrenOf(link))
            {
                if (!_continuesChain[child])
                    yield return child;
                else if (seen.Add(child))
                    links.Push(child);
            }
        }
    }

    private void JoinAncestorOfSameType(int node)
    {
        var ancestor = node;
        for (var steps = 0; steps < MaxPeriod && !_trees.IsTop(ancestor); steps++)
        {
            ancestor = _trees.Paths.ParentOf(ancestor);
            if (_trees.Graph.TypeOf(ancestor) != _trees.Graph.TypeOf(node))
                continue;
            for (var link = node; link != ancestor; link = _trees.Paths.ParentOf(link))
                _continuesChain[link] = true;
            return;
        }
    }
}
