using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Models;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>Finds the counters of a type, and the collections that they may measure.</summary>
internal static class CountingTypes
{
    /// <summary>The fields and properties with <c>[CountsMemory]</c>, also inherited ones, and the fields that have a trace.</summary>
    public static IEnumerable<ISymbol> CountersOf(INamedTypeSymbol type, LoweringContext context)
    {
        var names = context.NamesAround(type);
        if (!context.Contracts.HasReports || !context.Contracts.AmountNames.Any(name => names.Mentioning(name).Any()))
            return [];
        var members = type.SelfAndBases().SelectMany(part => part.GetMembers()).ToList();
        return members
            .Where(member =>
                member is IPropertySymbol or IFieldSymbol { AssociatedSymbol: null }
                && context.Contracts.For(member).Counts
            )
            .Concat(members.OfType<IFieldSymbol>().Where(field => context.TypeOf(field.Type).Has(TypeTraits.Trace)));
    }

    /// <summary>The collection that each field stands for. A lookup or the writer of a channel stands for the field that it comes from.</summary>
    public static Dictionary<Field, Field> CollectionsOf(INamedTypeSymbol type, LoweringContext context)
    {
        var fields = type.GetMembers().OfType<IFieldSymbol>().Where(field => !PlainTypes.IsScalar(field.Type)).ToList();
        var own = fields.FindAll(field => IsCollection(field.Type));
        return (
            from field in fields
            let source = own.Find(other => IsViewOf(field, other, context)) ?? (own.Contains(field) ? field : null)
            where source is not null
            select (Field: context.Fields.Of(field), Source: context.Fields.Of(source))
        ).ToDictionary(pair => pair.Field, pair => pair.Source);
    }

    private static bool IsCollection(ITypeSymbol type) =>
        FrameworkTypes.IsSystem(type)
            ? type.IsReferenceType && ModelTable.Shipped.HasTag("counts", type.Name, "*")
            : OwnQueues.IsQueue(type);

    private static bool IsViewOf(IFieldSymbol view, IFieldSymbol collection, LoweringContext context) =>
        ModelTable.Shipped.HasTag("views", view.Type.Name, "*")
        && context
            .Fields.AssignedValues(view)
            .Any(value =>
                value.GetFirstToken().ValueText == context.Fields.Of(collection).Name
                && value is not IdentifierNameSyntax
            );
}
