using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>The first seeds of <see cref="RecountSurvey"/>.</summary>
public sealed class RecountedEngineTests
{
    [Fact, LongTest]
    public async Task Engines_GetNoFalseWarning_NoWrongFix_AndNoSilentDrift()
    {
        var seeds = await Task.WhenAll(Enumerable.Range(0, 16).Select(EngineJudgement.OfSeedAsync));

        EngineJudgement[] all = [.. seeds.SelectMany(pair => pair)];
        Assert.All(all, one => Assert.False(one.IsFailure || one.Outcome == EngineOutcome.Silent, one.ToString()));

        // Refusing every fix would pass otherwise.
        var repaired = all.Where(one => one.Outcome == EngineOutcome.Repaired).SelectMany(one => one.Verdict.Warnings);
        Assert.Superset(new HashSet<string> { "MT1010", "MT2008" }, repaired.ToHashSet());
    }

    /// <summary>Shapes that few seeds have. A change to the generator needs new seeds for them.</summary>
    [Theory, LongTest]
    [InlineData(15, "a budget is refunded for a field that it never charged", nameof(EngineOutcome.Refused))]
    [InlineData(26, "a lease of the budget counts a reply beside a queue", nameof(EngineOutcome.Repaired))]
    [InlineData(207, "a new count would hide the next field", nameof(EngineOutcome.Repaired))]
    [InlineData(228, "the disposal has the same wrong amount", nameof(EngineOutcome.Refused))]
    [InlineData(251, "a stored cost is assigned to the counter", nameof(EngineOutcome.Undecided))]
    [InlineData(254, "views that may be slices move to an uncounted field", nameof(EngineOutcome.Repaired))]
    [InlineData(581, "a move replaces another element", nameof(EngineOutcome.Refused))]
    [InlineData(840, "a record moves between two counters", nameof(EngineOutcome.Repaired))]
    [InlineData(893, "a count passes through a stage without updates", nameof(EngineOutcome.Refused))]
    [InlineData(998, "a constant is added to a trace for each element", nameof(EngineOutcome.Undecided))]
    [InlineData(1005, "the sum of one field is beside the clearing of another", nameof(EngineOutcome.Repaired))]
    [InlineData(1033, "a guessed size would make the counter undecided", nameof(EngineOutcome.Refused))]
    [InlineData(1066, "a second read gives the element that moves", nameof(EngineOutcome.Repaired))]
    [InlineData(1121, "leases are disposed in a copy of their queue", nameof(EngineOutcome.Repaired))]
    [InlineData(1311, "the removals from a later stage disagree", nameof(EngineOutcome.Repaired))]
    [InlineData(1383, "a stage has both a cost and a length", nameof(EngineOutcome.Repaired))]
    [InlineData(1424, "the only addition is an assignment", nameof(EngineOutcome.Undecided))]
    [InlineData(1707, "an uncounted field is subtracted already", nameof(EngineOutcome.Refused))]
    public async Task RareShape_IsAccepted_AndItsTwinGetsNoWrongFix(int seed, string shape, string outcomeOfTwin)
    {
        EngineJudgement[] pair = await EngineJudgement.OfSeedAsync(seed);

        TestContext.Current.TestOutputHelper!.WriteLine($"{shape}\n{pair[0]}\n{pair[1]}");
        Assert.Equal([nameof(EngineOutcome.Accepted), outcomeOfTwin], pair.Select(one => $"{one.Outcome}"));
    }
}
