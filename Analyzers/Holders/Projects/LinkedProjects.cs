using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>The projects that the holder analysis reads.</summary>
internal sealed class LinkedProjects
{
    private LinkedProjects(ImmutableArray<SourceProject> projects) => Projects = projects;

    public ImmutableArray<SourceProject> Projects { get; }

    public static LinkedProjects Of(
        Compilation analyzed,
        MemoryContracts? contracts,
        AnalyzerOptions options,
        CancellationToken cancellationToken
    ) => new([new(analyzed, contracts, false)]);

    public static LinkedProjects OfSolution(
        IReadOnlyList<(Compilation Compilation, AnalyzerOptions Options)> projects,
        CancellationToken cancellationToken
    ) =>
        new([
            .. projects.Select(project => new SourceProject(
                project.Compilation,
                MemoryContracts.TryCreate(project.Compilation, project.Options.AdditionalFiles, cancellationToken),
                false
            )),
        ]);

    public string? WhyNotFollowed(IAssemblySymbol assembly) =>
        Projects.IsEmpty ? $"'{assembly.Name}' is not linked" : null;

    public bool IsReportedBelow(IEnumerable<SyntaxTree> chain) =>
        Projects.Length > 1 && chain.All(Projects[0].Compilation.ContainsSyntaxTree);

    public Diagnostic? Localize(Diagnostic diagnostic) => IsSuppressed(diagnostic) ? null : diagnostic;

    public bool IsSuppressed(Diagnostic diagnostic) =>
        Projects.Any(project =>
            diagnostic.Location.SourceTree is { } tree
            && project.Compilation.ContainsSyntaxTree(tree)
            && CompilationWithAnalyzers
                .GetEffectiveDiagnostics([diagnostic], project.Compilation)
                .Any(effective => effective.IsSuppressed)
        );
}
