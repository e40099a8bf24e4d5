using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>
/// Lists the buffers and strings that a value of a type keeps alive. One that cannot be measured is listed without a size, so that
/// no fix takes a part for the whole.
/// </summary>
internal sealed class SizeTerms(Fault fault)
{
    /// <summary>An element that refers to more objects leads into the rest of the program, and has no size of its own.</summary>
    private const int MaximumObjects = 64;

    private const string CountByHand = "Give the element a property for its size, and count that by hand.";

    private readonly Stack<ITypeSymbol> _enclosing = [];
    private int _objects;

    public List<SizeTerm> Of(string path, ITypeSymbol type)
    {
        var mayBeNull = type.IsReferenceType && type.NullableAnnotation != NullableAnnotation.NotAnnotated;
        if (type.IsUnmanagedType || type.TypeKind is TypeKind.Delegate or TypeKind.TypeParameter)
            return [];
        if (PlainSizes.Of(path, type, mayBeNull) is { } length)
            return [new(path, type, length)];
        if (_enclosing.Contains(type, SymbolEqualityComparer.Default) || ++_objects > MaximumObjects)
            return [Unmeasured(path, type, "which leads to too many other objects")];

        _enclosing.Push(type);
        var terms = EntryMembers.AreKnown(type) ? OfEntry(path, type) : OfLibraryType(path, type);
        _enclosing.Pop();
        return mayBeNull ? terms.ConvertAll(term => ZeroIf($"{path} is null", term)) : terms;
    }

    private List<SizeTerm> OfEntry(string path, ITypeSymbol type) =>
        [
            .. from member in EntryMembers.Of(fault, type)
            let inner = $"{path}.{NewNames.Escaped(member.Name)}"
            from term in Of(inner, member.Type)
            let guarded = IsImmutableArray(member.Type) ? ZeroIf($"{inner}.IsDefault", term) : term
            let read = member.IsReadable
                ? guarded
                : term.WithoutSize(
                    $"has bytes in '{AsWritten(member.Name)}', which this class cannot read in each element. {CountByHand}"
                )
            select read with
            {
                IsReplaceable = term.IsReplaceable || !member.IsFixed,
            },
        ];

    private List<SizeTerm> OfLibraryType(string path, ITypeSymbol type)
    {
        if (type.WithoutNullable() is var value && !ReferenceEquals(value, type))
            return Of($"{path}.Value", value).ConvertAll(term => ZeroIf($"{path} is null", term));

        var isCollection =
            type is IArrayTypeSymbol { Rank: 1 } || IsImmutableArray(type) || CollectionChanges.IsCollection(type);
        if (isCollection && TypeShapes.SequenceElement(type) is { IsUnmanagedType: false } item)
            return OfItems(path, type, item);

        // The content of a task, a 'Lazy' or a memory owner cannot be read at any time.
        var contents = type is IArrayTypeSymbol array
            ? [array.ElementType]
            : (type as INamedTypeSymbol)?.TypeArguments ?? [];
        var hasBuffer =
            (BufferTypes.HasSizeAsLength(type) && !contents.IsEmpty)
            || contents.Any(content =>
                content.SpecialType == SpecialType.System_Byte || Of(path, content).Exists(term => !term.IsText)
            );
        return hasBuffer ? [Unmeasured(path, type, "whose size the fix cannot read")] : [];
    }

    private List<SizeTerm> OfItems(string path, ITypeSymbol collection, ITypeSymbol item)
    {
        var name = path.StartsWith("part", StringComparison.Ordinal) ? $"part{_enclosing.Count}" : "part";
        return Of(name, item)
            .ConvertAll(term =>
                term with
                {
                    Path = path,
                    Obstacle = BufferTypes.IsView(term.Type)
                        ? $"may have slices. {ViewSizes.WhySliceHasNoSize}"
                        : term.Obstacle,
                    Bytes =
                        term.Bytes is null || BufferTypes.IsView(term.Type)
                            ? null
                            : $"{path}.Sum({name} => (long){Substitution.AsOperand(term.Bytes)})",
                    IsReplaceable = term.IsReplaceable || !IsImmutableArray(collection),
                }
            );
    }

    private static SizeTerm Unmeasured(string path, ITypeSymbol type, string cause) =>
        new(path, type, Bytes: null)
        {
            Obstacle =
                $"has a '{type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat)}', {cause}. {CountByHand}",
        };

    /// <summary>The compiler names the field of a captured parameter <c>&lt;name&gt;P</c>.</summary>
    private static string AsWritten(string field) => field.TrimStart('<').Split('>')[0];

    private static bool IsImmutableArray(ITypeSymbol type) => type.Name == nameof(ImmutableArray);

    private static SizeTerm ZeroIf(string condition, SizeTerm term) =>
        term.Bytes is null ? term : term with { Bytes = $"{condition} ? 0 : {term.Bytes}" };
}
