using MemTrace.Analyzers.Tests.Differential.Judging;
using MemTrace.Analyzers.Tests.Differential.Programs;
using MemTrace.Analyzers.Tests.Rules;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;

namespace MemTrace.Analyzers.Tests.Differential.Fixing;

/// <summary>A program, and every text that the fixes make of it.</summary>
/// <param name="original">The program.</param>
/// <param name="faults">The keys of <see cref="SiteTruth.Faults"/> that its runs show.</param>
internal sealed class FixedProgram(ProofProgram original, string[] faults)
{
    public ProofProgram Original { get; } = original;

    /// <summary>The program after one run of <c>dotnet format</c>.</summary>
    public ProofProgram Formatted { get; private set; } = original;

    /// <summary>Each changed text, with the action that made it.</summary>
    public Dictionary<string, string> Versions { get; } = [];

    /// <summary>The warnings of <see cref="Original"/>.</summary>
    public IReadOnlyList<Diagnostic> Before { get; private set; } = [];

    /// <summary>The warnings of <see cref="Formatted"/>.</summary>
    public IReadOnlyList<Diagnostic> After { get; private set; } = [];

    public int Offers { get; private set; }

    /// <summary>A listing for each offered action that changed nothing.</summary>
    public List<string> Declined { get; } = [];

    public static async Task<FixedProgram> CreateAsync(ProofProgram original, string[] faults)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([original.Source]);
        var program = new FixedProgram(original, faults) { Before = await WarningsAsync(workspace) };
        await program.FormatAsync(workspace.Fork());
        foreach (Diagnostic finding in program.Before)
        {
            foreach (CodeAction action in await workspace.ActionsAsync(finding))
                await program.ApplyAsync(workspace.Fork(), finding, action);
        }
        return program;
    }

    /// <summary>Whether the original has this kind of fault, and no warning for it.</summary>
    public bool HadWithoutWarning(string fault) =>
        faults.Contains(fault) && !Before.Any(finding => FaultOf(finding.Id) == fault);

    private static string FaultOf(string rule) =>
        rule is "MT1001" or "MT1002" or "MT1003" or "MT1005" ? "missing" : rule;

    private async Task FormatAsync(FixWorkspace workspace)
    {
        await workspace.FormatAllAsync();
        Formatted = Original with { Source = await workspace.TextAsync() };
        After = await WarningsAsync(workspace);
        if (Formatted != Original)
            Versions[Formatted.Source] = "dotnet format";
    }

    private async Task ApplyAsync(FixWorkspace workspace, Diagnostic finding, CodeAction action)
    {
        Offers++;
        await workspace.ApplyAsync(action);
        if (await workspace.WarningsAsync() is [var reason])
            Declined.Add($"--- {Original.Name}: {action.EquivalenceKey} for {finding}\n{reason}\n{Original.Source}");
        else
            Versions.TryAdd(await workspace.TextAsync(), action.Title);
    }

    public static async Task<IReadOnlyList<Diagnostic>> WarningsAsync(FixWorkspace workspace) =>
        [.. (await workspace.FindingsAsync()).Where(finding => finding.Severity == DiagnosticSeverity.Warning)];
}
