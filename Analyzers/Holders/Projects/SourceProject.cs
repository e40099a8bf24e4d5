using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>A project whose method bodies the holder analysis can read.</summary>
/// <param name="Compilation">It shares its symbols with the other linked projects.</param>
/// <param name="Contracts">The contracts that its code sees, or null if there are none.</param>
/// <param name="IsTest">It is a test project.</param>
/// <param name="ChecksLibraryCaches">Its code may use a cache library, and what it gets there is a source.</param>
/// <param name="IsForNativeAot">It has <c>PublishAot</c> or <c>IsAotCompatible</c>.</param>
internal sealed record SourceProject(
    Compilation Compilation,
    MemoryContracts? Contracts,
    bool IsTest,
    bool ChecksLibraryCaches = false,
    bool IsForNativeAot = false
);
