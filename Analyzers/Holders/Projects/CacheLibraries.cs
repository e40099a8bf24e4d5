using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Tells whether a project may use a cache library, without binding its code.</summary>
/// <remarks>Since .NET 11, each project references such a library, and most use none of it. Those must not pay for a search for <c>Get</c>.</remarks>
internal static class CacheLibraries
{
    /// <summary>A part of the namespace of each library. To name a cache, some file of the project has to spell one.</summary>
    public static readonly string[] Namespaces = ["Caching", "EasyCaching", "LazyCache", "OutputCaching"];

    public static bool Includes(string? assembly) =>
        assembly
            is "Microsoft.Extensions.Caching.Abstractions"
                or "Microsoft.Extensions.Caching.Memory"
                or "Microsoft.AspNetCore.OutputCaching"
                or "System.Runtime.Caching"
                or "ZiggyCreatures.FusionCache"
                or "BitFaster.Caching"
                or "EasyCaching.Core"
                or "LazyCache";

    public static bool MayBeUsedIn(Compilation project)
    {
        var references = project.SourceModule.ReferencedAssemblySymbols;
        return references.Any(reference => Includes(reference.Name))
            && (references.Any(MayExposeCache) || project.SyntaxTrees.Any(NamesLibrary));
    }

    private static bool NamesLibrary(SyntaxTree file) => Namespaces.Any(word => FileWords.Of(file)[word] is not []);

    /// <summary><c>shop.Cache.TryGetValue(key, out var page)</c> names no library. Microsoft's own assemblies keep their caches private.</summary>
    private static bool MayExposeCache(IAssemblySymbol reference) =>
        !reference.Name.StartsWith("Microsoft.", StringComparison.Ordinal)
        && !KnownAssemblies.IsRuntime(reference.Name)
        && UsesLibrary(reference);

    /// <summary>A compiled assembly lists the references that it uses. A project in source lists all that it has.</summary>
    private static bool UsesLibrary(IAssemblySymbol reference) =>
        reference.Modules.SelectMany(module => module.ReferencedAssemblies).Any(used => Includes(used.Name))
        && reference.Locations.Any(place => place.SourceTree is not { } file || NamesLibrary(file));
}
