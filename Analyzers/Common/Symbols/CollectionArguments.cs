using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common;

/// <summary>The <c>with(…)</c> of a collection expression in C# 15.</summary>
internal static class CollectionArguments
{
    /// <summary>The sequence that a .NET collection starts with. <c>[with(items), last]</c> has the content of <c>[..items, last]</c>.</summary>
    public static IOperation? StartOf(ICollectionExpressionOperation collection) =>
        collection.Type is { } type && IsSystem(type)
            ? collection
                .ConstructArguments.OfType<IArgumentOperation>()
                .FirstOrDefault(argument => argument.Parameter is { } parameter && IsSequence(parameter.Type))
                ?.Value
            : null;

    /// <summary>Whether it lists any elements. The compiler takes <c>with(…)</c> for one too.</summary>
    public static bool HasElements(CollectionExpressionSyntax collection) =>
        collection.Elements.Any(element => element is not WithElementSyntax);

    private static bool IsSequence(ITypeSymbol type) =>
        type.SelfAndBases().Any(part => part.SpecialType == SpecialType.System_Collections_IEnumerable);
}
