using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Applies the annotation files of linked projects to each other.</summary>
internal sealed class LinkedAnnotations(ImmutableArray<LinkedProject> projects, CancellationToken cancellationToken)
{
    /// <summary>Each project that follows a compilation asks again, and mostly adds no lines of its own.</summary>
    private static readonly ConditionalWeakTable<Compilation, StrongBox<Applied?>> s_latest = new();

    /// <summary>A file is resolved only in its own project. In another one, a short name could mean another type.</summary>
    private readonly Dictionary<LinkedProject, ProjectAnnotations> _own = projects.ToDictionary(
        project => project,
        project => Resolve(project, cancellationToken)
    );

    public MemoryContracts? ContractsOf(LinkedProject project)
    {
        var annotations = _own[project] with { Targets = [.. TargetsIn(project)] };
        var latest = s_latest.GetOrCreateValue(project.Compilation);
        if (latest.Value is { } known && known.Targets.SequenceEqual(annotations.Targets))
            return known.Contracts;
        var contracts = MemoryContracts.TryCreate(project.Compilation, annotations, cancellationToken);
        latest.Value = new(annotations.Targets, contracts);
        return contracts;
    }

    /// <summary>False if a source of cached bytes is annotated only in a file that the project's own build does not read.</summary>
    public bool OwnBuildKnowsAllSources(LinkedProject project)
    {
        var known = project.OwnScope.SelectMany(seen => _own[seen].Targets).Select(target => target.Annotation);
        var unknown = TargetsIn(project).Select(target => target.Annotation).Except(known);
        return !unknown.Any(annotation =>
            annotation.Mark.Kind is MemoryAttributeKind.Lends or MemoryAttributeKind.Tracks
        );
    }

    /// <summary>An editor generates the exported lines again after each edit, so they replace their stale copies.</summary>
    private static ProjectAnnotations Resolve(LinkedProject project, CancellationToken cancellationToken)
    {
        var (compilation, assembly) = (project.Compilation, project.Compilation.Assembly);
        var read = ProjectAnnotations.Resolve(compilation, project.Input.AnnotationFiles, cancellationToken);
        if (!project.Input.MayHaveStaleLines)
            return read;
        var exported = ImportedAnnotations
            .From(assembly, compilation, cancellationToken)
            .Select(target => target with { IsImported = false });
        return read with { Targets = [.. exported, .. read.Targets.Where(target => !target.IsDeclaredIn(assembly))] };
    }

    private IEnumerable<LinkedProject> AnalyzedAbove(LinkedProject project) =>
        projects.Where(other => other.Input.IsAnalyzed && other.Below.Contains(project));

    /// <summary>The project's own lines come first, because the first line for a member wins.</summary>
    private IEnumerable<AnnotationTarget> TargetsIn(LinkedProject project)
    {
        var foreign = project.Below.Concat(AnalyzedAbove(project)).SelectMany(other => _own[other].Targets);
        return _own[project]
            .Targets.Concat(foreign.Where(target => IsInScope(target.Member.ContainingAssembly)))
            .Distinct();

        bool IsInScope(IAssemblySymbol assembly) =>
            SymbolEqualityComparer.Default.Equals(assembly, project.Compilation.Assembly)
            || project.Compilation.GetMetadataReference(assembly) is not null;
    }

    private sealed record Applied(ImmutableArray<AnnotationTarget> Targets, MemoryContracts? Contracts);
}
