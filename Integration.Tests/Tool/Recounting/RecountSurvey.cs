using System.Collections.Concurrent;
using MemTrace.Analyzers.Tests.Differential;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>Compares findings and fixes with a recount, for many seeds. It runs only when it is asked for.</summary>
public sealed class RecountSurvey(ITestOutputHelper output)
{
    [Fact(Explicit = true), LongTest]
    public async Task ManyEngines_GetNoFalseWarning_AndNoWrongFix()
    {
        DirectoryInfo? folder = Environment.GetEnvironmentVariable("MEMTRACE_SURVEY_OUTPUT") is { } path
            ? Directory.CreateDirectory(path)
            : null;
        ConcurrentBag<EngineJudgement> all = [];

        await Parallel.ForEachAsync(
            SurveyPrograms.Numbers(defaultCount: 2_000),
            TestContext.Current.CancellationToken,
            async (seed, token) =>
            {
                foreach (EngineJudgement judgement in await EngineJudgement.OfSeedAsync(seed))
                {
                    all.Add(judgement);
                    string name = $"{seed}.{KindOf(judgement)}.{judgement.Outcome}";
                    if (judgement.IsFailure)
                        output.WriteLine($"{name} {string.Join(' ', judgement.Verdict.Warnings)} {judgement.Evidence}");
                    if (folder is not null)
                        await File.WriteAllTextAsync(
                            Path.Combine(folder.FullName, name + ".cs"),
                            judgement.ToString(),
                            token
                        );
                }
            }
        );

        var drifting = all.Where(one => one is { Program.Fault: not null, Outcome: not EngineOutcome.NoDrift })
            .ToList();
        WriteTable(all.Select(one => (KindOf(one), one.Outcome)));
        WriteTable(drifting.SelectMany(one => one.Verdict.Warnings.Select(rule => (rule, one.Outcome))));
        output.WriteLine(
            $"{drifting.Count(one => one.Outcome != EngineOutcome.Silent)} of {drifting.Count} twins that drift get a warning or MT5001."
        );
        Assert.NotEmpty(all);
        Assert.Equal(0, all.Count(one => one.IsFailure));
    }

    private static string KindOf(EngineJudgement judgement) => judgement.Program.Fault?.ToString() ?? "Correct";

    private void WriteTable(IEnumerable<(string Row, EngineOutcome Outcome)> cells)
    {
        foreach (var row in cells.Order().GroupBy(cell => cell.Row))
        {
            var counts = row.CountBy(cell => cell.Outcome).Select(count => $"{count.Value} {count.Key}");
            output.WriteLine($"{row.Key}: {string.Join(", ", counts)}");
        }
    }
}
