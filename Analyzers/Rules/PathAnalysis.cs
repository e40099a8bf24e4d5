using System.Collections.Concurrent;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Rules.Driver;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules;

/// <summary>The steps of the path engine for one compilation: annotations, contracts, inference and findings. Each runs once, on demand. Thread-safe.</summary>
internal sealed class PathAnalysis
{
    private readonly Compilation _compilation;
    private readonly ConcurrentDictionary<
        (SyntaxTree Tree, FlowOptions Options),
        CancellableLazy<GroupFindings>
    > _findings = new();

    public PathAnalysis(Compilation compilation, AnalyzerOptions options)
    {
        _compilation = compilation;
        var (files, checksPools) = (options.AdditionalFiles, BuildProperties.ChecksPools(options));
        Annotations = new(cancellation =>
        {
            var own = ProjectAnnotations.Resolve(compilation, files, cancellation);
            return checksPools ? PoolAnnotations.AddTo(own, compilation) : own;
        });
        Contracts = new(cancellation =>
            MemoryContracts.TryCreate(compilation, Annotations.Get(cancellation), cancellation)
        );
        Project = new(cancellation =>
            Contracts.Get(cancellation) is { } contracts
                ? new(compilation, contracts, checksPools ? [.. files, typeof(PoolAnnotations)] : [.. files])
                : null
        );
    }

    public CancellableLazy<ProjectAnnotations> Annotations { get; }

    public CancellableLazy<MemoryContracts?> Contracts { get; }

    public CancellableLazy<ProjectAnalysis?> Project { get; }

    /// <summary>The findings of a file and of the others in its group. The model may be that of a clone.</summary>
    public GroupFindings OfGroup(SemanticModel model, FlowOptions options, CancellationToken cancellation)
    {
        if (_findings.TryGetValue((model.SyntaxTree, options), out var findings))
            return findings.Get(cancellation);
        var own = model.Compilation == _compilation ? model : _compilation.GetSemanticModel(model.SyntaxTree);
        return Begin(FileGroup.Of(own, cancellation), options).Get(cancellation);
    }

    /// <summary>Whichever files of a group are asked for at once, its first one decides who analyzes it.</summary>
    private CancellableLazy<GroupFindings> Begin(FileGroup group, FlowOptions options)
    {
        var findings = new CancellableLazy<GroupFindings>(token =>
            Project.Get(token) is { } project && !project.IsUnrelated(group, token)
                ? project.Check(group, options, GroupFindings.Of, token)
                : GroupFindings.None
        );
        foreach (var file in group.Files)
            findings = _findings.GetOrAdd((file.Model.SyntaxTree, options), findings);
        return findings;
    }
}
