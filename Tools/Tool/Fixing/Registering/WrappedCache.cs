using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Tool.Discovery;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>An annotated class that keeps its entries in a library's cache, such as <c>IMemoryCache</c>.</summary>
/// <param name="Field">The field or captured parameter that has the library's cache.</param>
/// <param name="IsTraced">The field has a watch, or the solution registers a traced cache of its kind.</param>
internal sealed record WrappedCache(ISymbol Field, bool IsTraced)
{
    private const string Registration = "AddTracedMemoryCache";

    public string Advice =>
        $"The trace lacks a cache. '{Field.ContainingType.Name}' keeps its entries in '{Field.HeldType().Name}'. "
        + (
            UsesMemoryCacheService(Field.HeldType())
                ? $"Call {Registration}() of the package MemTrace.Hosting where you register your services."
                : "If that cache is in memory, watch it by hand."
        );

    public static List<WrappedCache> AllIn(FlowGraph graph, IEnumerable<SourceProject> projects)
    {
        var watches = new FieldWatches(graph);
        var hasRegistration = projects.Any(project => !project.IsTest && Registers(project.Compilation));
        return
        [
            .. from source in Sources.In(graph).DistinctBy(source => source.Cache, SymbolEqualityComparer.Default)
            where graph.Shapes.ProjectOf(source.Member) is { IsTest: false }
            from cache in graph
                .Shapes.SubtypesOf((INamedTypeSymbol)source.Cache)
                .Union([(INamedTypeSymbol)source.Cache], SymbolEqualityComparer.Default)
                .Cast<INamedTypeSymbol>()
            from field in SolutionCode.FieldsOf(cache).DistinctBy(field => field.Type, SymbolEqualityComparer.Default)
            where CacheLibraries.Includes(field.Type.ContainingAssembly?.Name) && IsCache(field.Type)
            select new WrappedCache(
                field.Symbol,
                watches.HasCallFor(AccessSlot.Of(field.Symbol))
                    || (hasRegistration && UsesMemoryCacheService(field.Type))
            ),
        ];
    }

    /// <summary>The libraries also have options and the like, which retrieve nothing.</summary>
    private static bool IsCache(ITypeSymbol type) =>
        type.SelfAndBases().SelectMany(part => part.GetMembers()).OfType<IMethodSymbol>().Any(LibraryCaches.Retrieves);

    private static bool UsesMemoryCacheService(ITypeSymbol cache) => cache.Name is "IMemoryCache" or "HybridCache";

    private static bool Registers(Compilation project) =>
        project.SyntaxTrees.Any(file =>
            Mentions.TokensOf(file, Registration).Any(word => word.Parent is SimpleNameSyntax)
        );
}
