using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Tool.Explain;

/// <summary>Prints the explorations, the raw verdicts and the IR of a method, in the terms of the design.</summary>
internal static class EngineDetails
{
    private static readonly (Shortcuts Shortcut, string Words)[] s_shortcuts =
    [
        (Shortcuts.Sliced | Shortcuts.Shortened, "skipped unrelated code"),
        (Shortcuts.Widened | Shortcuts.ForgotContent, "merged paths"),
        (Shortcuts.Sampled, "gave collections up to two elements"),
        (Shortcuts.Summarized, "left callees to their summaries"),
        (Shortcuts.Cut | Shortcuts.CutAtIndex, "cut off paths"),
        (Shortcuts.OutOfBudget, "ran out of steps"),
    ];

    public static void Write(ExplainedMember member, TextWriter output)
    {
        var outcomes = member.Checks.ConvertAll(check => check.Outcome);
        output.WriteLine("The rest is for contributors. --brief leaves it out.\n");
        output.WriteSection(
            "Explorations",
            outcomes
                .SelectMany(outcome => outcome.Attempts)
                .Select(attempt => $"{attempt.Purpose}: {Describe(attempt.Options, attempt.Effort)}")
        );
        output.WriteSection("Paths", outcomes.SelectMany(outcome => outcome.Ends).Select(Describe).Distinct());
        output.WriteSection(
            "Violations",
            outcomes.SelectMany(outcome => outcome.Violations).Select(Describe).Distinct()
        );
        output.WriteSection("Verdicts", outcomes.SelectMany(outcome => outcome.Verdicts).Select(Describe).Distinct());
        output.WriteSection(
            "Rules that have changed a verdict, in order",
            from verdict in member.Group.Verdicts.Select(found => found.Verdict).Concat(member.Group.Rules.Withdrawn)
            where !verdict.ChangedBy.IsEmpty && member.Declaration.Contains(verdict.Site)
            select $"{verdict.Kind} at {verdict.Site}: {string.Join("; ", verdict.ChangedBy)}"
        );
        foreach (var function in member.Functions)
            output.WriteLine(IrText.Of(function));
    }

    private static string Describe(ExecutionOptions options, Effort effort) =>
        $"{(options.IsSliced ? "slices" : "all values")}, {(options.PrefersSummaries ? "summaries" : "callees in place")}, "
        + $"{options.StatesPerJoin} states apart at a join: {effort.Steps} steps, {Describe(effort)}";

    private static string Describe(Effort effort) =>
        string.Join(
            ", ",
            s_shortcuts
                .Where(one => effort.Took(one.Shortcut))
                .Select(one => one.Words)
                .DefaultIfEmpty("took no shortcut")
        );

    private static string Describe(CopyEnd end) =>
        $"{Describe(end.Copy)} ends {(end.IsClean ? "clean" : "open")}: {Describe(end.Trail)}";

    private static string Describe(Violation violation) =>
        $"{Describe(violation.Copy)} is {violation.Kind} at {violation.Site}: {Describe(violation.Trail)}";

    private static string Describe(Verdict verdict) =>
        $"{verdict.Kind} at {verdict.Site}"
        + (verdict.Doubt is { } doubt ? $" (in doubt at {doubt.Site ?? verdict.Site}: {doubt.Reason})" : "");

    private static string Describe(Obligation copy) => $"{copy.Origin.Source.Name} ({copy.Origin.Site})";

    private static string Describe(Trail? trail) =>
        string.Join(
            ", ",
            Trail.Between(null, trail).Select(step => $"{step.Site} {step.Step}").DefaultIfEmpty("no branches")
        );
}
