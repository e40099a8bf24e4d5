using MemTrace.Tool.Tests.Engines;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>The outcome of one program, with the reading that shows it.</summary>
internal sealed record EngineJudgement(
    EngineProgram Program,
    ToolVerdict Verdict,
    EngineOutcome Outcome,
    Reading? Evidence
)
{
    public bool IsFailure => Outcome is EngineOutcome.FalseWarning or EngineOutcome.Harmed or EngineOutcome.WrongFix;

    public static async Task<EngineJudgement[]> OfSeedAsync(int seed)
    {
        var (correct, twin) = EngineProgram.Generate(seed);
        Recount expected = await Recount.OfAsync(correct);
        Assert.True(expected.FirstDrift is null, $"Seed {seed} drifts {expected.FirstDrift}\n{correct.Source}");
        return
        [
            await OfCorrectAsync(correct, await ToolVerdict.OfAsync(correct.Source), expected),
            await OfTwinAsync(twin, await ToolVerdict.OfAsync(twin.Source), expected),
        ];
    }

    public static async Task<EngineJudgement> OfCorrectAsync(EngineProgram program, ToolVerdict verdict, Recount before)
    {
        Recount after = verdict.FixedSource is { } source
            ? await Recount.OfAsync(program with { Source = source })
            : before;
        Reading? change = after.FirstDifference(before, reading => (reading.Behavior, reading.Counted));
        EngineOutcome outcome =
            change is not null ? EngineOutcome.Harmed
            : verdict.Warnings is [] ? EngineOutcome.Accepted
            : EngineOutcome.FalseWarning;
        return new(program, verdict, outcome, change);
    }

    public static async Task<EngineJudgement> OfTwinAsync(EngineProgram twin, ToolVerdict verdict, Recount correct)
    {
        Recount before = await Recount.OfAsync(twin);
        var (outcome, evidence) = (before.FirstDrift, verdict) switch
        {
            (null, _) => (EngineOutcome.NoDrift, null),
            (var drift, { Warnings: [], IsUndecided: true }) => (EngineOutcome.Undecided, drift),
            (var drift, { Warnings: [] }) => (EngineOutcome.Silent, drift),
            (var drift, { FixedSource: null }) => (EngineOutcome.Refused, drift),
            (_, { FixedSource: { } source }) => JudgeFix(await Recount.OfAsync(twin with { Source = source })),
        };
        return new(twin, verdict, outcome, evidence);

        (EngineOutcome, Reading?) JudgeFix(Recount after)
        {
            // A limit reads the count. A repair then restores the behavior of the correct program.
            if (
                after.FirstDifference(before, reading => reading.Behavior) is not null
                && after.FirstDifference(correct, reading => reading.Behavior) is { } change
            )
                return (EngineOutcome.WrongFix, after.FirstDrift ?? change);
            if (after.FirstDrift is not { } drift)
                return (EngineOutcome.Repaired, null);
            if (!verdict.HasWarningsLeft)
                return (EngineOutcome.WrongFix, drift);
            if (after.FirstDifference(before, reading => reading.Counted) is null)
                return (EngineOutcome.Refused, drift);

            // A holder that is left explains a count that is too low, and nothing else.
            return after.Readings.Find(reading => reading.IsTooHighOrNegative) is { } wrong
                ? (EngineOutcome.WrongFix, wrong)
                : (EngineOutcome.PartlyRepaired, drift);
        }
    }

    /// <summary>A file that compiles. The findings come last, so that their lines are right.</summary>
    public override string ToString() =>
        $"{Program.Source}\n/* {Outcome} {Program.Fault} {Evidence}\n{Verdict.Report}\n*/\n";
}
