using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Reuse;

/// <summary>Finds the symbols of an earlier snapshot in projects with the same declarations, where each has kept its place among its namesakes.</summary>
internal sealed class SymbolMap(LinkedProjects linked)
{
    private readonly Dictionary<ISymbol, ISymbol?> _found = new(SymbolEqualityComparer.Default);

    /// <summary>Null for what no namespace or type lists, such as a local function, an anonymous type or a constructed type.</summary>
    public ISymbol? Find(ISymbol? old) => old is null ? null : _found.GetOrCompute(old, Search);

    private ISymbol? Search(ISymbol old) =>
        old switch
        {
            IAssemblySymbol assembly => linked
                .Projects.Select(project => project.Compilation)
                .SelectMany(project => project.SourceModule.ReferencedAssemblySymbols.Prepend(project.Assembly))
                .FirstOrDefault(candidate => candidate.Identity == assembly.Identity),
            INamespaceSymbol { IsGlobalNamespace: true } => (
                Find(old.ContainingAssembly) as IAssemblySymbol
            )?.GlobalNamespace,
            IParameterSymbol parameter => (Find(old.ContainingSymbol) as IMethodSymbol)?.Parameters[parameter.Ordinal],
            IMethodSymbol { PartialDefinitionPart: { } definition } => (
                Find(definition) as IMethodSymbol
            )?.PartialImplementationPart,
            { ContainingSymbol: INamespaceOrTypeSymbol container } => (Find(container) as INamespaceOrTypeSymbol)
                ?.GetMembers(old.Name)
                .ElementAtOrDefault(container.GetMembers(old.Name).IndexOf(old, 0, SymbolEqualityComparer.Default)),
            _ => null,
        };
}
