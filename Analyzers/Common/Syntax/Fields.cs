using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>Reads a property that only stores, <c>Batch? Current { get; private set; }</c>, as the field that it is.</summary>
internal static class Fields
{
    extension(ISymbol member)
    {
        /// <summary>The field itself, or the one behind such a property, which tells its type and whether it is read-only, but has another name. Null of any other member.</summary>
        public IFieldSymbol? Field => member switch
        {
            IFieldSymbol itself => itself,
            IPropertySymbol { IsVirtual: false, IsOverride: false, DeclaringSyntaxReferences: [var declaration] } property
                when declaration.GetSyntax() is PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } && accessors.All(static accessor => accessor is { Body: null, ExpressionBody: null }) =>
                property.BackingField,
            _ => null,
        };
    }

    extension(IPropertySymbol property)
    {
        /// <summary>The field that the compiler has made for it, also where its accessors have bodies that name <c>field</c>; null where there is none.</summary>
        public IFieldSymbol? BackingField => property.ContainingType.GetMembers($"<{property.Name}>k__BackingField").OfType<IFieldSymbol>().FirstOrDefault();
    }
}
