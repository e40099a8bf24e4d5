using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Projects;

/// <summary>The annotations and caches that a project really has.</summary>
/// <remarks>
/// A reference alone says nothing: each project with the runtime sees <see cref="EntryCache"/> and its attributes, and each web project
/// sees <c>IMemoryCache</c>. So such a cache counts only if the source names it.
/// </remarks>
internal static class ProjectCaches
{
    private static readonly Type[] s_entryCacheTypes = [typeof(EntryCache), typeof(CachedEntries)];

    /// <summary>Whether it sees an attribute or a line that is not the runtime's, or uses <see cref="EntryCache"/>.</summary>
    public static bool HasOwnAnnotations(this LoadedProject project) =>
        ContractsWithoutPools(project) is { } contracts
        && (!contracts.Sites.IsEmpty || MembersOfUser(contracts).Any() || UsesEntryCache(project.Compilation));

    /// <summary>The members that return the bytes of a checked cache.</summary>
    public static IEnumerable<ISymbol> Sources(this LoadedProject project) =>
        project.AnnotatedSources().Concat(project.LibrarySources());

    /// <summary>A cache that several projects see is one.</summary>
    public static int CountCaches(IEnumerable<ISymbol> sources) => sources.DistinctBy(FullNameOfCache).Count();

    public static string FullNameOfCache(ISymbol source) => CacheOf(source).ToDisplayString();

    public static ITypeSymbol CacheOf(ISymbol source) =>
        source switch
        {
            IMethodSymbol { IsExtensionMethod: true } extension => extension.Parameters[0].Type.OriginalDefinition,
            INamedTypeSymbol delegateType => delegateType.OriginalDefinition,
            _ => source.ContainingType.OriginalDefinition,
        };

    /// <summary>The sources that it sees annotations for, in itself and in its references.</summary>
    public static IEnumerable<ISymbol> AnnotatedSources(this LoadedProject project)
    {
        if (ContractsWithoutPools(project) is not { } contracts)
            return [];

        var entryCache = project.Compilation.GetTypeByMetadataName(typeof(EntryCache).FullName!);

        // An implementation is the same cache as its annotated interface.
        return MembersOfUser(contracts)
            .Concat(UsesEntryCache(project.Compilation) ? entryCache?.GetMembers() ?? [] : [])
            .Where(member => ReturnsCachedBytes(member) && !BaseMembers.Of(member).Any(ReturnsCachedBytes));

        // A copy or an entry can lend too, and is no cache.
        bool ReturnsCachedBytes(ISymbol member) =>
            contracts.For(member is INamedTypeSymbol type ? type.DelegateInvokeMethod : member) is var contract
            && (OwnCache.Tracks(contract) || (OwnCache.Lends(contract) && contracts.IsOfCache(member)));
    }

    /// <summary>The sources of the library caches that it uses. Empty if <c>MemTraceLibraryCaches</c> is false.</summary>
    public static IEnumerable<ISymbol> LibrarySources(this LoadedProject project) =>
        BuildProperties.ChecksLibraryCaches(project.Options)
            ? LibraryCachesIn(project.Compilation)
                .SelectMany(cache => cache.GetMembers().OfType<IMethodSymbol>().Where(LibraryCaches.Retrieves))
            : [];

    /// <summary>The names of the library caches that are in use where <c>MemTraceLibraryCaches</c> is false.</summary>
    public static List<string> UncheckedLibraryCaches(IEnumerable<LoadedProject> projects) =>
        [
            .. projects
                .Where(project => !BuildProperties.ChecksLibraryCaches(project.Options) && !project.IsTest)
                .SelectMany(project => LibraryCachesIn(project.Compilation))
                .Select(cache => cache.Name)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    private static IEnumerable<INamedTypeSymbol> LibraryCachesIn(Compilation project) =>
        CacheLibraries.MayBeUsedIn(project)
            ? Mentions(LibraryCaches.SourcesIn(project).Select(source => source.ContainingType), project)
                .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
            : [];

    private static bool UsesEntryCache(Compilation project)
    {
        var types = s_entryCacheTypes.Select(type => project.GetTypeByMetadataName(type.FullName!));
        return Mentions(types.OfType<INamedTypeSymbol>(), project).Any();
    }

    private static IEnumerable<INamedTypeSymbol> Mentions(IEnumerable<INamedTypeSymbol> types, Compilation project)
    {
        var byName = types.Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default).ToLookup(type => type.Name);
        return from file in byName.Count > 0 ? project.SyntaxTrees : []
            let model = project.GetSemanticModel(file)
            from name in file.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
            from type in byName[name.Identifier.ValueText]
            where SymbolEqualityComparer.Default.Equals(type, model.GetSymbolInfo(name).Symbol?.OriginalDefinition)
            select type;
    }

    private static MemoryContracts? ContractsWithoutPools(LoadedProject project)
    {
        var analysis = BuildProperties.ChecksPools(project.Options)
            ? SharedAnalysis.Of(project.Compilation, new(project.Options.AdditionalFiles))
            : project.Analysis;
        return analysis.Contracts(default);
    }

    private static IEnumerable<ISymbol> MembersOfUser(MemoryContracts contracts) =>
        contracts.Members.Where(member =>
            !KnownAssemblies.IsRuntime(member.ContainingAssembly.Name) || contracts.IsAnnotated(member)
        );
}
