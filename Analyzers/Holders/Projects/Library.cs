using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>A referenced assembly that has no source.</summary>
/// <param name="Symbol">Its symbol in a compilation that is not linked.</param>
/// <param name="Reference">The reference that all linked compilations use.</param>
internal sealed record Library(IAssemblySymbol Symbol, MetadataReference Reference)
{
    public ImmutableArray<string> Dependencies { get; } =
    [.. Symbol.Modules.SelectMany(module => module.ReferencedAssemblies).Select(identity => identity.Name)];

    /// <summary>
    /// One library for each name that the compilations reference. The newest framework wins, because its facades, such as
    /// <c>netstandard</c>, forward the types of the older ones.
    /// </summary>
    public static IEnumerable<Library> Choose(IEnumerable<Compilation> compilations) =>
        from compilation in compilations
        let framework = compilation.ObjectType.ContainingAssembly.Identity.Version
        from assembly in compilation.SourceModule.ReferencedAssemblySymbols
        orderby framework descending, assembly.Identity.Version descending
        group assembly by assembly.Name.ToUpperInvariant() into versions
        // Symbols are shared through the loaded metadata. The compiler server's own references may load a file again.
        let metadata = versions.First().GetMetadata()
        where metadata is not null
        select new Library(versions.First(), metadata.GetReference());
}
