using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Collections;

/// <summary>Tells from a type alone whether it is a collection that can grow and has buffers.</summary>
/// <remarks>It looks one member deep and at no subclass. Beyond that, nearly every object leads to some buffer.</remarks>
/// <param name="project">The project that declares the fields.</param>
internal sealed class CollectionTypes(IAssemblySymbol project)
{
    private readonly Dictionary<ITypeSymbol, bool> _isListed = new(SymbolEqualityComparer.Default);

    /// <summary><c>Queue&lt;byte[]&gt;</c>, <c>MemoryStream</c>, and arrays or generic types around one.</summary>
    public bool IsListed(ITypeSymbol type) =>
        type.SpecialType == SpecialType.None
        && _isListed.GetOrCompute(type, _ =>
            BufferTypes.IsByteBuilder(type) || ElementsOf(type).Any(HasBuffer) || PartsOf(type).Any(IsListed)
        );

    /// <summary>Nothing for a type that cannot grow.</summary>
    private static IEnumerable<ITypeSymbol> ElementsOf(ITypeSymbol type) =>
        type is INamedTypeSymbol && Is(type, ModelTag.Collects) && !Is(type, ModelTag.Closed)
            ? type.SelfAndBases().Where(IsSystem).SelectMany(ArgumentsOf)
            : [];

    /// <summary>A delegate, a comparer and a weak reference keep no value of their type argument.</summary>
    private static IEnumerable<ITypeSymbol> PartsOf(ITypeSymbol type)
    {
        var onlyTakesValues = type is INamedTypeSymbol { TypeParameters: [{ Variance: VarianceKind.In }] };
        var keepsNothing =
            type.TypeKind is TypeKind.Delegate or TypeKind.Pointer
            || onlyTakesValues
            || ModelTable.Shipped.HasTag(ModelTag.Empty, type.Name, "*");
        return keepsNothing ? [] : ArgumentsOf(type);
    }

    private bool HasBuffer(ITypeSymbol element) =>
        ContentsOf(element)
            .Exists(part =>
                BufferTypes.IsBuffer(part, unit => unit.IsUnmanagedType)
                || MembersOf(part)
                    .SelectMany(ContentsOf)
                    .Any(member => BufferTypes.IsBuffer(member, BufferTypes.IsByte))
            );

    /// <summary>The type, and those in its tuples, tasks and collections.</summary>
    private static List<ITypeSymbol> ContentsOf(ITypeSymbol type) =>
        Graphs.Closure([type], outer =>
            IsSystem(outer) || ValueShape.ElementOf(outer) is not null ? PartsOf(outer) : []
        );

    private IEnumerable<ITypeSymbol> MembersOf(ITypeSymbol element) =>
        from part in element.SelfAndBases()
        where !IsSystem(part) && (part.TypeKind != TypeKind.Interface || element.TypeKind == TypeKind.Interface)
        from member in part.GetMembers()
        where member is (IFieldSymbol or IPropertySymbol { IsIndexer: false }) and { IsStatic: false } && IsData(member)
        select AccessSlot.TypeOf(member)!;

    /// <summary>A build sees no private field of another project, and no body. An editor and the tool must list the same places.</summary>
    private bool IsData(ISymbol member) =>
        SymbolFacts.Same(member.ContainingAssembly, project)
            ? member is IFieldSymbol or { IsAbstract: true }
            : member.DeclaredAccessibility == Accessibility.Public;

    private static bool Is(ITypeSymbol type, ModelTag tag) => type.SelfAndBases().Any(part => IsTagged(part, tag));
}
