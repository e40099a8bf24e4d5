using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>The fields by which a cache and its entries refer to the entries of one class, such as the links of an LRU list.</summary>
/// <remarks>A cache is presumed to unlink an entry when it evicts it, so these fields keep nothing that it does not count.</remarks>
internal sealed class EntryLinks(LoweringContext context, ITypeSymbol entry)
{
    public bool Contains(ISymbol field)
    {
        // A struct or a bare buffer has no links. A field of that type is one more holder of the bytes.
        var isEntryObject = entry is INamedTypeSymbol { IsReferenceType: true } && !IsSystem(entry);
        if (!isEntryObject || field is IEventSymbol || !MayHaveEntries(field.HeldType()))
            return false;

        var holder = field.ContainingType;
        var isEndOfList = IsEntry(field.HeldType()) && SetsLinks(holder);
        return IsEntry(holder) || IsCache(holder) || isEndOfList;
    }

    private bool IsEntry(ITypeSymbol type) =>
        !IsSystem(type) && entry.SelfAndBases().Any(part => SymbolFacts.Same(part, type));

    private bool MayHaveEntries(ITypeSymbol? type) =>
        type switch
        {
            IArrayTypeSymbol array => MayHaveEntries(array.ElementType),
            INamedTypeSymbol named => IsEntry(named) || named.TypeArguments.Any(MayHaveEntries),
            _ => type is ITypeParameterSymbol,
        };

    /// <summary>A type that has another lender in a field only passes its entries on, and does not see their eviction.</summary>
    private bool IsCache(ITypeSymbol type) =>
        LendsEntries(type) && !type.GetMembers().OfType<IFieldSymbol>().Any(field => LendsEntries(field.Type));

    private bool LendsEntries(ITypeSymbol type) =>
        type.SelfAndBases()
            .SelectMany(part => part.GetMembers())
            .SelectMany(member => MarkedMembers.Borrows(member, context.Contracts.For(member)))
            .Any(MayHaveEntries);

    /// <summary>The class that links the entries to each other is a part of the cache, even if another class looks them up.</summary>
    private bool SetsLinks(INamedTypeSymbol type) =>
        entry
            .SelfAndBases()
            .SelectMany(part => part.GetMembers())
            .Where(link => link is IFieldSymbol or IPropertySymbol && IsEntry(link.HeldType()))
            .Any(link => Sets(type, link));

    private bool Sets(INamedTypeSymbol type, ISymbol link) =>
        context
            .NamesAround(type)
            .Mentioning(link.Name)
            .Where(user => context.Compilation.ContainsSyntaxTree(user.SyntaxTree))
            .SelectMany(context.Index.MethodsOf)
            .SelectMany(user => context.Callees.TryLower(user)?.Body.Code ?? [])
            .Any(step =>
                step is { Op: OpCode.Store, Data: Field { Member: ISymbol set } } && SymbolFacts.Same(set, link)
            );
}
