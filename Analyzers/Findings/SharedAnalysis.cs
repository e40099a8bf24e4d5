using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings.Carrying;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Reuse;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Findings;

/// <summary>
/// The contracts and findings of one compilation, computed once for all rules, when the first one asks. Thread-safe. It lives as long as
/// its compilation does.
/// </summary>
internal sealed class SharedAnalysis
{
    private readonly PathAnalysis _paths;
    private readonly Lazy<bool> _isTest;
    private readonly Lazy<bool> _mayHaveOtherSources;
    private readonly CancellableLazy<HolderFindings> _holders;
    private readonly CancellableLazy<CarriedEdits> _shown;

    /// <summary>The last snapshot whose own findings an editor has shown. One that only a fix has tried is never that.</summary>
    private volatile SharedAnalysis? _basis;

    public SharedAnalysis(Compilation compilation, AnalyzerOptions options)
        : this(compilation, options, new PathAnalysis(compilation, options), linked: null, bindOthers: null) { }

    private SharedAnalysis(
        Compilation compilation,
        AnalyzerOptions options,
        PathAnalysis paths,
        LinkedProjects? linked,
        Func<Compilation, SyntaxTree, SemanticModel>? bindOthers
    )
    {
        (Compilation, Options, _paths) = (compilation, options, paths);
        _isTest = new Lazy<bool>(() => TestProjects.IsTest(compilation, options));
        _mayHaveOtherSources = new Lazy<bool>(() =>
            ReferenceFollowing.IsOn(compilation, options)
            || (BuildProperties.ChecksLibraryCaches(options) && CacheLibraries.MayBeUsedIn(compilation))
        );
        _holders = new CancellableLazy<HolderFindings>(cancellationToken =>
            FindHolders(compilation, options, linked, bindOthers, cancellationToken)
        );
        _shown = new CancellableLazy<CarriedEdits>(Carry);
        Findings = new FindingList(
            this,
            paths,
            showsReferencedHolders: linked is null && ReferenceFollowing.IsInWorkspace(compilation)
        );
    }

    public Compilation Compilation { get; }

    public AnalyzerOptions Options { get; }

    public FindingList Findings { get; }

    /// <summary>Each snapshot of a project takes it over from the one before.</summary>
    public HolderReuse Reuse { get; private set; } = new();

    /// <summary>Takes over what the snapshot before this one has kept.</summary>
    public void Succeed(SharedAnalysis earlier) => (Reuse, _basis) = (earlier.Reuse, earlier._basis);

    /// <summary>The analysis whose findings the rules show for this snapshot, with the edits since. In a build, it is this one.</summary>
    public CarriedEdits Shown(CancellationToken cancellationToken) => _shown.Get(cancellationToken);

    /// <summary>The analysis that all clones of a compilation share. Its locations are valid in each of them, but its symbols are not.</summary>
    public static SharedAnalysis OfSnapshot(Compilation compilation, AnalyzerOptions options) =>
        AnalysisCache.Of(compilation, options).OfSnapshot.Value;

    /// <summary>The analysis of a compilation with these additional files and build properties.</summary>
    public static SharedAnalysis Of(Compilation compilation, AnalyzerOptions options) =>
        AnalysisCache.Of(compilation, options).Own;

    /// <summary>The analysis of a build that follows these projects. It shares the paths, which do not depend on them.</summary>
    /// <param name="linked">This project and those below it.</param>
    /// <param name="bindOthers">Gives the semantic model of a file in another compilation.</param>
    public SharedAnalysis Following(LinkedProjects linked, Func<Compilation, SyntaxTree, SemanticModel> bindOthers) =>
        new(Compilation, Options, _paths, linked, bindOthers);

    public FlowOptions OptionsOf(SyntaxTree file) => AnalysisOptions.For(Options.AnalyzerConfigOptionsProvider, file);

    /// <summary>Whether a rule about counts or holders applies in a file of the project.</summary>
    public bool Checks(SyntaxTree file, string rule) => !_isTest.Value || TestProjects.TurnsOn(Compilation, file, rule);

    /// <summary>What the annotation files mean in this compilation.</summary>
    public ProjectAnnotations Annotations(CancellationToken cancellationToken) =>
        _paths.Annotations.Get(cancellationToken);

    /// <summary>The contracts; null where nothing is marked.</summary>
    public MemoryContracts? Contracts(CancellationToken cancellationToken) => _paths.Contracts.Get(cancellationToken);

    /// <summary>The flow analysis itself, for tools that need more than its findings. Null where nothing is annotated.</summary>
    public ProjectAnalysis? Project(CancellationToken cancellationToken) => _paths.Project.Get(cancellationToken);

    /// <summary>Whether something is annotated, or a followed project or a library cache may lend bytes.</summary>
    public bool MayHaveHolders(CancellationToken cancellationToken) =>
        Contracts(cancellationToken) is not null || _mayHaveOtherSources.Value;

    /// <summary>The holders of cached bytes, in this project and in those that it follows.</summary>
    public HolderFindings Holders(CancellationToken cancellationToken) => _holders.Get(cancellationToken);

    /// <summary>The holders of a solution, whose projects have these analyses.</summary>
    public static HolderFindings HoldersOf(
        LinkedProjects solution,
        List<SharedAnalysis> projects,
        Func<Compilation, SyntaxTree, SemanticModel> bind
    ) =>
        new(
            solution,
            bind,
            (file, token) =>
                projects
                    .Find(project => project.Compilation.ContainsSyntaxTree(file))
                    ?._paths.OfGroup(file, token)
                    .Findings
                ?? [],
            default
        );

    private CarriedEdits Carry(CancellationToken cancellationToken)
    {
        var edits = (_basis is { } basis ? CarriedEdits.Between(basis, this, cancellationToken) : null)
            ?? CarriedEdits.None(this);
        _basis = edits.Basis;
        return edits;
    }

    private HolderFindings FindHolders(
        Compilation compilation,
        AnalyzerOptions options,
        LinkedProjects? linked,
        Func<Compilation, SyntaxTree, SemanticModel>? bindOthers,
        CancellationToken cancellationToken
    )
    {
        var projects = linked
            ?? LinkedProjects.Of(compilation, Contracts(cancellationToken), options, cancellationToken);
        var (own, below) = (Project(cancellationToken), new ReferencedFindings(projects));
        return new HolderFindings(projects, Bind, FindingsIn, cancellationToken, graph =>
            Reuse.HoldersIn(new Snapshot(compilation, options, projects), graph)
        );

        SemanticModel Bind(Compilation owner, SyntaxTree tree) =>
            owner == compilation && own is not null
                ? own.ModelOf(tree)
                : bindOthers?.Invoke(owner, tree) ?? CompilationCache.ModelOf(owner, tree);

        IEnumerable<PathFinding> FindingsIn(SyntaxTree tree, CancellationToken token) =>
            compilation.ContainsSyntaxTree(tree) ? _paths.OfGroup(tree, token).Findings : below.In(tree, token);
    }
}
