using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Fields, properties and variables as places that hold something.</summary>
internal static class StoringMembers
{
    /// <summary>The type of what the field, property, local or parameter holds.</summary>
    public static ITypeSymbol HeldType(this ISymbol member) => member switch
    {
        IFieldSymbol field => field.Type,
        ILocalSymbol local => local.Type,
        IParameterSymbol parameter => parameter.Type,
        _ => ((IPropertySymbol)member).Type,
    };
}
