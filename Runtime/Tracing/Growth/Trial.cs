namespace MemTrace;

/// <summary>Tells what grows with the work from what other tests add at the same time. Not thread-safe.</summary>
/// <remarks>
/// The last interval is run in eight parts of two lengths. After each, the test waits as long as the part took. What the work
/// leaves behind follows the number of runs, and stands still in those pauses. What others leave does neither.
/// But what the test's own roots keep is the work's, even if it follows the clock.
/// </remarks>
/// <param name="start">The runs before that interval.</param>
/// <param name="end">The runs after it.</param>
/// <param name="first">The census at its start.</param>
internal sealed class Trial(int start, int end, Census first)
{
    // A walk that meets a change spoils the part before it and the one after it.
    private const int PartsThatMustAgree = 6;
    private const double PaceTolerance = 0.25;

    private static readonly int[] s_sixteenths = [1, 4, 5, 8, 9, 12, 13, 16];

    private readonly List<Census> _censuses = [first];

    /// <summary>The runs after which each part ends.</summary>
    public int[] Stops { get; } =
        Array.ConvertAll(s_sixteenths, share => start + (int)Math.Ceiling((end - start) * (share / 16.0)));

    /// <summary>Takes one census after each part, and one after its pause.</summary>
    public void Add(Census census) => _censuses.Add(census);

    /// <summary>Whether the work is the cause of some steady growth.</summary>
    public bool Confirms(TypeHistory growing)
    {
        Part[] parts = Read(growing.Key, growing.PilesUp ? figures => figures.Count : figures => figures.UsedBytes);
        if (growing.MayFollowTheClock && GrowsInPauses(parts))
            return true;
        if (!growing.Grows)
            return false;
        if (FollowsTheRuns(parts) || FillsWithTheRuns(growing))
            return true;

        // A leak can also come in rare steps, or lag behind the work. What other tests can reach needs more proof of that.
        bool restsInPauses = Array.TrueForAll(parts, part => part.Rests);
        if (growing.Key.IsShared)
            return restsInPauses && growing.IsEven && GrowsInMostParts(parts);

        bool growsInSteps = restsInPauses && (growing.IsEven || GrowsInMostParts(parts));
        bool catchesUpInPauses = growing.IsLinear;
        return growsInSteps || catchesUpInPauses;
    }

    // An array that doubles takes one step in a trial. If another test fills it, that step can still fall into a part.
    private bool FillsWithTheRuns(TypeHistory growing) =>
        growing.IsDoublingArray && FollowsTheRuns(Read(growing.Key, figures => figures.Bytes - figures.EmptyTailBytes));

    private bool GrowsInMostParts(Part[] parts)
    {
        double meanPace = (double)parts.Sum(part => part.InWork) / (end - start);
        return meanPace > 0 && parts.Count(part => part.Pace >= meanPace / 4) >= PartsThatMustAgree;
    }

    // A queue whose length only varies falls more often than the one time that a spoiled walk explains.
    private static bool GrowsInPauses(Part[] parts) =>
        parts.Count(part => part.Total > 0) >= PartsThatMustAgree
        && parts.Count(part => part.Total < 0) <= 1
        && 4 * parts.Sum(part => part.InPause) >= parts.Sum(part => part.Total);

    private static bool FollowsTheRuns(Part[] parts)
    {
        double median = parts.Select(part => part.Pace).Order().ElementAt(parts.Length / 2);
        return median > 0 && parts.Count(part => HasTheMedianPace(part) && part.SlowsDown) >= PartsThatMustAgree;

        bool HasTheMedianPace(Part part) => Math.Abs(part.Pace - median) <= PaceTolerance * median;
    }

    private Part[] Read(CensusKey key, Func<CensusFigures, long> figure)
    {
        long[] values = [.. _censuses.Select(census => figure(census[key]))];
        return
        [
            .. Stops.Select(
                (stop, at) =>
                    new Part(
                        stop - (at == 0 ? start : Stops[at - 1]),
                        values[2 * at + 1] - values[2 * at],
                        values[2 * at + 2] - values[2 * at + 1]
                    )
            ),
        ];
    }

    /// <summary>What a figure has gained in some runs, and in the pause after them.</summary>
    private readonly record struct Part(int Runs, long InWork, long InPause)
    {
        public long Total => InWork + InPause;

        public double Pace => (double)(InWork - Math.Max(0, InPause)) / Runs;

        public bool SlowsDown => 2 * InPause <= InWork;

        public bool Rests => 8 * InPause <= Math.Max(0, InWork);
    }
}
