namespace MemTrace.Benchmarks;

/// <summary>Measures contenders in turns, so that a change in the machine's speed affects all of them.</summary>
internal static class Rounds
{
    public const int Count = 7;

    /// <returns>For each round, the result of each contender.</returns>
    public static TResult[][] Run<TContender, TResult>(TContender[] contenders, Func<TContender, TResult> measure) =>
        [
            .. Enumerable
                .Range(0, Count)
                .Select(_ => Array.ConvertAll(contenders, contender =>
                    {
                        GC.Collect();
                        return measure(contender);
                    })),
        ];

    /// <summary>The mean processor time of the whole process for one call.</summary>
    public static TimeSpan CpuTimeOf(Action action, int calls)
    {
        TimeSpan start = Environment.CpuUsage.TotalTime;
        for (int call = 0; call < calls; call++)
            action();
        return (Environment.CpuUsage.TotalTime - start) / calls;
    }

    public static double Median<T>(this T[] rounds, Func<T, double> select) =>
        rounds.Select(select).Order().ElementAt(rounds.Length / 2);

    /// <summary>The median of a ratio, with its lowest and highest value.</summary>
    public static string Ratio<T>(this T[] rounds, Func<T, double> select) =>
        $"{rounds.Median(select):F2} ({rounds.Min(select):F2} to {rounds.Max(select):F2})";
}
