using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>Tells whether the attributes can be written in the source of an assembly.</summary>
internal static class AttributeAvailability
{
    private const string Attribute = MemoryAttributeNames.Namespace + ".OwnsMemoryAttribute";

    /// <summary>Whether the assembly declares, generates or references the attributes.</summary>
    public static bool HasMemoryAttributes(this IAssemblySymbol assembly) =>
        assembly.GetTypeByMetadataName(Attribute) is not null
        || assembly
            .Modules.SelectMany(module => module.ReferencedAssemblySymbols)
            .Any(other => other.GetTypeByMetadataName(Attribute)?.DeclaredAccessibility == Accessibility.Public);
}
