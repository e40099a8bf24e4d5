using System.Collections.Concurrent;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>The steps of the path engine for one compilation: annotations, contracts, inference and findings. Each runs once, on demand. Thread-safe.</summary>
internal sealed class PathAnalysis
{
    private readonly Compilation _compilation;
    private readonly AnalyzerConfigOptionsProvider _options;
    private readonly ConcurrentDictionary<
        (SyntaxTree Tree, FlowOptions Options),
        CancellableLazy<GroupFindings>
    > _findings = new();

    public PathAnalysis(Compilation compilation, AnalyzerOptions options)
    {
        (_compilation, _options) = (compilation, options.AnalyzerConfigOptionsProvider);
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

    /// <summary>The findings of a file and of the others in its group, with the options of that file.</summary>
    public GroupFindings OfGroup(SyntaxTree file, CancellationToken cancellation)
    {
        var options = AnalysisOptions.For(_options, file);
        if (!_findings.TryGetValue((file, options), out var findings))
            findings = Begin(FileGroup.Of(_compilation.GetSemanticModel(file), cancellation), options);
        return findings.Get(cancellation);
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
