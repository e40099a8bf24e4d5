using System.Collections.Concurrent;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>What the path engine has shown in the builds of referenced projects. Thread-safe.</summary>
/// <remarks>No build stores its findings, so they are computed again, but only for the files on the chain of an open holder.</remarks>
internal sealed class ReferencedFindings(LinkedProjects projects)
{
    private readonly ConcurrentDictionary<Compilation, ProjectAnalysis> _analyses = new();
    private readonly ConcurrentDictionary<SyntaxTree, GroupFindings> _findings = new();

    public IEnumerable<PathFinding> In(SyntaxTree file, CancellationToken cancellation) =>
        _findings.GetOrAdd(file, _ => Check(file, cancellation)).Findings;

    private GroupFindings Check(SyntaxTree file, CancellationToken cancellation)
    {
        var project = projects.Projects.First(one => one.Compilation.ContainsSyntaxTree(file));
        if (project.Contracts is not { } contracts || !projects.IsReadBelow([file]))
            return GroupFindings.None;
        var analysis = _analyses.GetOrAdd(project.Compilation, compilation => new(compilation, contracts));
        return analysis.Check(
            FileGroup.Of(analysis.ModelOf(file), cancellation),
            FlowOptions.Default,
            GroupFindings.Of,
            cancellation
        );
    }
}
