using System;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>The members by which a copy shows its entries: <c>batch.Span</c>, <c>batch.Entries</c>, <c>batch.GetEntries()</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The copy is no sequence itself, but has one of entries.</summary>
    private bool ShowsEntries(ITypeSymbol copy) => copy.SelfAndBases().SelectMany(type => type.GetMembers()).Any(member =>
        !member.IsStatic && member.DeclaredAccessibility != Accessibility.Private && IsOfEntries(member is IMethodSymbol { Parameters.IsEmpty: true } asked ? asked.ReturnType : (member as IFieldSymbol)?.Type));

    private bool IsOfEntries(ITypeSymbol? type) => Context.Shapes.Of(type).Kind is ShapeKind.Collection or ShapeKind.Sequence;

    /// <summary>All entries; where the copy keeps them in several collections of one type, <c>Dangling</c> and <c>Cached</c>, each has a range of them. Null of any other member.</summary>
    private Value? ViewOfEntries(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        if (S.Object<CopyObject>(instance) is not { } copy || Contracts.For(member) != MemberContract.None || !IsOfEntries(type))
            return null;
        Use(instance, at);
        var lists = FieldsOf(member.ContainingType).Where(field => field.DeclaredAccessibility != Accessibility.Private || field.AssociatedSymbol is not null)
            .Where(field => SymbolEqualityComparer.Default.Equals(field.Type, type)).Select(Storing).ToArray();
        var place = Array.FindIndex(lists, list => SymbolEqualityComparer.Default.Equals(list, member));
        return lists.Length < 2 || place < 0 || copy.Whole != 0
            ? new TermValue(TermKind.Slice, SliceKind.Whole, instance!)
            : SliceOf(instance!, place == 0 ? Value.Zero : StartOf(lists[place]), place == lists.Length - 1 ? null : StartOf(lists[place + 1]), at);

        Value StartOf(ISymbol list) => new UnknownValue(Ids.Of(null, list, "starts"));
    }
}
