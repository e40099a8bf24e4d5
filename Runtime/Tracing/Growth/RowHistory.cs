namespace MemTrace;

/// <summary>The censuses of one measurement, and which objects may still be growing. Not thread-safe.</summary>
internal sealed class RowHistory
{
    private const int JudgedStops = 4;

    // Half of what the slowest growth that is reported adds with each run.
    private const double SuspectBytesPerRun = 0.5;

    // The rest of the heap has the noise of the whole process. This is still less than any object.
    private const double SuspectBytesPerRunInRest = 20;

    // What the test's own objects gain with the clock does not rise with the length of an interval.
    private const int MostRunsThatRaiseTheBar = 128;

    private readonly List<Stop> _stops = [];
    private readonly HashSet<CensusKey> _ofOtherTests = [];

    /// <summary>After how many runs the censuses that are judged were taken.</summary>
    public int[] Runs => [.. Judged.Select(stop => stop.Runs)];

    public Census Last => _stops[^1].Census;

    /// <summary>The objects that have risen in every interval, or by one for each run in the last two, or in rare steps.</summary>
    public IReadOnlySet<CensusKey> Suspects => _stops[^1].Suspects!;

    /// <summary>The suspects beyond the test's own roots that have gained in the last interval, with those bytes.</summary>
    public Dictionary<CensusKey, long> SharedGains =>
        Suspects
            .Select(key => (Key: key, Bytes: Last.GainOf(key, _stops[^2].Census)))
            .Where(gain => gain.Key.IsShared && gain.Bytes > 0)
            .ToDictionary();

    private IEnumerable<Stop> Judged => _stops.TakeLast(JudgedStops);

    /// <summary>Takes a census, in place of the last one if no work has run since.</summary>
    /// <remarks>A walk that meets a change can miss a part of a collection. So it takes two walks to slow a suspect down.</remarks>
    public void Observe(int runs, Func<Census> take)
    {
        _stops.RemoveAll(stop => stop.Runs == runs);
        _stops.Add(new(runs, take()));
        if (_stops.Count == 1)
            return;

        IReadOnlyCollection<CensusKey> earlier = (IReadOnlyCollection<CensusKey>?)_stops[^2].Suspects
            ?? _stops[^2].Census.Figures.Keys;
        if (earlier.Where(HasSlowedDown).ToArray() is [_, ..] doubtful)
        {
            Census again = take();
            foreach (CensusKey key in doubtful.Where(key => again[key].Bytes > Last[key].Bytes))
                Last.Figures[key] = again[key];
        }

        FindSuspects();
    }

    /// <summary>Takes these objects for those of other tests from now on.</summary>
    public void Clear(CensusKey[] ofOtherTests)
    {
        _ofOtherTests.UnionWith(ofOtherTests);
        FindSuspects();
    }

    /// <summary>The suspects that grow steadily, with the runs or perhaps with the clock.</summary>
    public TypeHistory[] FindGrowth() =>
        [
            .. Suspects
                .Select(key => HistoryOf(key, census => census[key]))
                .Where(type => (type.Grows || type.MayFollowTheClock) && !IsRoundingOfOthers(type)),
        ];

    /// <summary>The bytes for each run by which the rows explain the last interval of a count.</summary>
    /// <param name="count">The count at each census. It changes in the last interval.</param>
    /// <param name="growing">What may grow with the work. Other tests' objects must hide no lost release.</param>
    public double Explain(Series count, IReadOnlySet<CensusKey> growing)
    {
        CensusKey[] keys =
        [
            .. CountableKeys()
                .Where(key => !key.IsShared || growing.Contains(key) || CountableOf([key]).Follows(count)),
        ];

        // One row can grow while another shrinks. And an object that two rows share can go from one to the other.
        return Math.Max(
            keys.Sum(key => CountableOf([key]).Explain(count)),
            keys.GroupBy(key => key.Type).Sum(same => CountableOf([.. same]).Explain(count))
        );
    }

    /// <summary>The largest <see cref="TypeHistory.LastPaceIn"/> of any objects of the test's own roots, steady or not.</summary>
    public double FindFastest(int direction) =>
        CountableKeys()
            .Where(key => !key.IsShared)
            .Select(key => CountableOf([key]).LastPaceIn(direction))
            .DefaultIfEmpty()
            .Max();

    // The size of an object is computed without the padding between its fields, which thus lands in the rest of the heap.
    private bool IsRoundingOfOthers(TypeHistory type) =>
        type.Key == CensusKey.Rest
        && 4 * type.LastPaceIn(1) < PaceOf(stop: ^1, census => census.WalkedBytes - census.RecordBytes);

    private bool HasSlowedDown(CensusKey key) =>
        BytesPaceOf(key, stop: ^1) < (_stops.Count > 2 ? BytesPaceOf(key, stop: ^2) / 2 : 0);

    private void FindSuspects() =>
        _stops[^1].Suspects = [.. Last.Figures.Keys.Where(IsSuspect).Concat(FindRareSteps()).Except(_ofOtherTests)];

    // The first intervals are too short for a rare leak, so they count as one. Beside another test, a single step proves nothing.
    private IEnumerable<CensusKey> FindRareSteps()
    {
        if (_stops.Count != JudgedStops)
            return [];

        (Census first, double least) = (_stops[0].Census, SuspectBytesPerRun * (_stops[^1].Runs - _stops[0].Runs));
        return from key in first.Figures.Keys.Union(Last.Figures.Keys)
            where key != CensusKey.Rest && (!key.IsShared || _ofOtherTests.Count == 0)
            group key by key.IsShared into total
            where total.Sum(key => Last[key].UsedBytes - first[key].UsedBytes) >= least
            from key in total
            where Last.GainOf(key, first) >= least
            select key;
    }

    private bool HasRisen(CensusKey key)
    {
        int runs = _stops[^1].Runs - _stops[^2].Runs;
        double pace = key == CensusKey.Rest ? SuspectBytesPerRunInRest : SuspectBytesPerRun;
        return Last.GainOf(key, _stops[^2].Census)
            >= pace * (key.IsShared ? runs : Math.Min(runs, MostRunsThatRaiseTheBar));
    }

    private bool IsSuspect(CensusKey key) =>
        HasRisen(key)
        && (
            _stops[^2].Suspects?.Contains(key) != false
            || (LeavesAnObjectEachRun(key, stop: ^1) && LeavesAnObjectEachRun(key, stop: ^2))
        );

    private bool LeavesAnObjectEachRun(CensusKey key, Index stop) =>
        key == CensusKey.Rest
            ? BytesPaceOf(key, stop) >= SuspectBytesPerRunInRest
            : PaceOf(stop, census => census[key].Count) >= 1;

    private double BytesPaceOf(CensusKey key, Index stop) =>
        Math.Max(PaceOf(stop, census => census[key].Bytes), PaceOf(stop, census => census[key].UsedBytes));

    private double PaceOf(Index stop, Func<Census, long> figure)
    {
        (Stop before, Stop after) = (_stops[stop.GetOffset(_stops.Count) - 1], _stops[stop]);
        return (double)(figure(after.Census) - figure(before.Census)) / (after.Runs - before.Runs);
    }

    // The counts leave out watches and entry caches, so their bytes explain nothing.
    private IEnumerable<CensusKey> CountableKeys() =>
        Judged
            .SelectMany(stop => stop.Census.Figures.Keys)
            .Distinct()
            .Where(key => !HolderNames.IsExact(key.Row) && key != CensusKey.Rest);

    private TypeHistory CountableOf(CensusKey[] keys) => HistoryOf(keys[0], census =>
        {
            CensusFigures sum = keys.Aggregate(default(CensusFigures), (all, key) => all + census[key]);
            return sum with { Bytes = sum.Bytes - sum.WatchedBytes };
        });

    private TypeHistory HistoryOf(CensusKey key, Func<Census, CensusFigures> read) =>
        new(key, Runs, [.. Judged.Select(stop => read(stop.Census))]);

    private sealed record Stop(int Runs, Census Census)
    {
        /// <summary>Null at the first stop, where everything is one.</summary>
        public HashSet<CensusKey>? Suspects { get; set; }
    }
}
