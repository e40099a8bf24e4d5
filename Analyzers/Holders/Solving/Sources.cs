using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Finds the members that return cached bytes, and starts a flow at each call of one.</summary>
internal sealed class Sources(FlowGraph graph, Solver solver)
{
    /// <summary>Each source, with the port of its payload.</summary>
    public List<(IMethodSymbol Method, int Port)> Members { get; } = [];

    /// <summary>The types of the entry objects that are lent.</summary>
    public HashSet<Shape> Entries { get; } = [];

    /// <summary>An interface comes before its implementations, so that a call through it is named after it.</summary>
    public static List<Source> In(FlowGraph graph)
    {
        var sources =
            from project in graph.Projects.Projects
            from method in CandidatesIn(project)
            from port in project.SourcePorts(method)
            let contract = project.ContractOf(method).At(port)
            select new Source(method, port, contract.Lends, Tracks: contract.Tracks is not null);
        return [.. sources.Distinct().OrderBy(source => !source.Method.IsAbstract)];
    }

    public void StartAtCalls()
    {
        var started = new HashSet<Node>();
        foreach (var (method, port, lends, tracks) in In(graph))
        {
            Members.Add((method, port));
            var scope = new SourceScope(method) { IsAnnotated = lends || tracks };
            var origin = new Fact { IsCopy = tracks && !lends, NeedsBuffer = !scope.IsAnnotated };
            foreach (var call in graph.CallsOf(method).Concat(graph.CallersOf(method)))
            {
                var isChecked = scope.IsAnnotated || call.Caller.Project.ChecksLibraryCaches;
                if (isChecked && call.ValueAt(port) is { } result && started.Add(result))
                    StartAt(scope, result, origin with { Acquisition = new(call.Syntax, call.Caller) });
            }
        }
    }

    /// <summary><c>_pages.Remove(id, out var old); _bytes -= old.Size; Evicted(old);</c>: a cache with a counter is a counted holder too.</summary>
    public void StartAtEvictions(Slot storage, IMethodSymbol lender)
    {
        var scope = new SourceScope(lender) { IsAnnotated = true, IsEviction = true };
        var starts =
            from function in graph.UsesOf(storage, EdgeKind.Load).Select(read => read.Function).Distinct()
            where function.SinksOf(SinkKind.Subtract).Any()
            from read in function.FieldAccesses.Values.SelectMany(accesses => accesses)
            where read.Kind == EdgeKind.Load && read.Slot!.IsBeside(storage)
            from fact in solver.Types.In(read.To.Shape, new() { Acquisition = new(read.Syntax, function) })
            // The cache's other fields can be lists of keys, or services.
            where
                read.Slot == storage
                || (
                    fact.Entry is not null
                    && graph.Shapes.Of(storage.Type!).Contents().Any(stored => stored.Shape == fact.Entry)
                )
            select (read.To, fact);
        foreach (var (node, fact) in starts.ToList())
            solver.Start(scope, node, fact);
    }

    private static IEnumerable<IMethodSymbol> CandidatesIn(SourceProject project) =>
        (project.Contracts?.Members ?? [])
            .Select(member => (member as IPropertySymbol)?.GetMethod ?? member)
            .OfType<IMethodSymbol>()
            .Concat(project.ChecksLibraryCaches ? LibraryCaches.SourcesIn(project.Compilation) : []);

    private void StartAt(SourceScope scope, Node result, Fact origin)
    {
        // Nothing says which strings of a tracked object are its bulk data.
        var isTrackedObject = origin.IsCopy && result.Shape.Contents().Any(content => !IsSystem(content.Shape.Type));
        origin = origin with
        {
            IsTracked = isTrackedObject && IsKnownToPaths(scope.Source, result.Function.Project),
            IsPossible = isTrackedObject && !graph.Shapes.Has(result.Shape, ShapeKind.Bytes),
        };
        foreach (var fact in solver.Types.In(result.Shape, origin))
        {
            if (fact is { Entry: { } entry, IsCopy: false })
                Entries.Add(entry);
            solver.Start(scope, result, fact);
        }
    }

    /// <summary>Of another project's annotation lines, the path engine knows only those about that project's own members.</summary>
    private bool IsKnownToPaths(IMethodSymbol source, SourceProject caller) =>
        (graph.Shapes.ProjectOf(source) ?? caller) == caller
        || caller.Contracts?.IsOnlyAnnotated(source) == false
        || caller.Contracts?.HasImportedLine(source) == true;
}
