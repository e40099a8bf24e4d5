namespace MemTrace.Analyzers;

internal static class Graphs
{
    /// <summary>The first nodes and all that they lead to, the nearest first.</summary>
    public static List<T> Closure<T>(IEnumerable<T> first, Func<T, IEnumerable<T>> neighbors)
    {
        var seen = new HashSet<T>();
        var nodes = first.Where(seen.Add).ToList();
        for (var i = 0; i < nodes.Count; i++)
        {
            foreach (var next in neighbors(nodes[i]))
            {
                if (seen.Add(next))
                    nodes.Add(next);
            }
        }
        return nodes;
    }
}
