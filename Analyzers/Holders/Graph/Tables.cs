namespace MemTrace.Analyzers.Holders.Graph;

internal static class Tables
{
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
