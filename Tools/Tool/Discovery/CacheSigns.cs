using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

internal enum SignStrength
{
    /// <summary>The class has a cache among other things.</summary>
    Weak,

    /// <summary>Caching is the purpose of the class.</summary>
    Strong,
}

/// <param name="Strength">How much it says.</param>
/// <param name="Text">A clause about the class: <c>counts bytes in '_size'</c>.</param>
internal sealed record CacheSign(SignStrength Strength, string Text)
{
    /// <summary>The class evicts or counts, so its author expects it to grow large.</summary>
    public bool IsBounded { get; init; }

    /// <summary>It says that the values are large, whatever their type shows.</summary>
    public bool ImpliesBulk { get; init; }

    /// <summary>The class has the name and the limit of a cache, so its values may be strings, deep objects or of an open type.</summary>
    public bool AcceptsAnyPayload { get; init; }
}

/// <summary>Tells a cache from any other class with a collection: by a name, by eviction, by loading on a miss, or by a counter.</summary>
internal sealed class CacheSigns(SolutionCode code, IReadOnlyList<Counter> counters)
{
    /// <summary>A collection with more serves the whole program. Its line would make each of those tables a cache.</summary>
    private const int MaxInstantiations = 4;

    private readonly Dictionary<ISymbol, CacheSign?> _ofClass = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, ISymbol?> _limited = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, bool> _fillsOnMiss = new(SymbolEqualityComparer.Default);
    private readonly ILookup<ISymbol?, (ISymbol User, INamedTypeSymbol Type)> _uses = (
        from type in code.Types
        from use in SolutionCode.FieldsOf(type).Append((Symbol: type, Type: type.BaseType ?? type))
        from generic in Graphs.Closure([use.Type], FrameworkTypes.ArgumentsOf).OfType<INamedTypeSymbol>()
        where generic.IsGenericType && code.Shapes.HasSource(generic)
        select (User: use.Symbol, Type: generic)
    ).ToLookup(use => use.Type.OriginalDefinition, SymbolEqualityComparer.Default);

    /// <summary>The fields and derived classes that give a generic class its type arguments, also through its interfaces and subclasses.</summary>
    public IEnumerable<(ISymbol User, INamedTypeSymbol Type)> UsesOf(INamedTypeSymbol generic)
    {
        var throughBases =
            from parent in generic.SelfAndBases().Skip(1).OfType<INamedTypeSymbol>()
            where
                generic.Arity > 0
                && parent.TypeArguments.SequenceEqual<ISymbol>(generic.TypeArguments, SymbolEqualityComparer.Default)
            from use in _uses[parent.OriginalDefinition]
            select (use.User, generic.Construct([.. use.Type.TypeArguments]));
        var throughSubclasses =
            from subclass in generic.Arity > 0 ? code.Shapes.SubtypesOf(generic) : []
            where !SymbolFacts.Same(subclass, generic)
            from use in _uses[subclass.OriginalDefinition]
            from parent in use.Type.SelfAndBases().OfType<INamedTypeSymbol>()
            where SymbolFacts.Same(parent, generic)
            select (use.User, parent);
        return _uses[generic].Concat(throughBases).Concat(throughSubclasses);
    }

    /// <summary>Why a collection of the class seems to be a cache. Null if nothing says so.</summary>
    public CacheSign? Of(INamedTypeSymbol type, ISymbol field) =>
        OfClass(type) ?? OfField(field) ?? OfLookup(field) ?? OfUsers(type);

    /// <summary>
    /// A clause that says how the class counts or limits its entries, if it or that collection is also named like a cache. Otherwise null.
    /// Such a class is a cache whatever it stores.
    /// </summary>
    public string? LimitOf(INamedTypeSymbol type, ISymbol field)
    {
        var sign = OfClass(type);
        if (sign?.Strength != SignStrength.Strong && OfField(field) is null)
            return null;
        return sign is { IsBounded: true } ? sign.Text
            : _limited.GetOrCompute(type, _ => new CountComparisons(code).In(type)) is { } limited
                ? $"limits '{limited.Name}'"
            : null;
    }

    public bool IsBoundedCache(INamedTypeSymbol type) =>
        OfClass(type) is { Strength: SignStrength.Strong, IsBounded: true };

    public CacheSign? OfClass(INamedTypeSymbol type) => _ofClass.GetOrCompute(type, _ =>
        {
            var counter = counters
                .Where(counter => SymbolEqualityComparer.Default.Equals(counter.Number.ContainingType, type))
                .MinBy(counter => counter.CountsEntries);
            var behavior =
                counter is not null
                    ? $"counts {(counter.CountsEntries ? "entries" : "bytes")} in '{counter.Number.Name}'"
                : type.MemberNames.Order(StringComparer.Ordinal).FirstOrDefault(Vocabulary.Eviction.IsIn)
                    is { } eviction
                    ? $"evicts ('{eviction}')"
                : null;
            var isNamed = type.SelfAndBases()
                .Append(type.ContainingType ?? type)
                .Any(part => Vocabulary.Cache.IsIn(part.Name));
            var strength = isNamed ? SignStrength.Strong : SignStrength.Weak;
            if (behavior is not null)
                return new(strength, behavior)
                {
                    IsBounded = true,
                    ImpliesBulk = isNamed && counter is { CountsEntries: false },
                };
            return isNamed ? new CacheSign(strength, "is named like a cache") : null;
        });

    private static CacheSign? OfField(ISymbol field) =>
        Vocabulary.Cache.IsIn($"{field.Name} {AccessSlot.TypeOf(field)?.Name}")
            ? new(SignStrength.Weak, "calls that a cache")
            : null;

    private CacheSign? OfLookup(ISymbol field) =>
        _fillsOnMiss.GetOrCompute(field, new ReadThrough(code).Fills)
            ? new(SignStrength.Weak, "fills that on a miss") { ImpliesBulk = true }
            : null;

    /// <summary>A cache that exposes its tree or table has no lenders. Its callers use those of the collection.</summary>
    private CacheSign? OfUsers(INamedTypeSymbol collection) =>
        (
            from use in IsGeneral(collection) ? [] : _uses[collection]
            where use.User is (IFieldSymbol or IPropertySymbol) and { DeclaredAccessibility: not Accessibility.Private }
            where OfClass(use.User.ContainingType) is { IsBounded: true } || OfField(use.User) is not null
            select new CacheSign(SignStrength.Weak, $"is used as a cache in '{MemberWords.Of(use.User)}'")
        ).FirstOrDefault();

    private bool IsGeneral(INamedTypeSymbol collection) =>
        _uses[collection].Select(use => use.Type).Distinct(SymbolEqualityComparer.Default).Count() > MaxInstantiations;
}
