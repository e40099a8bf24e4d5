using MemTrace.Analyzers.Tests.Differential.Judging;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>A long differential run that measures rates. It runs only when it is asked for.</summary>
public sealed class DifferentialSurvey(ITestOutputHelper output)
{
    [Fact(Explicit = true), LongTest]
    public async Task ManyPrograms_GetNoFalseWarning_AndFewFaultsAreSilent()
    {
        var programs = SurveyPrograms.Generate(defaultCount: 20_000);
        var (run, faulty, warned, silent, falseWarnings) = (0, 0, 0, 0, 0);
        await Parallel.ForEachAsync(programs.Chunk(48), TestContext.Current.CancellationToken, async (batch, token) =>
        {
            var judgements = await ProgramJudge.JudgeAsync(batch, token);
            lock (programs)
            {
                foreach (Judgement judgement in judgements.Where(judgement => judgement.Truth is not null))
                {
                    bool isFaulty = judgement.Truth!.Sites.Values.Any(site => site.Faults.Count > 0);
                    run++;
                    faulty += isFaulty ? 1 : 0;
                    warned += isFaulty && judgement.Findings.Any(finding => finding.Id != "MT5001") ? 1 : 0;
                    silent += judgement.Disagreements.Any(one => !one.IsFalseWarning) ? 1 : 0;
                    falseWarnings += judgement.Disagreements.Any(one => one.IsFalseWarning) ? 1 : 0;
                    if (!judgement.Disagreements.IsEmpty)
                        output.WriteLine(Listing.Of(judgement));
                }
            }
        });

        string figures =
            $"{run} programs, {faulty} faulty, {warned} of these with a warning, {silent} with a silent fault, {falseWarnings} with a false warning";
        output.WriteLine(figures);
        Assert.True(faulty > 0 && falseWarnings == 0 && silent <= faulty / 200, figures);
    }
}
