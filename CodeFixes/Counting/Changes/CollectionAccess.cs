using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Chooses, by their rows in the table of collections, the members that new code calls.</summary>
internal static class CollectionAccess
{
    /// <summary>Code that reads the element at a position. The indexer of a dictionary takes a key, even if that is a number.</summary>
    /// <returns>A part is null if the collection has no member for it.</returns>
    public static (string? Key, string? Value) ElementAt(ITypeSymbol collection, string receiver, string index)
    {
        (string? Key, string? Value) element = default;
        foreach (var reader in ReadersOf(collection))
        {
            var read = reader.AssociatedSymbol is null ? $"{receiver}.{reader.Name}({index})" : $"{receiver}[{index}]";
            element = reader.OriginalDefinition.ReturnType switch
            {
                ITypeParameterSymbol { Ordinal: 0, DeclaringType.Arity: 2 } => (read, element.Value),
                ITypeParameterSymbol => (element.Key, read),
                _ => ($"{read}.Key", $"{read}.Value"),
            };
        }

        return element;
    }

    /// <inheritdoc cref="ElementAt(ITypeSymbol, string, string)"/>
    public static (string? Key, string? Value) ElementAt(CollectionChange change, string index) =>
        ElementAt(change.Store.HeldType(), $"{change.Receiver}", index);

    /// <summary>The members that read at a position: those of a class, or else those of an interface and the interfaces that it extends.</summary>
    private static IEnumerable<IMethodSymbol> ReadersOf(ITypeSymbol collection) =>
        from type in collection.SelfAndBases()
        where type.TypeKind != TypeKind.Interface || collection.TypeKind == TypeKind.Interface
        from method in type.GetMembers().OfType<IMethodSymbol>()
        where method is { DeclaredAccessibility: Accessibility.Public, IsStatic: false }
        where method.KnownOperation() is { Effect: CollectionEffect.Read, Target: ElementTarget.AtIndex }
        select method;
}
