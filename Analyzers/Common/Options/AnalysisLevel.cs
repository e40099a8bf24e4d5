using System.Collections.Immutable;

namespace MemTrace.Analyzers.Common;

/// <summary>A value of <c>MemTraceAnalysisLevel</c>, with all that it changes. No other code compares levels by their names.</summary>
/// <remarks>
/// At a released level, a later release adds no warning and no MT5001. So whatever can add one is a property here, which only the
/// unreleased level turns on. <c>MemTrace.Analyzers.targets</c> names the levels too, to choose their severities.
/// </remarks>
internal sealed record AnalysisLevel(string Name)
{
    private const string LatestName = "latest";

    /// <summary>The level of a project that names none.</summary>
    public static readonly AnalysisLevel Default = new("0.8");

    private static readonly AnalysisLevel s_level09 = Default with
    {
        Name = "0.9",
        WarnsOfLateCounts = true,
        WarnsOfLimits = true,
        ShortensPaths = true,
        FollowsCopiesInDelegates = true,
        WarnsOfEncodings = true,
    };

    private static readonly AnalysisLevel s_level10 = s_level09 with
    {
        Name = "1.0",
        FindsEvictedEntries = true,
        ShowsCreatorOfCollection = true,
        FollowsAsyncCasts = true,
        WarnsOfBudgets = true,
        BoundsRetries = true,
        ChecksGaugedNumbers = true,
        FindsDoubledDifferences = true,
    };

    /// <summary>Oldest first.</summary>
    public static readonly ImmutableArray<AnalysisLevel> All = [Default, s_level09, s_level10];

    public static AnalysisLevel Latest => All[^1];

    /// <summary>For a message: <c>'0.8', '0.9', '1.0' or 'latest'</c>.</summary>
    public static string ValidNames => $"{string.Join(", ", All.Select(level => $"'{level.Name}'"))} or '{LatestName}'";

    /// <summary>MT1006 is a warning. It also shows a copy that waits in an owned collection, and a cached value that waits at an <c>await</c>.</summary>
    public bool WarnsOfLateCounts { get; private init; }

    /// <summary>A limit of the holder analysis is MT5002, and its crash is MT4004. Otherwise both are MT5001.</summary>
    public bool WarnsOfLimits { get; private init; }

    /// <summary>The holder analysis caps the distinct paths at a value, and shortens the others. Otherwise it caps facts, and drops the others.</summary>
    public bool ShortensPaths { get; private init; }

    /// <summary>A delegate that gets payload and another buffer may copy one into the other.</summary>
    public bool FollowsCopiesInDelegates { get; private init; }

    /// <summary>An annotation line that could not be decoded is always MT4001. Otherwise it can be MT4002, as a missing member is.</summary>
    public bool WarnsOfEncodings { get; private init; }

    /// <summary>An eviction is any code that takes an entry out of a cache's storage. Otherwise it is known only by its subtraction.</summary>
    public bool FindsEvictedEntries { get; private init; }

    /// <summary>The finding for a collection in several fields is at the one that creates it. Otherwise it is at each that is stored through.</summary>
    public bool ShowsCreatorOfCollection { get; private init; }

    /// <summary><c>Cast</c> and <c>OfType</c> pass payload on in an asynchronous query too. The other operators do so by their signatures.</summary>
    public bool FollowsAsyncCasts { get; private init; }

    /// <summary>A member whose paths use up their budget gets MT5002. Otherwise it gets MT5001.</summary>
    public bool WarnsOfBudgets { get; private init; }

    /// <summary>A member whose retry loop uses up its budget is explored again, with calls that fail only once.</summary>
    public bool BoundsRetries { get; private init; }

    /// <summary>A number that a gauge returns is compared with its collection, as a <c>[CountsMemory]</c> counter is.</summary>
    public bool ChecksGaugedNumbers { get; private init; }

    /// <summary>A counter that adds the difference of a replacement twice gets MT2008. Otherwise it can get MT5001.</summary>
    public bool FindsDoubledDifferences { get; private init; }

    /// <summary>Null if there is no such level.</summary>
    public static AnalysisLevel? Named(string? name) =>
        string.IsNullOrEmpty(name) ? Default
        : LatestName.Equals(name, StringComparison.OrdinalIgnoreCase) ? Latest
        : All.FirstOrDefault(level => level.Name == name);

    /// <summary><c>memtrace init</c> gives a cache with a limit an active line, whatever it stores. Otherwise that line is a comment.</summary>
    public bool AnnotatesLimitedCaches => All.IndexOf(this) >= All.IndexOf(s_level10);

    /// <summary>The level for code that is analyzed together. No project then gets a warning that its own level lacks.</summary>
    public static AnalysisLevel OldestOf(IEnumerable<AnalysisLevel> levels) =>
        All.Intersect(levels).FirstOrDefault() ?? Default;
}
