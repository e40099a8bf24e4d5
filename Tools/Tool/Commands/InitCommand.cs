using System.CommandLine;
using MemTrace.Tool.Init;
using MemTrace.Tool.Install;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Commands;

/// <summary><c>memtrace init</c></summary>
internal sealed class InitCommand : Command, IHasHelp
{
    private readonly Terminal _terminal;
    private readonly LoadArguments _load;
    private readonly FlagOption _install = new(
        "--install",
        "Also add the package to every C# project, so that a build can fail on new warnings."
    );
    private readonly Option<string> _source = new("--source")
    {
        Description = "With --install, copy the packages from this folder in place of the tool's own.",
        HelpName = "FOLDER",
    };
    private readonly FlagOption _dryRun = new("--dry-run", "Print the changes, and write no file.");
    private readonly FlagOption _exact = new(
        "--exact",
        "Check every field that keeps cached bytes, not only those that can grow."
    );

    public InitCommand(Terminal terminal)
        : base("init", $"Finds caches and byte counters, and annotates them in {FileAddition.FileName}.")
    {
        _terminal = terminal;
        Array.ForEach<Option>([_install, _source, _dryRun, _exact], Add);
        _load = new(this, selectsProjects: true);
        SetAction((parsed, _) => terminal.RunAsync(() => RunAsync(parsed)));
    }

    public string[] Examples => ["memtrace init --install", "memtrace init --dry-run"];

    public (string Success, string? Findings, string NotChecked) ExitCodes =>
        ("Success.", "--install has found no cache to check.", "An argument is wrong, or a project does not load.");

    private async Task<int> RunAsync(ParseResult parsed)
    {
        var installs = parsed.GetValue(_install);
        if (!installs && parsed.GetValue(_source) is not null)
            throw new BadInputException("--source needs --install.");
        var named = parsed.GetValue(_source) is { } source ? FeedFolder.From(source) : null;
        if (installs && InputFile.IsApp(_load.PathOf(parsed)))
            throw new BadInputException(
                $"--install needs a project. In a file-based app, add the line '#:package {ToolPackages.Runtime}@{ToolPackages.Version}'."
            );

        var options = _load.OptionsOf(parsed, _terminal) with { UsesStandIns = true };
        using var solution = await OpenAsync(parsed, options, named);
        var compiled = await CompiledSolution.OfAsync(
            solution,
            new(checksPools: false, []),
            _terminal,
            allFrameworks: true
        );

        // A compiler error is no obstacle, because the code may use the package already.
        if (installs && solution.Projects.Any(project => project.Problems.Count > 0))
            throw new BadInputException(InstallAdvice.FailedLoad(compiled.Notes));

        _terminal.ShowProgress("Searching for caches");
        var plan = new InitPlan(compiled.Targets, parsed.GetValue(_exact));
        _terminal.HideProgress();
        return installs
            ? await InstallAsync(parsed, solution, compiled, plan, named)
            : Annotate(parsed, solution.File.Folder, compiled, plan);
    }

    /// <summary>A project that references MemTrace already may restore only once the feed is a source. The plan adds that source for good.</summary>
    private async Task<LoadedSolution> OpenAsync(ParseResult parsed, LoadOptions options, FeedFolder? named)
    {
        var path = _load.PathOf(parsed);
        var solution = await LoadedSolution.OpenAsync(path, options);
        if (!parsed.GetValue(_install) || !options.Restores || solution.Projects.All(project => project.Problems is []))
            return solution;

        InstallLayout layout;
        using (solution)
            layout = InstallLayout.Of(solution.File.Folder, solution.ProjectFiles);
        if ((named ?? FeedFolder.OfTool(layout)) is not { } feed)
            return await LoadedSolution.OpenAsync(path, options);
        if (parsed.GetValue(_dryRun))
        {
            Dictionary<string, string> properties = new(options.Properties);
            properties.TryAdd("RestoreAdditionalProjectSources", feed.Source);
            return await LoadedSolution.OpenAsync(path, options with { Properties = properties });
        }

        var sources = feed.AsSourceOf(layout);
        using var backup = new FileBackup(sources.Select(change => change.Path).Concat(layout.LockFiles));
        OutputFile.Save(sources);
        return await LoadedSolution.OpenAsync(path, options);
    }

    private int Annotate(ParseResult parsed, string folder, CompiledSolution compiled, InitPlan plan)
    {
        var isDryRun = parsed.GetValue(_dryRun);
        if (!isDryRun)
            plan.Write();
        Print([
            .. InitAdvice.Changes(plan, folder, isDryRun),
            .. InitAdvice.AboutLibraries(plan.UncheckedLibraryCaches),
            .. compiled.Notes,
            .. IgnoredInput.TestProjects(compiled.Targets),
            .. InitAdvice.NextCommands(plan, _load.Repeat(parsed), isDryRun),
        ]);
        return compiled.IsComplete ? ExitCode.Success : ExitCode.NotChecked;
    }

    private async Task<int> InstallAsync(
        ParseResult parsed,
        LoadedSolution solution,
        CompiledSolution compiled,
        InitPlan plan,
        FeedFolder? named
    )
    {
        var (isDryRun, folder) = (parsed.GetValue(_dryRun), solution.File.Folder);
        var layout = InstallLayout.Of(folder, solution.ProjectFiles);
        var feed = named ?? FeedFolder.OfTool(layout);
        var install = new InstallPlan(layout, compiled.Targets, plan, feed);
        if (!isDryRun && await install.ApplyAsync(solution.RestoreAgainAsync) is [_, ..] problems)
        {
            // The failed restore has left its errors in 'obj', where an editor would show them.
            await solution.RestoreAgainAsync();
            throw new BadInputException(InstallAdvice.FailedRestore(problems, folder, hasSource: feed is not null));
        }

        var unrestored = isDryRun || install.Changes is [] ? [] : await solution.RestoreOthersAsync();
        _terminal.HideProgress();
        var next =
            !install.HasCache ? InstallAdvice.WithoutCache(plan)
            : isDryRun ? []
            : InstallAdvice.NextCommands(_load.Repeat(parsed));
        Print([
            .. InitAdvice.Changes(plan, folder, isDryRun),
            .. InitAdvice.AboutLibraries(plan.UncheckedLibraryCaches),
            .. compiled.Notes,
            .. IgnoredInput.TestProjects(compiled.Targets),
            .. InstallAdvice.Changes(install, folder, isDryRun),
            .. InstallAdvice.AboutOlderFrameworks(install),
            .. unrestored.Select(project =>
                $"{project.Name} does not restore. If it has a lock file, update that with 'dotnet restore --force-evaluate'."
            ),
            .. next,
        ]);
        return install.HasCache ? ExitCode.Success : ExitCode.Findings;
    }

    private void Print(IEnumerable<string> report)
    {
        foreach (var line in report)
            _terminal.Output.WriteLine(Words.Printable(line));
    }
}
