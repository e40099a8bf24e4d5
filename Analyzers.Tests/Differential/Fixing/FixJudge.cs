using MemTrace.Analyzers.Tests.Differential.Judging;
using MemTrace.Analyzers.Tests.Differential.Programs;
using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Differential.Fixing;

/// <summary>Applies the fixes to faulty programs, and runs each program before and after with the same inputs.</summary>
internal static class FixJudge
{
    /// <summary>Adds the programs that have a fault and a warning to the tally. Several threads may share the tally.</summary>
    public static async Task JudgeAsync(
        IReadOnlyList<ProofProgram> programs,
        FixTally tally,
        CancellationToken cancellationToken
    )
    {
        var warned = new List<ProofProgram>();
        foreach (ProofProgram program in programs)
        {
            if (await FixedProgram.WarningsAsync(await FixWorkspace.CreateAsync([program.Source])) is not [])
                warned.Add(program);
        }

        var faulty = new List<FixedProgram>();
        foreach (Judgement judgement in await ProgramJudge.JudgeAsync(warned, cancellationToken))
        {
            if (FaultsOf(judgement) is [_, ..] faults)
                faulty.Add(await FixedProgram.CreateAsync(judgement.Program, faults));
        }

        List<string> harms = [.. Harm(faulty, cancellationToken)];
        ILookup<bool, string> silent = await SilentFaultsAsync(faulty, cancellationToken);
        lock (tally)
        {
            faulty.ForEach(tally.Add);
            tally.Broken.AddRange([.. harms, .. silent[true]]);
            tally.Missed.AddRange(silent[false]);
        }
    }

    /// <summary>How a second version of a program is worse than the first. Null if no run shows that it is.</summary>
    public static string? Harm(string before, string after, CancellationToken cancellationToken) =>
        Compare([(before, after)], cancellationToken)[0];

    private static IEnumerable<string> Harm(List<FixedProgram> programs, CancellationToken cancellationToken)
    {
        var versions = programs.SelectMany(program => program.Versions, (program, text) => (program, text)).ToList();
        string?[] harms = Compare(
            [.. versions.Select(version => (version.program.Original.Source, version.text.Key))],
            cancellationToken
        );
        return versions
            .Zip(harms, (version, harm) => (version.program.Original, version.text, harm))
            .Where(version => version.harm is not null)
            .Select(version => Listing(version.Original, version.text.Key, $"{version.text.Value}: {version.harm}"));
    }

    private static string?[] Compare(List<(string Before, string After)> pairs, CancellationToken cancellationToken)
    {
        List<string> sources = [.. pairs.SelectMany(pair => new[] { pair.Before, pair.After }).Distinct()];
        SyntaxNode[] roots =
        [
            .. sources.Select(source => SyntaxFactory.ParseCompilationUnit(source, 0, TestCompilation.ParseOptions)),
        ];
        using var loaded = new LoadedPrograms(roots, cancellationToken);
        List<RunOutcome?>[] outcomes = [.. roots.Select((root, number) => Outcomes(loaded, root, number))];
        return [.. pairs.Select(pair => FirstHarm(sources.IndexOf(pair.Before), sources.IndexOf(pair.After)))];

        string? FirstHarm(int before, int after) =>
            loaded.Errors[after].FirstOrDefault()
            ?? outcomes[before]
                .Zip(outcomes[after], (old, now) => now is null ? null : old?.HarmIn(now))
                .FirstOrDefault(harm => harm is not null);
    }

    private static List<RunOutcome?> Outcomes(LoadedPrograms loaded, SyntaxNode root, int number) =>
        [
            .. from entry in ProgramExecution.RootsIn(
                loaded.Assembly,
                LoadedPrograms.Namespace(number),
                ProgramJudge.BodiesOf(root)
            )
            // A private method runs through its callers. A fix may move work between them.
            where entry.Judged is null
            from outcome in RunOutcome.Of(entry.Run)
            select outcome,
        ];

    /// <summary>
    /// The programs whose ledger is still wrong although no finding is left, by whether a fix is to blame. It is not to blame
    /// for a fault that was there before and that the analyzers never reported.
    /// </summary>
    private static async Task<ILookup<bool, string>> SilentFaultsAsync(
        List<FixedProgram> programs,
        CancellationToken cancellationToken
    )
    {
        List<FixedProgram> changed = programs.FindAll(program => program.Formatted != program.Original);
        var judgements = await ProgramJudge.JudgeAsync(
            changed.ConvertAll(program => program.Formatted),
            cancellationToken
        );
        return changed
            .Zip(judgements, (program, after) => (program, after))
            .Where(pair => pair.after is { Findings: [], Disagreements: not [] })
            .ToLookup(
                pair => !FaultsOf(pair.after).All(pair.program.HadWithoutWarning),
                pair =>
                    Listing(
                        pair.program.Original,
                        pair.program.Formatted.Source,
                        "no finding is left: " + pair.after.Disagreements[0].Executed
                    )
            );
    }

    private static string[] FaultsOf(Judgement judgement) =>
        [.. judgement.Truth?.Sites.Values.SelectMany(site => site.Faults.Keys).Distinct() ?? []];

    private static string Listing(ProofProgram original, string fixedSource, string problem) =>
        $"--- {original.Name}: {problem}\n{original.Source}\n>>>\n{fixedSource}";
}
