using MemTrace.Analyzers.Tests.Differential.Recounting;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>The first seeds of <see cref="RecountSurvey"/>.</summary>
public sealed class RecountedEngineTests
{
    [Fact]
    public async Task Engines_GetNoFalseWarning_NoWrongFix_AndNoSilentDrift()
    {
        LongTests.SkipUnlessEnabled();

        var seeds = await Task.WhenAll(Enumerable.Range(0, 16).Select(EngineJudgement.OfSeedAsync));

        EngineJudgement[] all = [.. seeds.SelectMany(pair => pair)];
        Assert.All(all, one => Assert.False(one.IsFailure || one.Outcome == EngineOutcome.Silent, one.ToString()));

        // Refusing every fix would pass otherwise.
        var repaired = all.Where(one => one.Outcome == EngineOutcome.Repaired).SelectMany(one => one.Verdict.Warnings);
        Assert.Superset(new HashSet<string> { "MT1007", "MT1010", "MT2008" }, repaired.ToHashSet());
    }
}
