using MemTrace.Analyzers.Tests.Differential.Execution;

namespace MemTrace.Analyzers.Tests.Differential.Fixing;

/// <summary>What one seeded run of a program did, and what it left in the ledger.</summary>
/// <param name="Events">Its transcript.</param>
/// <param name="Faults">What is wrong with each copy, such as <c>copy 0 is released twice</c>.</param>
/// <param name="HasCrashed">It ended with an exception of the runtime, such as a null reference. No fix can make that worse.</param>
internal sealed record RunOutcome(IReadOnlyList<string> Events, IReadOnlyList<string> Faults, bool HasCrashed)
{
    /// <summary>In every second run, one of this many first opaque calls throws.</summary>
    private const int FailingCalls = 6;

    private const int Runs = 200;

    /// <summary>Runs a program with each seed. A run that does not end has no outcome.</summary>
    public static RunOutcome?[] Of(Func<Ledger, Exception?> run)
    {
        var outcomes = new RunOutcome?[Runs];
        for (int seed = 0; seed < Runs; seed++)
        {
            var choices = new SeededChoices(seed);
            var transcript = new Transcript(seed % 2 == 0 ? null : choices.Next(FailingCalls));
            var ledger = Ledger.Current = new Ledger(choices) { Transcript = transcript };
            Exception? ending = run(ledger);

            // Finding that out takes seconds.
            if (ending is NeverEndsException)
                break;
            outcomes[seed] = ending is OutOfFuelException ? null : Of(ledger, transcript, ending);
        }
        return outcomes;
    }

    private static RunOutcome Of(Ledger ledger, Transcript transcript, Exception? ending)
    {
        if (ending is not null)
            transcript.Throw(ending);

        // A failing call may leave work undone. It may not cause any work to be done twice, or too early.
        bool mustSettle = !transcript.HasFailed;
        return new(
            transcript.Events,
            [
                .. ledger.Copies.SelectMany(
                    (copy, number) => FaultsOf(copy, mustSettle).Select(fault => $"copy {number} is {fault}")
                ),
            ],
            Ledger.IsUnmeant(ending)
        );
    }

    /// <summary>How the same run of the fixed program is worse than this one. Null if it is not.</summary>
    public string? HarmIn(RunOutcome fixedRun) =>
        HasCrashed ? null
        : Events.SequenceEqual(fixedRun.Events) ? fixedRun.Faults.Except(Faults).FirstOrDefault()
        : $"[{string.Join("; ", Events)}] became [{string.Join("; ", fixedRun.Events)}]";

    private static IEnumerable<string> FaultsOf(LedgerCopy copy, bool mustSettle)
    {
        if (copy.IsUsedAfterRelease)
            yield return "used after its release";
        if (copy.Releases > 1 && copy.HasReleaseHalf)
            yield return "released twice";
        if (copy.HasNoBytes)
            yield break;
        if (copy.Dangling > 1 || (copy.NonDangling > 1 && !copy.OwesDanglingOnly))
            yield return "reported twice";

        // Disposing an unreported copy subtracts nothing.
        if (copy.IsReleasedUnreported && copy is not IDisposable)
            yield return "released without a report";
        if (mustSettle && !IsSettled(copy))
            yield return "not both reported and released";
    }

    private static bool IsSettled(LedgerCopy copy)
    {
        if (copy.IsInCallersHands || (copy.IsRefused && !copy.IsTouched))
            return true;
        bool isReported = copy.OwesDanglingOnly ? copy.Dangling > 0 : copy.IsReported;
        return isReported && (copy.Releases > 0 || !copy.HasReleaseHalf);
    }
}
