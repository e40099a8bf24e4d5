namespace MemTrace;

/// <summary>A figure after several numbers of runs. An interval lies between two of those.</summary>
/// <param name="runs">The numbers of runs, in rising order.</param>
/// <param name="values">The figure after each.</param>
internal readonly struct Series(int[] runs, long[] values)
{
    // A figure that only varies rises three times in a row in one of 24 measurements, but rarely at one pace.
    private const int FastestToSlowest = 2;

    /// <summary>The change for each run, in each interval.</summary>
    public IEnumerable<double> Paces => Enumerable.Range(0, values.Length - 1).Select(PaceIn);

    /// <summary>The pace of the last interval, which is the furthest from the warm-up.</summary>
    public double LastPace => PaceIn(values.Length - 2);

    /// <summary>The change for each run, over all intervals.</summary>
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

    /// <summary>Whether it rises in every interval, or falls in every one, at about the same pace.</summary>
    public bool IsEven => AreAlike([.. Paces]);

    /// <summary>Whether it changes about in proportion to another series, in the intervals in which that one changes. There must be one.</summary>
    public bool Follows(Series other) =>
        AreAlike([.. Paces.Zip(other.Paces).Where(pair => pair.Second != 0).Select(pair => pair.First / pair.Second)]);

    private static bool AreAlike(double[] numbers) =>
        (numbers.Min() > 0 && numbers.Max() <= FastestToSlowest * numbers.Min())
        || (numbers.Max() < 0 && numbers.Min() >= FastestToSlowest * numbers.Max());

    private double PaceIn(int interval) => Pace(interval, interval + 1);

    private double Pace(int from, int to) => (double)((Int128)values[to] - values[from]) / (runs[to] - runs[from]);
}
