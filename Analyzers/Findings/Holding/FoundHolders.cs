using System.Collections.Concurrent;
using System.Collections.Immutable;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Members;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>Runs the holder analysis over some projects, and keeps its result. Thread-safe.</summary>
internal sealed class FoundHolders
{
    private readonly Func<FlowGraph, ImmutableArray<Holder>> _find;
    private readonly ConcurrentDictionary<Compilation, FoundHolders> _below = new();

    public FoundHolders(
        LinkedProjects projects,
        Func<Compilation, SyntaxTree, SemanticModel> bind,
        Func<FlowGraph, ImmutableArray<Holder>> find,
        CancellationToken cancellation
    )
    {
        (Projects, Bind, _find) = (projects, bind, find);
        ImmutableArray<Holder> holders = [];
        Failure = Failures.Catch(() => holders = find(NewGraph(cancellation)));
        Holders = holders;
    }

    public LinkedProjects Projects { get; }

    public Func<Compilation, SyntaxTree, SemanticModel> Bind { get; }

    public ImmutableArray<Holder> Holders { get; }

    /// <summary>Why the analysis has found nothing. Null if it has not failed.</summary>
    public string? Failure { get; }

    public FlowGraph NewGraph(CancellationToken cancellation) => new(Projects, Bind, cancellation);

    /// <summary>Whether the build of a referenced project has found the holder. Only a run with that build's view can tell.</summary>
    public bool IsFoundByReferencedBuild(Holder holder, HolderStore store, CancellationToken cancellation) =>
        Projects.BuildThatReads(store.Files) is { } build
        && _below.GetOrAdd(build.Projects[^1].Compilation, _ => new(build, Bind, _find, cancellation)) is var below
        && below.Holders.Any(holder.IsSameAs);
}
