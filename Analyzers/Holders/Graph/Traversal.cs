namespace MemTrace.Analyzers.Holders.Graph;

internal static class Traversal
{
    /// <summary>The starts, and all that can be reached from them. Cycles are allowed.</summary>
    public static HashSet<T> From<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> successors)
    {
        var seen = new HashSet<T>();
        var pending = new Queue<T>(starts.Where(seen.Add));
        while (pending.Count > 0)
        {
            foreach (var next in successors(pending.Dequeue()).Where(seen.Add))
                pending.Enqueue(next);
        }

        return seen;
    }

    /// <summary>The value of a key, which is computed when it is first needed.</summary>
    public static TValue GetOrCompute<TKey, TValue>(
        this Dictionary<TKey, TValue> table,
        TKey key,
        Func<TKey, TValue> compute
    )
        where TKey : notnull => table.TryGetValue(key, out var known) ? known : table[key] = compute(key);

    public static List<TValue> ListAt<TKey, TValue>(this Dictionary<TKey, List<TValue>> table, TKey key)
        where TKey : notnull => table.GetOrCompute(key, static _ => []);
}
