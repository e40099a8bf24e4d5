using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Generator;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Install;

/// <summary>What <c>memtrace init --install</c> changes, beside the annotation files. Making the plan writes nothing.</summary>
internal sealed class InstallPlan
{
    private readonly InstallLayout _layout;
    private readonly InitPlan _lines;

    /// <param name="layout">All projects get the package.</param>
    /// <param name="targets">Those that have loaded, with each of their frameworks.</param>
    /// <param name="lines">The new annotation lines.</param>
    /// <param name="feed">The packages to copy. Null if the solution's own sources have them.</param>
    /// <exception cref="BadInputException">A file cannot be read or edited, or a project would no longer compile.</exception>
    public InstallPlan(InstallLayout layout, IReadOnlyList<LoadedProject> targets, InitPlan lines, FeedFolder? feed)
    {
        (_layout, _lines) = (layout, lines);
        if (layout.Projects.FirstOrDefault(IsOfClone) is { } clone)
            throw new BadInputException(
                $"The solution gets MemTrace from '{clone}', and the package would add it twice. Leave out --install."
            );

        AnalyzedOnly = [.. targets.Where(target => !RuntimePackage.Supports(target.Compilation))];
        if (AnalyzedOnly.FindAll(CallsRuntime) is [_, ..] callers)
            throw new BadInputException(InstallAdvice.RuntimeWouldBeLost(callers));

        var build = new BuildFiles(layout);
        build.AddPackages();
        var frameworks = targets.Select(lines.ApplyTo).ToLookup(target => target.Path);
        foreach (var project in layout.Projects.Where(InputFile.IsProject))
            build.AddImport(
                project,
                frameworks[project].All(one => ProjectSettings.ReadsDirectoryTargets(one.Options))
            );
        foreach (var project in frameworks.Where(project => project.All(NeedsRequirement)))
            build.RequireCache(project.Key);

        HasCache = frameworks.SelectMany(project => project).Any(target => !target.IsTest && SeesCache(target));
        Changes = [.. build.Changes.Where(change => change.HasEffect), .. feed?.AsSourceOf(layout) ?? []];
    }

    public List<FileChange> Changes { get; }

    /// <summary>The targets whose framework is too old for the runtime. They get only the analyzers.</summary>
    public List<LoadedProject> AnalyzedOnly { get; }

    /// <summary>Whether the gate has a cache to check afterwards.</summary>
    public bool HasCache { get; }

    /// <summary>Writes the changes and the annotation lines. If that or the restore fails, all files are as before.</summary>
    /// <param name="restore">Restores the changed projects, and gives their problems.</param>
    /// <returns>The problems of the restore. Empty on success.</returns>
    /// <exception cref="BadInputException">A file cannot be written.</exception>
    public async Task<List<ProjectProblem>> ApplyAsync(Func<Task<List<ProjectProblem>>> restore)
    {
        List<FileChange> all = [.. Changes, .. _lines.Changes()];
        using var backup = new FileBackup(all.Select(change => change.Path).Concat(_layout.LockFiles));
        OutputFile.Save(all);

        var problems = Changes.Count > 0 ? await restore() : [];
        if (problems.Count == 0)
            backup.Keep();
        return problems;
    }

    private static bool IsOfClone(string project) =>
        Path.GetFileNameWithoutExtension(project) is ToolPackages.Runtime or ToolPackages.Analyzers;

    private static bool SeesCache(LoadedProject target) => target.Sources().Any() || AwaitsEntryCache(target);

    /// <summary>Code that uses <see cref="EntryCache"/> does not compile until it has the package.</summary>
    private static bool AwaitsEntryCache(LoadedProject target) =>
        SymbolsNamed([nameof(EntryCache)], target.Compilation).Any(symbol => symbol is null);

    /// <summary>The attributes do not count, because the analyzers generate them.</summary>
    private static bool CallsRuntime(LoadedProject target)
    {
        if (TraceMembers.TypeIn(target.Compilation) is not { } trace || !IsOfRuntime(trace))
            return false;

        var types = trace.ContainingNamespace.GetTypeMembers().Select(type => type.Name);
        return SymbolsNamed([.. types.Except(AttributeSources.Names)], target.Compilation).Any(IsOfRuntime);

        static bool IsOfRuntime(ISymbol? symbol) => symbol?.ContainingAssembly?.Name == ToolPackages.Runtime;
    }

    /// <summary>What each use of these names stands for. Null for one that does not compile.</summary>
    private static IEnumerable<ISymbol?> SymbolsNamed(HashSet<string> names, Compilation code) =>
        from file in code.SyntaxTrees
        let model = code.GetSemanticModel(file)
        from name in file.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
        where names.Contains(name.Identifier.ValueText)
        select model.GetSymbolInfo(name).Symbol;

    /// <summary>A value that the user has set stays, also <c>false</c>.</summary>
    private static bool NeedsRequirement(LoadedProject target) =>
        ProjectSettings.RequiresCache(target.Options) is null
        && !target.IsTest
        && OwnCache.Exists(target.Compilation, target.Options, default);
}
