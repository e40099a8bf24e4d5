namespace MemTrace;

/// <summary>A figure after several numbers of runs. An interval lies between two of those, and its pace is the change for each run.</summary>
/// <param name="runs">The numbers of runs, in rising order.</param>
/// <param name="values">The figure after each.</param>
internal readonly struct Series(int[] runs, long[] values)
{
    // By how much two paces may differ. A figure that only varies rises three times in a row in one of 24 measurements.
    private const double SimilarFactor = 2;
    private const double EqualFactor = 1.03;

    public double[] Paces => [.. Enumerable.Range(0, values.Length - 1).Select(PaceIn)];

    /// <summary>The pace of the last interval, which is the furthest from the warm-up.</summary>
    public double LastPace => PaceIn(values.Length - 2);

    /// <summary>The pace over all intervals.</summary>
    public double MeanPace => Pace(0, values.Length - 1);

    /// <summary>Whether it rises in every interval.</summary>
    public bool Rises
    {
        get
        {
            for (int at = 1; at < values.Length; at++)
            {
                if (values[at] <= values[at - 1])
                    return false;
            }

            return true;
        }
    }

    /// <summary>Whether it rises in every interval, or falls in every one, at a similar pace.</summary>
    public bool IsEven => LastPace != 0 && AreWithin(SimilarFactor, Paces);

    /// <summary>Whether it is even, or changes in steps that are too rare for that. It then never turns, and is even over pairs of intervals.</summary>
    public bool IsSteady =>
        IsEven || (Paces.Min() * Paces.Max() >= 0 && new Series(EverySecond(runs), EverySecond(values)).IsEven);

    /// <summary>Whether it changes at one pace.</summary>
    public bool IsLinear => AreWithin(EqualFactor, Paces);

    /// <summary>Whether the last interval adds exactly twice as much as the one before, as an array that doubles does.</summary>
    public bool HasDoublingSteps => values[^1] - values[^2] == 2 * (values[^2] - values[^3]);

    public bool HasDoubled => values[^1] / 2 >= values[0];

    /// <summary>Whether it changes in proportion to another series, in the intervals in which that one changes. There must be one.</summary>
    public bool Follows(Series other) =>
        AreWithin(
            EqualFactor,
            [.. Paces.Zip(other.Paces).Where(pair => pair.Second != 0).Select(pair => pair.First / pair.Second)]
        );

    private static bool AreWithin(double factor, double[] numbers) =>
        (numbers.Min() > 0 && numbers.Max() <= factor * numbers.Min())
        || (numbers.Max() < 0 && numbers.Min() >= factor * numbers.Max());

    private static T[] EverySecond<T>(T[] items) => [.. items.Where((_, at) => at % 2 == 0)];

    private double PaceIn(int interval) => Pace(interval, interval + 1);

    private double Pace(int from, int to) => (double)((Int128)values[to] - values[from]) / (runs[to] - runs[from]);
}
