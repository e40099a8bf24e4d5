using System;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>The members by which a copy shows its entries: <c>batch.Span</c>, <c>batch.Entries</c>, <c>batch.GetEntries()</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The copy is no sequence itself, but has one of entries.</summary>
    private bool ShowsEntries(ITypeSymbol copy) => copy.SelfAndBases().SelectMany(type => type.GetMembers()).Any(member =>
        !member.IsStatic && member.DeclaredAccessibility != Accessibility.Private && IsOfEntries(member is IMethodSymbol { Parameters.IsEmpty: true } asked ? asked.ReturnType : (member as IFieldSymbol)?.Type));

    private bool IsOfEntries(ITypeSymbol? type) => Context.Shapes.Of(type).Kind is ShapeKind.Collection or ShapeKind.Sequence;

    /// <summary>The source of the member shows that it leaves entries out: <c>Uncached => Entries.Where(…)</c>. It is followed, whoever may call it. A prefix, <c>_slots[.._used]</c>, is all that there is.</summary>
    private bool Selects(IMethodSymbol getter) => SyntaxOf(getter, Context.CancellationToken)?.DescendantNodes().Any(node =>
        node is WhereClauseSyntax or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Where" or "FindAll" or "Skip" or "SkipWhile" or "TakeWhile" }) == true;

    /// <summary>What a member tells, by its name, of how many entries a copy or collection has; null of any other.</summary>
    private Value? ReadSize(Value? instance, ISymbol member, IOperation at)
    {
        if (instance is null || member.Name is not ("Count" or "Length" or "LongLength" or "IsEmpty") || Contracts.For(member).Bytes is not null || SizeOf(instance) is not { } size)
            return null;
        Use(instance, at);
        return member.Name == "IsEmpty" ? Equality(size, Value.Zero) : size;
    }

    /// <summary>A method of a copy, or an extension of it, that stands for a property or an indexer: <c>page.IsEmpty()</c>, <c>page.EntryAt(i)</c>. Null of any other.</summary>
    private Value? AskCopy(IOperation at, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        var values = arguments.Select(argument => argument.Value).ToArray();
        if (method.IsExtensionMethod && receiver is null)
            (receiver, values) = (values[0], [.. values.Skip(1)]);
        if (IsSystem(method.ContainingType) || S.Object<CopyObject>(receiver) is not { IsBorrowed: false } copy)
            return null;
        if (values.Length == 0)
            return ResultTypes.IsPlainValue(method.ReturnType) ? ReadSize(receiver, method, at) : null;
        return values is [TermValue { Kind: TermKind.Index } index] && Contracts.IsReportable(method.ReturnType) && !copy.Site.Type.SelfAndBases().Contains(method.ReturnType, SymbolEqualityComparer.Default)
            ? ReadElement(receiver!, [index], at)
            : null;
    }

    /// <summary>All entries; where the copy keeps them in several collections of one type, <c>Dangling</c> and <c>Cached</c>, each has a range of them. Null of any other member.</summary>
    private Value? ViewOfEntries(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        if (S.Object<CopyObject>(instance) is not { } copy || Contracts.For(member) != MemberContract.None || !IsOfEntries(type))
            return null;
        Use(instance, at);
        if ((member as IMethodSymbol ?? (member as IPropertySymbol)?.GetMethod) is { } getter && Selects(getter) && Inline(getter, at, instance, [], []) is { } selected)
            return selected;
        var lists = FieldsOf(member.ContainingType).Where(field => field.DeclaredAccessibility != Accessibility.Private || field.AssociatedSymbol is not null)
            .Where(field => SymbolEqualityComparer.Default.Equals(field.Type, type)).Select(Storing).ToArray();
        var place = Array.FindIndex(lists, list => SymbolEqualityComparer.Default.Equals(list, member));
        return lists.Length < 2 || place < 0 || copy.Whole != 0
            ? new TermValue(TermKind.Slice, SliceKind.Whole, instance!)
            : SliceOf(instance!, place == 0 ? Value.Zero : StartOf(lists[place]), place == lists.Length - 1 ? null : StartOf(lists[place + 1]), at);

        Value StartOf(ISymbol list) => new UnknownValue(Ids.Of(null, list, "starts"));
    }
}
