using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common;

/// <summary>Tells where two values that a collection takes for equal can have different sizes.</summary>
/// <remarks>Equality by reference, and the one that the compiler writes for records, structs and tuples, compare every buffer.</remarks>
internal static class ElementEquality
{
    /// <summary>Whether somebody has written an <c>Equals</c> for the type, or for a part that its own equality compares.</summary>
    public static bool IsWritten(ITypeSymbol type) => Graphs.Closure([type], ComparedParts).Exists(DeclaresEquals);

    /// <summary>Whether a collection finds its elements or keys by their order, which need not look at all of a value.</summary>
    public static bool IsSorted(ITypeSymbol collection) =>
        collection.GetMembers().Any(member => member is IPropertySymbol { Type.MetadataName: "IComparer`1" });

    /// <summary>The comparers that the creation of a collection passes.</summary>
    public static IEnumerable<IOperation> ComparersOf(IOperation? creation) =>
        from argument in creation.DescendantsAndSelf().OfType<IArgumentOperation>()
        where
            argument is { ArgumentKind: ArgumentKind.Explicit, Parameter.Type.Name: "IComparer" or "IEqualityComparer" }
        select argument.Value is IConversionOperation conversion ? conversion.Operand : argument.Value;

    /// <summary>Whether equal values have the same length under a comparer.</summary>
    public static bool KeepsLength(IOperation comparer) =>
        comparer is IPropertyReferenceOperation { Property: var shared }
        && shared.IsLibrary()
        && shared
            is { ContainingType.Name: nameof(StringComparer), Name: "Ordinal" or "OrdinalIgnoreCase" }
                or { ContainingType.Name: "ReferenceEqualityComparer" };

    private static bool DeclaresEquals(ITypeSymbol type) =>
        type.SelfAndBases()
            .Where(part => part.TypeKind != TypeKind.Interface && !IsSystem(part))
            .SelectMany(part => part.GetMembers())
            .OfType<IMethodSymbol>()
            .Any(method =>
                method is { IsStatic: false, IsImplicitlyDeclared: false, Parameters: [_] }
                && MemberNames.LastPart(method.Name) == nameof(Equals)
                && !method.HasAttribute("CompilerGeneratedAttribute")
            );

    /// <summary>The members are those of the definition, because a generic record can name ever larger constructions of itself.</summary>
    private static IEnumerable<ITypeSymbol> ComparedParts(ITypeSymbol type) =>
        type is INamedTypeSymbol named && (type.IsValueType || type.IsRecord || type.Name == nameof(Tuple))
            ? named
                .OriginalDefinition.SelfAndBases()
                .Where(part => !IsSystem(part))
                .SelectMany(part => part.GetMembers())
                .Where(member => member is (IFieldSymbol or IPropertySymbol) and { IsStatic: false })
                .Select(member => member.HeldType())
                .Concat(named.TypeArguments)
            : [];
}
