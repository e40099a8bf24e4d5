namespace MemTrace.Analyzers.Contracts.Lookup;

internal static class Preference
{
    /// <summary>The candidates that meet the condition, or all of them if none does.</summary>
    public static List<T> Prefer<T>(this IEnumerable<T> candidates, Func<T, bool> condition)
    {
        var all = candidates.ToList();
        return all.Count > 1 && all.FindAll(candidate => condition(candidate)) is [_, ..] preferred ? preferred : all;
    }
}
