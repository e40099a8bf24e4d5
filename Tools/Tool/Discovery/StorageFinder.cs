using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>Finds the fields in which a class may keep cached values. Without a sign of a cache, only a dictionary of buffers counts.</summary>
internal sealed class StorageFinder(SolutionCode code, Payloads payloads, CacheSigns signs)
{
    public IEnumerable<ISymbol> In(INamedTypeSymbol type)
    {
        // A class that inherits a private cache is only its user.
        var isCache = signs.OfClass(type) is not null;
        var fields = type.SelfAndBases()
            .OfType<INamedTypeSymbol>()
            .Where(code.Shapes.HasSource)
            .SelectMany(SolutionCode.FieldsOf)
            .Where(field => isCache || IsVisibleIn(type, field.Symbol));
        var isCollection = code.Shapes.Of(type).Parts.Length > 0;
        var constants = new ConstantTables(code, type);
        return from field in isCollection ? fields.Append((Symbol: type, Type: type)) : fields
            where
                signs.Of(type, field.Symbol) is null
                    ? IsTableOfBuffers(field.Type)
                    : CanStore(field.Type)
                        || IsLimitedStorage(type, field.Symbol, field.Type)
                        || IsOwnStorage(type, field.Type)
                        || IsBackend(type, field.Symbol, field.Type)
            where
                !Vocabulary.Hashes.IsIn(field.Symbol.Name)
                && !Vocabulary.Hashes.IsIn(type.Name)
                && !constants.Contains(field.Symbol)
            select field.Symbol.OriginalDefinition;
    }

    private static bool IsVisibleIn(INamedTypeSymbol type, ISymbol field) =>
        field.DeclaredAccessibility > Accessibility.Private
        || SymbolEqualityComparer.Default.Equals(field.ContainingType, type);

    private bool IsTableOfBuffers(ITypeSymbol type) =>
        ReadThrough.ValueOf(code, type) is { Kind: ShapeKind.Bytes } value && payloads.In(value.Type) == Payload.Buffer;

    private bool CanStore(ITypeSymbol type) =>
        code.Shapes.Of(type) switch
        {
            _ when IsPool(type) => false,
            { Kind: ShapeKind.Container, Parts: [var element] }
                when payloads.IsStateless(ReadThrough.ValueOf(code, type) ?? element) => false,
            { Kind: ShapeKind.Container } => ValueShape.ElementOf(type) is not null || type is IArrayTypeSymbol,
            { Kind: ShapeKind.Library } => Vocabulary.Cache.IsIn(type.Name)
                || type.AllInterfaces.Any(face => face.Name == "IDictionary"),
            { Kind: ShapeKind.Object } own => own.Parts.Length > 0 || FrameworkTypes.ArgumentsOf(type).Any(),
            _ => false,
        };

    /// <summary>An abstract node looks stateless, although its subclasses have the data.</summary>
    private bool IsLimitedStorage(INamedTypeSymbol cache, ISymbol field, ITypeSymbol type) =>
        ReadThrough.ValueOf(code, type) is { } value
        && payloads.HasAny(value.Type)
        && signs.LimitOf(cache, field) is not null;

    /// <summary>A bounded cache may keep its values in one slab, or in a table class that shows no sign itself.</summary>
    private bool IsOwnStorage(INamedTypeSymbol cache, ITypeSymbol type) =>
        signs.IsBoundedCache(cache)
        && code.Shapes.Of(type) switch
        {
            { Kind: ShapeKind.Bytes, IsOutput: false } => payloads.In(type) == Payload.Buffer,
            { Kind: ShapeKind.Object, Type: INamedTypeSymbol table }
                when !IsPool(table) && signs.OfClass(table) is null => SolutionCode
                .FieldsOf(table)
                .Any(field => CanStore(field.Type) && payloads.In(field.Type) >= Payload.Indirect),
            _ => false,
        };

    /// <summary>A caching decorator keeps its values in another store of its own kind, which shows no sign itself.</summary>
    private bool IsBackend(INamedTypeSymbol cache, ISymbol field, ITypeSymbol store) =>
        Vocabulary.Cache.IsIn(field.Name)
        && !Vocabulary.Cache.IsIn(store.Name)
        && code.Shapes.HasSource(store)
        && code.Shapes.Of(cache).DerivesFrom(store);

    /// <summary>A pool does not keep what it returns.</summary>
    private static bool IsPool(ITypeSymbol type) => type.Name.EndsWith("Pool", StringComparison.Ordinal);
}
