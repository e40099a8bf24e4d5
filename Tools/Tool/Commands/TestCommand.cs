using System.CommandLine;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using MemTrace.Tool.Testing;

namespace MemTrace.Tool.Commands;

/// <summary><c>memtrace test</c></summary>
internal sealed class TestCommand : Command, IHasHelp
{
    private readonly Terminal _terminal;
    private readonly LoadArguments _load;
    private readonly SettingsOptions _settings = new();

    /// <param name="terminal">Where to print.</param>
    /// <param name="testArguments">The arguments after <c>--</c>.</param>
    public TestCommand(Terminal terminal, string[] testArguments)
        : base(
            "test",
            "Runs the tests with a sanitizer that finds misuse of ArrayPool buffers, also where 'check' cannot decide. Arguments after -- go to 'dotnet test'."
        )
    {
        _terminal = terminal;
        Add(_settings.Annotations);
        _load = new(this);
        SetAction((parsed, _) => terminal.RunAsync(() => RunAsync(parsed, testArguments)));
    }

    public string[] Examples => ["memtrace test", "memtrace test -- --filter Frames"];

    public (string Success, string? Findings, string NotChecked) ExitCodes =>
        (
            "The tests pass, and the sanitizer has found no fault.",
            "A test has failed, or the sanitizer has found a fault.",
            "An argument is wrong, a project could not be checked, or no test ran with the sanitizer."
        );

    private async Task<int> RunAsync(ParseResult parsed, string[] testArguments)
    {
        var settings = new AddedSettings(checksPools: true, parsed.GetValue(_settings.Annotations) ?? []);
        var options = _load.OptionsOf(parsed, _terminal);

        using var solution = await LoadedSolution.OpenAsync(_load.PathOf(parsed), options with { IsForTests = true });
        var result = await new SolutionCheck(settings, _terminal) { IsForTests = true }.RunAsync(solution);
        var run = await SanitizedRun.StartAsync(solution, options.Framework, testArguments, _terminal.Error);

        var text = new TextReport(_terminal.Output, result.Folder, _terminal.HasColors);
        foreach (var project in result.Projects)
            text.Add(project);
        text.PrintProblems(result);
        new TestReport(result, run, _terminal.Output).Write();
        text.PrintNotes(result);
        return !result.IsComplete || run.Reports.Count == 0 ? ExitCode.NotChecked
            : run.HasFailed ? ExitCode.Findings
            : ExitCode.Success;
    }
}
