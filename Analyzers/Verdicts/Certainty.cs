using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>
/// Decides whether a fault can really happen. At an exact fork, one successor must lead to the fault. At an inexact fork,
/// every successor must, because it is not known which of them are possible. Loops are assumed to end.
/// </summary>
internal sealed class Certainty
{
    private readonly PathNode _start;
    private readonly List<PathNode> _nodes;
    private readonly HashSet<PathNode> _finishing;

    public Certainty(PathNode start)
    {
        _start = start;
        _nodes = Closure([start], node => node.Next);
        _finishing = [.. Closure(_nodes.Where(node => node.IsEnd), node => node.Previous)];
    }

    /// <summary>The first inexact fork that stands between the start and the faults. Null if a fault is certain.</summary>
    /// <param name="faults">The nodes at which the fault happens.</param>
    /// <param name="acquisitions">Where the copy is made. The author presumes that some path gets there.</param>
    /// <param name="isInexact">Which forks are inexact.</param>
    public PathNode? Obstacle(HashSet<PathNode> faults, HashSet<PathNode> acquisitions, Func<PathNode, bool> isInexact)
    {
        if (Closure(faults, node => node.Previous.Where(previous => !isInexact(previous))).Contains(_start))
            return null;
        HashSet<PathNode> leading = [.. Closure(faults, node => node.Previous)];
        HashSet<PathNode> acquiring = [.. Closure(acquisitions, node => node.Previous)];
        HashSet<PathNode> before =
        [
            .. Closure([_start], node => acquisitions.Contains(node) ? [] : node.Next)
                .Where(node =>
                    acquiring.Contains(node) && !acquisitions.Contains(node) && node.Doubt?.Reason != Widening.Reason
                ),
        ];

        // An acquisition is certain only by what follows it. Otherwise each copy could leave the fault to the next one.
        var certain = faults;
        for (var proven = faults.ToList(); proven.Count > 0; )
        {
            HashSet<PathNode> goals = [.. certain, .. proven];
            certain = [.. leading.Where(node => goals.Contains(node) || !acquisitions.Contains(node))];
            while (Attract(goals, certain) is var smaller && smaller.Count < certain.Count)
                certain = smaller;
            proven =
            [
                .. acquisitions.Where(node =>
                    !certain.Contains(node)
                    && node.Next.Exists(certain.Contains)
                    && (!isInexact(node) || LeadsOnlyTo(node, certain))
                ),
            ];
        }

        if (
            certain.Contains(_start)
            || (acquisitions.Any(certain.Contains) && acquisitions.Where(IsPossible).All(certain.Contains))
        )
            return null;
        var inexact = _nodes.FindAll(node => leading.Contains(node) && !certain.Contains(node) && isInexact(node));
        return inexact.Find(node => !LeadsOnlyTo(node, leading)) ?? inexact[0];

        // The nodes that lead to a goal without leaving the candidates. A loop may take its time.
        HashSet<PathNode> Attract(HashSet<PathNode> goals, HashSet<PathNode> candidates)
        {
            var found = new HashSet<PathNode>(goals);
            var pending = new Stack<PathNode>(goals);
            while (pending.Count > 0)
            {
                foreach (var node in pending.Pop().Previous)
                {
                    if (
                        candidates.Contains(node)
                        && (
                            !isInexact(node)
                            || LeadsOnlyTo(node, node.IsLoopTest || before.Contains(node) ? candidates : found)
                        )
                        && found.Add(node)
                    )
                        pending.Push(node);
                }
            }

            return found;
        }

        bool IsPossible(PathNode node) => _finishing.Contains(node) || leading.Contains(node);

        bool LeadsOnlyTo(PathNode node, HashSet<PathNode> nodes) =>
            node.Next.TrueForAll(next =>
                nodes.Contains(next) || !IsPossible(next) || (before.Contains(node) && !acquiring.Contains(next))
            );
    }

    private static List<PathNode> Closure(IEnumerable<PathNode> first, Func<PathNode, IEnumerable<PathNode>> neighbors)
    {
        var nodes = first.ToList();
        var seen = new HashSet<PathNode>(nodes);
        for (var i = 0; i < nodes.Count; i++)
            nodes.AddRange(neighbors(nodes[i]).Where(seen.Add));
        return nodes;
    }
}
