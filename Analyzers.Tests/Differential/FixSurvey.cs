using MemTrace.Analyzers.Tests.Differential.Fixing;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>A long run of <see cref="FixedProgramTests"/> that measures rates. It runs only when it is asked for.</summary>
public sealed class FixSurvey(ITestOutputHelper output)
{
    [Fact(Explicit = true), LongTest]
    public async Task ManyPrograms_AreNotBrokenByAFix()
    {
        var tally = new FixTally();

        await Parallel.ForEachAsync(
            SurveyPrograms.Generate(defaultCount: 7_000).Chunk(48),
            TestContext.Current.CancellationToken,
            async (batch, token) => await FixJudge.JudgeAsync(batch, tally, token)
        );

        output.WriteLine(string.Join('\n', [.. tally.Declined, .. tally.Missed, .. tally.Broken, tally.ToString()]));
        Assert.True(tally is { Programs: > 0, Broken: [] }, tally.ToString());
    }
}
