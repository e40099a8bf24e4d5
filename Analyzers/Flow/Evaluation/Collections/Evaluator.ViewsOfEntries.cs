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
        !member.IsStatic && member.DeclaredAccessibility != Accessibility.Private && Context.Shapes.IsOfEntries(member is IMethodSymbol { Parameters.IsEmpty: true } asked ? asked.ReturnType : (member as IFieldSymbol)?.Type));

    /// <summary>What a member tells, by its name, of how many entries a copy or collection has; null of any other.</summary>
    private Value? ReadSize(Value? instance, ISymbol member, IOperation at)
    {
        if (instance is null || !(member.Name is "Count" or "Length" or "LongLength" or "IsEmpty" || BoundsIndex(instance, member, at)) || Contracts.For(member).Bytes is not null || SizeOf(instance) is not { } size)
            return null;
        Use(instance, at);
        return member.Name == "IsEmpty" ? Equality(size, Value.Zero) : size;
    }

    /// <summary><c>for (…; i &lt; page.EntryCount; …)</c> over a copy that has no other count.</summary>
    private bool BoundsIndex(Value instance, ISymbol member, IOperation at) =>
        at is { Type.SpecialType: SpecialType.System_Int32, Syntax.Parent: BinaryExpressionSyntax { Parent: ForStatementSyntax } } && S.Object<CopyObject>(instance) is not null &&
        (member.Name.EndsWith("Count", StringComparison.Ordinal) || member.Name is "Len" or "Size") &&
        !member.ContainingType.SelfAndBases().SelectMany(type => type.GetMembers()).Any(other => other.Name != member.Name && other is IPropertySymbol or IFieldSymbol { IsImplicitlyDeclared: false } && (other.Name is "Length" || other.Name.EndsWith("Count", StringComparison.Ordinal)));

    /// <summary>A method of a copy, or an extension of it, that stands for a property or an indexer: <c>page.IsEmpty()</c>, <c>page.EntryAt(i)</c>. Null of any other.</summary>
    private Value? AskCopy(IOperation at, IMethodSymbol method, Value? receiver, Passed[] arguments)
    {
        var first = method.IsExtensionMethod && receiver is null ? 1 : 0;
        receiver ??= first == 1 ? arguments[0].Value : null;
        if (IsSystem(method.ContainingType) || S.Object<CopyObject>(receiver) is not { IsBorrowed: false } copy)
            return null;
        if (arguments.Length == first)
            return ResultTypes.IsPlainValue(method.ReturnType) ? ReadSize(receiver, method, at) : null;
        return arguments.Length == first + 1 && arguments[first].Value is TermValue { Kind: TermKind.Index } index && Contracts.IsReportable(method.ReturnType) && !copy.Site.Type.SelfAndBases().Contains(method.ReturnType, SymbolEqualityComparer.Default)
            ? ReadElement(receiver!, [index], at)
            : null;
    }

    /// <summary>All entries; where the copy has several parts, <c>Dangling</c> and <c>Cached</c>, each has a range of them. Null of a member that shows nothing of its bytes.</summary>
    private Value? ViewOfEntries(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        if (S.Object<CopyObject>(instance) is not { } copy || Contracts.For(member) != MemberContract.None || PlainTypes.IsPlain(type))
            return null;
        var parts = Context.Shapes.PartsOf(member.ContainingType);
        var place = parts.IndexOf((member as IFieldSymbol)?.CorrespondingTupleField ?? member, 0, parts.Length, SymbolEqualityComparer.Default);
        var isList = Context.Shapes.IsOfEntries(type) || (member is IPropertySymbol { Type.IsRefLikeType: true } span && Contracts.IsReportable(type) && IsOfEntries(span, copy));
        if (!isList && (place < 0 || copy.IsBorrowed))
            return null;
        Use(instance, at);
        if (isList && (member as IMethodSymbol ?? (member as IPropertySymbol)?.GetMethod) is { } getter && Context.Graphs.Selects(getter) && Inline(getter, at, instance, [], []) is { } selected)
            return selected;
        if (parts.Length < 2 || place < 0 || (isList && copy.Whole != 0))
            return isList ? new TermValue(TermKind.Slice, SliceKind.Whole, instance!) : instance;
        return SliceOf(instance!, place == 0 ? Value.Zero : StartOf(parts[place]), place == parts.Length - 1 ? null : StartOf(parts[place + 1]), at);

        Value StartOf(ISymbol part) => new UnknownValue(Ids.Of(null, part, "starts"));
    }
}
