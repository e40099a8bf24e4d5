using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Tool.Checking;
using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.Map;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.HeapDumps.Source;

/// <summary>Joins the places of a dump with the map, by their symbols.</summary>
internal sealed class SourceHolders(
    MemoryMap map,
    PlaceSymbols symbols,
    FieldStates fields,
    IReadOnlyDictionary<Place, long> counters
)
{
    private readonly Dictionary<Place, SourceHolder> _known = [];

    private readonly ILookup<ISymbol?, MapHolder> _inMethods = map
        .Caches.SelectMany(cache => cache.Holders)
        .Where(holder => holder.Kind is HolderKind.Await or HolderKind.Task)
        .ToLookup(holder => MemberAround(holder.Symbol), SymbolEqualityComparer.Default);

    private readonly ILookup<ISymbol?, long> _counters = counters.ToLookup(
        counter => symbols.MembersOf(counter.Key).FirstOrDefault(),
        counter => counter.Value,
        SymbolEqualityComparer.Default
    );

    public SourceHolder At(Place place)
    {
        if (!_known.TryGetValue(place, out var holder))
            _known[place] = holder = Describe(place);
        return holder;
    }

    /// <summary>A dump names a lambda or a local function by the member that has it.</summary>
    private static ISymbol? MemberAround(ISymbol? code) =>
        code is { ContainingSymbol: not ITypeSymbol and { } outer } ? MemberAround(outer) : code?.OriginalDefinition;

    private static SourceRange? DeclarationOf(ISymbol? symbol) =>
        symbol?.Locations.Select(SourceRange.Of).FirstOrDefault();

    private SourceHolder Describe(Place place) =>
        place switch
        {
            _ when place.IsOfLibrary || place.Kind == PlaceKind.LibraryCache => SourceHolder.WithoutSource(place),
            _ when !place.IsField => InMethod(place, symbols.MembersOf(place)),
            _ when symbols.MembersOf(place) is [var field] => OfField(place, field),
            _ => new(place, MapState.Unmapped),
        };

    private SourceHolder OfField(Place place, ISymbol field)
    {
        var known = fields.Of(field);
        return new(place, known.State)
        {
            Declaration = DeclarationOf(field),
            Id = field.GetDocumentationCommentId(),
            OnMap = known.OnMap is { } entry ? [entry] : [],
            IsMapped = known.IsHolder,
            Counters =
            [
                .. from counter in known.Counters
                from bytes in _counters[counter]
                select new CounterValue(PlaceNames.Full(counter), bytes),
            ],
        };
    }

    /// <summary>The map has no locals, and a closure is on it only as a task.</summary>
    private SourceHolder InMethod(Place place, List<ISymbol> overloads)
    {
        List<MapHolder> onMap =
        [
            .. from method in overloads
            from holder in _inMethods[method]
            where place.Kind == PlaceKind.Await || (place.Kind == PlaceKind.Capture && holder.Kind == HolderKind.Task)
            orderby holder.State.Rank
            select holder,
        ];
        var worst = onMap.FirstOrDefault();
        return new(place, worst?.State ?? MapState.Unmapped)
        {
            Declaration = worst?.Place ?? DeclarationOf(overloads.FirstOrDefault() ?? symbols.TypeOf(place)),
            OnMap = onMap,
        };
    }
}
