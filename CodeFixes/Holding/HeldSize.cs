using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Holding;

/// <summary>The size of a holder's element: its own length, or the lengths of the buffers in an entry, a record or a tuple.</summary>
/// <param name="Text">An expression over <see cref="ElementSize.Value"/>.</param>
/// <param name="Buffer">The type of the first buffer.</param>
/// <param name="CanChange">Whether a removal may read another size than the insertion did.</param>
internal sealed record HeldSize(string Text, ITypeSymbol Buffer, bool CanChange)
{
    /// <summary>Enough for an entry in a record. It also ends the search in a recursive type.</summary>
    private const int MaximumDepth = 2;

    private bool IsString => Buffer.SpecialType == SpecialType.System_String;

    /// <summary>Null if the holder's class can read no size.</summary>
    public static HeldSize? Of(Fault fault, ITypeSymbol element, bool isNeverNull) =>
        Of(
            fault,
            ElementSize.Value,
            isNeverNull ? element.WithNullableAnnotation(NullableAnnotation.NotAnnotated) : element,
            MaximumDepth
        );

    private static HeldSize? Of(Fault fault, string value, ITypeSymbol type, int depth)
    {
        var mayBeNull = type.IsReferenceType && type.NullableAnnotation != NullableAnnotation.NotAnnotated;
        if (PlainSizes.Of(value, type, mayBeNull) is { } length)
            return new(length, type, PlainSizes.CanChange(type));

        // The value of a task, a 'Lazy' or a 'Nullable' cannot be read at any time.
        var isWrapper = !type.IsTupleType && FrameworkTypes.IsSystem(type);
        if (depth == 0 || isWrapper || PartsOf(fault, value, type, depth) is not [var first, ..] parts)
            return null;
        var sum = string.Join(" + ", parts.Select(part => Expressions.AsOperand(part.Text)));
        return new(
            mayBeNull ? $"{value} is null ? 0 : {sum}" : sum,
            first.Buffer,
            parts.Exists(part => part.CanChange)
        );
    }

    private static List<HeldSize> PartsOf(Fault fault, string value, ITypeSymbol type, int depth)
    {
        var parts =
            from member in MembersOf(fault, type)
            let size = Of(fault, $"{value}.{NewNames.Escaped(member.Name)}", member.HeldType(), depth - 1)
            where size is not null
            let storage = StorageOf(member)
            let isFixed = storage is not null && (storage.IsReadOnly || type.IsValueType)
            group size with
            {
                CanChange = size.CanChange || !isFixed,
            } by (size.IsString, IsComputed: storage is null);

        // Beside a buffer, a string is only a key or a name, and a computed property is only a view.
        return [.. parts.OrderBy(kind => kind.Key).Take(1).SelectMany(kind => kind)];
    }

    /// <summary>A member of the entry's own type is a link to another entry.</summary>
    private static IEnumerable<ISymbol> MembersOf(Fault fault, ITypeSymbol type) =>
        type is INamedTypeSymbol { IsTupleType: true } tuple
            ? tuple.TupleElements
            : fault
                .Source.Model.LookupSymbols(fault.Node.SpanStart, type)
                .Where(member => member is IFieldSymbol or IPropertySymbol { IsIndexer: false, IsWriteOnly: false })
                .Where(member => !member.IsStatic && !SymbolFacts.Same(member.HeldType(), type))
                .OrderBy(member => member.Name, StringComparer.Ordinal);

    private static IFieldSymbol? StorageOf(ISymbol member) =>
        member as IFieldSymbol
        ?? member
            .ContainingType.GetMembers()
            .OfType<IFieldSymbol>()
            .FirstOrDefault(backing => SymbolFacts.Same(backing.AssociatedSymbol, member));
}
