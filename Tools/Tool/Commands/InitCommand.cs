using System.CommandLine;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Commands;

/// <summary><c>memtrace init</c></summary>
internal sealed class InitCommand : Command
{
    private readonly Terminal _terminal;
    private readonly LoadArguments _load;
    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Print the lines, and write no file.",
        Arity = ArgumentArity.Zero,
    };
    private readonly Option<bool> _exact = new("--exact")
    {
        Description = "Write lines that check every holder, not only those that can grow.",
        Arity = ArgumentArity.Zero,
    };

    public InitCommand(Terminal terminal)
        : base("init", $"Finds caches and byte counters, and adds their lines to {FileAddition.FileName}.")
    {
        _terminal = terminal;
        Add(_dryRun);
        Add(_exact);
        _load = new(this, selectsProjects: true);
        SetAction((parsed, _) => terminal.RunAsync(() => RunAsync(parsed)));
    }

    private async Task<int> RunAsync(ParseResult parsed)
    {
        var isDryRun = parsed.GetValue(_dryRun);
        var options = _load.OptionsOf(parsed, _terminal) with { UsesStandIns = true };
        using var solution = await LoadedSolution.OpenAsync(_load.PathOf(parsed), options);
        var compiled = await CompiledSolution.OfAsync(
            solution,
            new(checksPools: false, []),
            _terminal,
            allFrameworks: true
        );
        _terminal.ShowProgress("Searching for caches");
        var plan = new InitPlan(compiled.Targets, parsed.GetValue(_exact));
        _terminal.HideProgress();
        if (!isDryRun)
            plan.Write();

        string[] report =
        [
            .. InitAdvice.Changes(plan, solution.File.Folder, isDryRun),
            .. compiled.Notes,
            .. InitAdvice.NextCommands(plan, _load.Repeat(parsed), isDryRun),
        ];
        foreach (var line in report)
            _terminal.Output.WriteLine(Words.Printable(line));
        return compiled.IsComplete ? ExitCode.Success : ExitCode.NotChecked;
    }
}
