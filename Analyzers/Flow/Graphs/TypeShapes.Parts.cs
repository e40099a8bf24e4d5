using System.Collections.Concurrent;
using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a copy is made of: lists of entries, a header, and the rows, blocks and bodies that hold these.</summary>
internal sealed partial class TypeShapes
{
    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<ISymbol>> _parts = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ITypeSymbol, ImmutableArray<INamedTypeSymbol>> _cases = new(SymbolEqualityComparer.Default);

    /// <summary>A sequence of what has bytes, or of what holds such things.</summary>
    public bool IsOfEntries(ITypeSymbol? type) => type is not null && (SequenceElement(type) is not null || IsSpanOrMemory(type)) &&
        (Of(type).Kind is ShapeKind.Collection or ShapeKind.Sequence || (IsSystem(type) && ElementOf(type) is { } element && (Of(element).HasCopies || HoldsMeasured(element))));

    /// <summary>
    /// The members among which the bytes of an object are divided. Two lists are two parts where they are of one type, or have different entries; else one may be an index of the other.
    /// One measured object beside them is a part where the object has no size of its own, or computes it from that.
    /// </summary>
    public ImmutableArray<ISymbol> PartsOf(INamedTypeSymbol type) => _parts.GetOrAdd(type, _ =>
    {
        var shown = ShownBy(type).ToArray();
        var lists = shown.Where(member => IsOfEntries(member.HeldType())).ToArray();

        // Beside lists of entries, others of its own kind, or of things that only refer to what has bytes, need to be counted to be parts.
        var direct = lists.Where(list => Of(ElementOf(list.HeldType())).HasCopies && !Same(Of(list.HeldType()).Innermost.Type, type)).ToArray();
        var counted = direct.Length == 0 ? lists : [.. lists.Where(list => direct.Contains(list, SymbolEqualityComparer.Default) || IsInSize(list))];
        var entries = counted.Select(list => Of(list.HeldType()).Innermost.Type).ToArray();
        var apart = counted.Where((list, i) => entries.Count(entry => Same(entry, entries[i])) == counted.Count(other => Same(other.HeldType(), list.HeldType())));
        var singles = shown.Except(lists, SymbolEqualityComparer.Default).Where(member => member.HeldType() is var held && !Same(held, type) && !entries.Any(entry => Same(entry, held)) &&
            (Of(held).Kind == ShapeKind.Copy ? !contracts.IsReportable(type) || IsInSize(member) : lists.Length == 0 && HoldsMeasured(held)));
        return [.. apart, .. singles];

        static bool Same(ITypeSymbol one, ITypeSymbol other) => SymbolEqualityComparer.Default.Equals(one, other);
    });

    /// <summary>Of the types that an abstract one stands for, and that are declared within it or beside it, those that have copies; none where the type is a copy itself.</summary>
    public ImmutableArray<INamedTypeSymbol> CarryingCases(ITypeSymbol type) =>
        type is not INamedTypeSymbol { IsAbstract: true, ContainingSymbol: INamespaceOrTypeSymbol around } open || IsSystem(type) || Of(type).HasCopies ? [] : _cases.GetOrAdd(type, _ =>
        [
            .. open.GetTypeMembers().Concat(around.GetTypeMembers()).Select(one => one.Arity > 0 && one.Arity == open.Arity ? one.Construct([.. open.TypeArguments]) : one)
                .Where(one => !one.IsAbstract && one.SelfAndBases().Contains(type, SymbolEqualityComparer.Default) && one.SelfAndBases().Any(HoldsMeasured)),
        ]);

    /// <summary>The members by which an object shows what it keeps; not those that compute another view of it.</summary>
    private IEnumerable<ISymbol> ShownBy(ITypeSymbol type) => type is INamedTypeSymbol { IsTupleType: true } tuple
        ? tuple.TupleElements.Select(element => element.CorrespondingTupleField ?? element)
        : type.GetMembers().Where(member => member is { IsStatic: false, DeclaredAccessibility: not Accessibility.Private } && contracts.For(member) == MemberContract.None && member switch
        {
            IFieldSymbol => true,
            IPropertySymbol { IsIndexer: false } property => property.IsAbstract || IsStored(property) || KeptFor(property) is not null,
            _ => false,
        }).GroupBy(member => KeptFor(member as IPropertySymbol) ?? member, SymbolEqualityComparer.Default).Select(same => same.First());

    /// <summary>The field that a getter returns as it is.</summary>
    private static ISymbol? KeptFor(IPropertySymbol? property) =>
        MemberNames.WrittenIn(property?.GetMethod?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax().Result) is { } name ? property!.ContainingType.GetMembers(name).FirstOrDefault() : null;

    /// <summary>A row, block or body, which has no size, and shows what has.</summary>
    private bool HoldsMeasured(ITypeSymbol type) => (type.IsTupleType || !IsSystem(type)) && !contracts.IsReportable(type) && ShownBy(type).Any(member => Of(member.HeldType()).HasCopies);

    private bool IsInSize(ISymbol part) => part.ContainingType.GetMembers().Where(member => contracts.For(member).Bytes is not null)
        .SelectMany(size => size.DeclaringSyntaxReferences).Any(source => source.GetSyntax().DescendantTokens().Any(token => token.ValueText == part.Name));
}
