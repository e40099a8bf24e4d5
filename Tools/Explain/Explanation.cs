using System.Globalization;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Driver;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Options;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Verdicts;
using MemTrace.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Explain;

/// <summary>Prints the IR, the paths and the verdicts of one method.</summary>
internal static class Explanation
{
    private static readonly (Shortcuts Shortcut, string Words)[] s_shortcuts =
    [
        (Shortcuts.Sliced | Shortcuts.Shortened, "skipped unrelated code"),
        (Shortcuts.Widened | Shortcuts.ForgotContent, "merged paths"),
        (Shortcuts.Sampled, "gave collections up to two elements"),
        (Shortcuts.Summarized, "left callees to their summaries"),
        (Shortcuts.Cut | Shortcuts.CutAtIndex | Shortcuts.Pruned, "cut off paths"),
        (Shortcuts.OutOfBudget, "ran out of steps"),
    ];

    public static void Write(LoadedProject loaded, SyntaxNode declaration, IMethodSymbol method, TextWriter output)
    {
        output.WriteLine($"{method}, {SourceSite.Of(method)} of {declaration.SyntaxTree.FilePath}\n");
        if (SharedAnalysis.Of(loaded.Compilation, loaded.Options).Project(default) is not { } project)
        {
            output.WriteLine(
                $"Nothing is annotated in {loaded.Name}. Use --pools to check pooled buffers, or --annotations FILE.\n"
            );
            return;
        }

        var model = loaded.Compilation.GetSemanticModel(declaration.SyntaxTree);
        var errors = model
            .GetDiagnostics(declaration.Span)
            .Where(problem => problem.DefaultSeverity == DiagnosticSeverity.Error)
            .ToList();
        if (errors.Count > 0)
        {
            Section("The method is skipped, because it does not compile", errors.Select(error => error.ToString()));
            return;
        }

        var context = project.Context(default);
        if (context.Callees.Lower(method) is { } member)
        {
            output.WriteLine(IrText.Of(member.Body));

            // Lowering a nested function adds the functions inside it to the list.
            for (var i = 0; i < member.Nested.Count; i++)
                output.WriteLine(IrText.Of(member.Nested[i].Callee.Body!));
        }

        var options = AnalysisOptions.For(loaded.Options.AnalyzerConfigOptionsProvider, model.SyntaxTree);
        var group = project.Check(FileGroup.Of(model, default), options, check => check, default);
        var outcomes = group
            .Checks.Where(check => SymbolFacts.Same(check.Method, method.Definition()))
            .Select(check => check.Outcome)
            .ToList();
        if (outcomes.Count > 0)
        {
            Section(
                "Explorations",
                outcomes
                    .SelectMany(outcome => outcome.Attempts)
                    .Select(attempt => $"{attempt.Purpose}: {Describe(attempt.Options, attempt.Effort)}")
            );
            Section(
                "Calls",
                outcomes
                    .SelectMany(outcome => outcome.Runs)
                    .SelectMany(run => run.Coverage.Treatments)
                    .OrderBy(call => call.Call.Position)
                    .Select(call => $"{call.Callee} ({call.Call}) {Describe(call.Treatment)}")
            );
            Section(
                "Owned fields",
                outcomes
                    .SelectMany(outcome => outcome.Runs)
                    .SelectMany(run => run.Coverage.Entered.Keys)
                    .SelectMany(function => function.Code)
                    .Select(instruction => (instruction.Data as Field)?.Owned)
                    .OfType<Acquisition>()
                    .Select(DescribeField)
            );
            Section("Paths", outcomes.SelectMany(outcome => outcome.Ends).Select(Describe));
            Section("Violations", outcomes.SelectMany(outcome => outcome.Violations).Select(Describe));
            Section(
                "Verdicts",
                outcomes
                    .SelectMany(outcome => outcome.Verdicts)
                    .Select(verdict =>
                        Describe(verdict)
                        + (verdict.InOwnCode(method) is null ? ", left to the check of that other type" : "")
                    )
            );
        }
        else
        {
            output.WriteLine(
                "The method has no copies, so it is not explored. Of the check of a counter, only the findings are shown.\n"
            );
        }

        Section(
            "Rules that have changed a verdict, in order",
            group
                .Verdicts.Select(found => found.Verdict)
                .Where(IsChangedHere)
                .Select(verdict => $"{Describe(verdict)}: {string.Join("; ", verdict.ChangedBy)}")
                .Concat(
                    group
                        .Rules.Withdrawn.Where(IsChangedHere)
                        .Select(verdict =>
                            $"{verdict.Kind} at {verdict.Site} is withdrawn: {string.Join("; ", verdict.ChangedBy)}"
                        )
                )
        );

        var findings = GroupFindings.Of(group).Findings;
        Section(
            "Findings, after callers and owners are checked",
            findings
                .Where(finding =>
                    finding.Location.SourceTree == model.SyntaxTree
                    && declaration.Span.Contains(finding.Location.SourceSpan)
                )
                .Select(Describe)
        );

        bool IsChangedHere(Verdict verdict) =>
            !verdict.ChangedBy.IsEmpty && SourceSite.Of(declaration).Contains(verdict.Site);

        void Section(string title, IEnumerable<string> lines) =>
            output.WriteLine($"{title}:\n  {string.Join("\n  ", lines.Distinct().DefaultIfEmpty("none"))}\n");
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

    private static string Describe(Treatment treatment) =>
        treatment switch
        {
            Treatment.Run => "runs, because it may change what happens to a copy",
            Treatment.TooLarge => "is too large to run, and has no summary that fits",
            Treatment.Summarize => "is replaced by its summary",
            Treatment.RunForResult => "runs only for its result",
            Treatment.Borrow => "only borrows, so its body does not run",
            _ => "is left to its attributes, its implementations or its own check",
        };

    private static string DescribeField(Acquisition field) =>
        $"{field.Name} ({field.Site}) "
        + (
            !field.IsInferred ? "has [OwnsMemory]"
            : field.HoldsOwner ? "gets an owner that its class creates and disposes"
            : "gets a copy, and the project reports or releases its content"
        );

    private static string Describe(CopyEnd end) =>
        $"{Describe(end.Copy)} ends {(end.IsClean ? "clean" : "open")}: {Describe(end.Trail)}";

    private static string Describe(Violation violation) =>
        $"{Describe(violation.Copy)} is {violation.Kind} at {violation.Site}: {Describe(violation.Trail)}";

    private static string Describe(Verdict verdict) =>
        $"{verdict.Kind} at {verdict.Site}"
        + (verdict.Doubt is { } doubt ? $" (in doubt at {doubt.Site ?? verdict.Site}: {doubt.Reason})" : "");

    private static string Describe(Finding finding) =>
        $"{finding.Kind} at line {finding.Location.GetLineSpan().StartLinePosition.Line + 1}"
        + $": {MessageOf(finding)}";

    private static string MessageOf(Finding finding)
    {
        var rule = typeof(FlowRule)
            .Assembly.GetExportedTypes()
            .Where(type => type.IsSubclassOf(typeof(FlowRule)))
            .Select(type => (FlowRule)Activator.CreateInstance(type)!)
            .Single(analyzer => analyzer.Kind == finding.Kind)
            .SupportedDiagnostics[0];
        return $"{rule.Id} {FindingDiagnostic.Create(rule, finding, rule.DefaultSeverity).GetMessage(CultureInfo.InvariantCulture)}";
    }

    private static string Describe(Obligation copy) => $"{copy.Origin.Source.Name} ({copy.Origin.Site})";

    private static string Describe(Trail? trail) =>
        string.Join(
            ", ",
            Trail.Between(null, trail).Select(step => $"{step.Site} {step.Step}").DefaultIfEmpty("no branches")
        );
}
