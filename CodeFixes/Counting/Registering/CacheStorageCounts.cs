using MemTrace.Analyzers;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Collections;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Says for the storage of each annotated cache what counts it, and whether a trace has its bytes.</summary>
internal sealed class CacheStorageCounts
{
    private readonly FlowGraph _graph;
    private readonly List<AccessSlot> _storage;
    private readonly CollectionCounts _counts;
    private readonly FieldWatches _watches;
    private readonly TraceInputs _traceInputs;
    private readonly Pins _pins;
    private List<CacheCount>? _all;

    public CacheStorageCounts(FlowGraph graph)
    {
        (_graph, _watches, _traceInputs, _pins) = (graph, new(graph), new(graph), new(graph));
        _storage = CacheStorage.FieldsIn(graph).FindAll(slot => !graph.Shapes.ProjectOf(slot.Field!)!.IsTest);
        _counts = new(graph, [.. _storage.SelectMany(FieldsBeside).Union(_storage)], new(graph, stores: []));
    }

    private Caches Caches => field ??= CacheStorage.DeclaredIn(_graph);

    /// <summary>The annotated caches whose entries are in no field of the solution, and that forward no other cache.</summary>
    public IEnumerable<ISymbol> WithoutStorage()
    {
        var bodies = Caches.Bodies;
        return Sources
            .In(_graph)
            .Where(source => source.Lends && _graph.Shapes.ProjectOf(source.Member) is { IsTest: false })
            .GroupBy(source => source.Cache, SymbolEqualityComparer.Default)
            .Where(lenders => !bodies.Exists(body => lenders.Contains(body.Source) && HasEntries(body)))
            .Select(lenders => lenders.Key!);

        bool HasEntries(LenderBody body) => body.Forwarded is not [] || body.Fields.Any(_storage.Contains);
    }

    public List<CacheCount> All() =>
        _all ??= [
            .. _storage
                .GroupBy(slot => slot.Field!.ContainingType, SymbolEqualityComparer.Default)
                .Select(fields => Of([.. fields])),
        ];

    /// <summary>The storage behind a lender whose bytes a trace may get by a count, and that no watch tells apart from those of a holder.</summary>
    public IEnumerable<ISymbol> CountedWithoutWatch(ISymbol lender) =>
        from cache in All()
        where cache.IsInTrace || cache.MayHaveGauge || IsBudgetWithGauge(cache.Counter)
        from storage in cache.Unwatched
        where
            Caches
                .Storage[AccessSlot.Of(storage)]
                .Any(body => LendersBehind(lender).Contains(body.Source.Member, SymbolEqualityComparer.Default))
        select storage;

    /// <summary>A lender, and those whose results it passes on.</summary>
    private List<ISymbol> LendersBehind(ISymbol lender) =>
        Graphs.Closure([lender], outer =>
            from body in Caches.Bodies
            where SymbolFacts.Same(body.Source.Member, outer)
            from call in body.Forwarded
            from inner in call.Method.OriginalDefinition.SelfAndOverridden()
            select (ISymbol)inner
        );

    private bool IsBudgetWithGauge(ISymbol? counter) =>
        counter is IMethodSymbol { ContainingType: var budget } && budget.GetMembers().Any(_traceInputs.Has);

    private CacheCount Of(List<AccessSlot> storage)
    {
        var counted = storage.Find(slot => CounterOf(slot) is not null);
        var counter = TotalThatIncludes(storage)
            ?? (counted is null ? SpareCounterBeside(storage[0]) : CounterOf(counted));
        var isInTrace =
            (counter is not null && (IsOfRuntime(counter) || _traceInputs.Has(counter)))
            || storage.SelectMany(_counts.AllOf).Any(count => IsOfRuntime(count.Counter));

        // A watch that charges the entries has them in the trace already. A gauge would add them again.
        var isCharged = storage.Exists(slot =>
            _watches.Of(slot) is { } watch && WatchCall.Of(watch.Call, _graph)!.IsCharged
        );
        return new(
            (counted ?? storage[0]).Field!,
            [.. storage.Where(slot => !_watches.HasCallFor(slot)).Select(slot => slot.Field!)],
            isCharged && !isInTrace ? null : counter,
            isInTrace
        )
        {
            MayHaveGauge = !isInTrace && !isCharged && counter is not null && _traceInputs.MayHave(counter),
        };
    }

    /// <summary>
    /// A cache can count each entry twice: in a counter by which it evicts, and in the program's budget or total.
    /// The trace must get those bytes only through the latter.
    /// </summary>
    private ISymbol? TotalThatIncludes(List<AccessSlot> storage)
    {
        var counters = (
            from slot in storage
            from count in _counts.UpdatesOf(slot)
            where SymbolFacts.Same(count.Function.Symbol.ContainingType, slot.Field!.ContainingType)
            select AccessSlot.AsWritten(count.Counter)
        ).ToList();
        return counters.Find(_traceInputs.Has) ?? counters.Find(IsBudget);

        bool IsBudget(ISymbol counter) => counter is IMethodSymbol && !_pins.IsUnpinning(counter);
    }

    private ISymbol? CounterOf(AccessSlot field) =>
        _counts.Of(field)?.Counter is { } counter && !_pins.IsUnpinning(counter) ? AccessSlot.AsWritten(counter) : null;

    /// <summary>The only counter of a class that measures none of its other fields. The analysis cannot tie every counter to its storage.</summary>
    private ISymbol? SpareCounterBeside(AccessSlot storage)
    {
        var cache = storage.Field!.ContainingType;
        var inUse = FieldsBeside(storage).Select(CounterOf).OfType<ISymbol>();
        var counters = cache.GetMembers().Where(member => _graph.Shapes.ProjectOf(cache)!.ContractOf(member).Counts);
        return
            counters.Select(AccessSlot.AsWritten).Except(inUse, SymbolEqualityComparer.Default).ToList() is [var only]
            ? only
            : null;
    }

    private static IEnumerable<AccessSlot> FieldsBeside(AccessSlot storage) =>
        from field in storage.Field!.ContainingType.GetMembers().OfType<IFieldSymbol>()
        where !field.Type.IsUnmanagedType
        select AccessSlot.Of(AccessSlot.AsWritten(field));

    private static bool IsOfRuntime(ISymbol counter) => KnownAssemblies.IsRuntime(counter.ContainingAssembly.Name);
}

/// <param name="Storage">The field that its count measures, or else its first one.</param>
/// <param name="Unwatched">The fields of its storage that have no watch.</param>
/// <param name="Counter">The counter, or the method of a budget or a trace. Null if only watches can measure the cache.</param>
/// <param name="IsInTrace">A trace gets that count already.</param>
internal sealed record CacheCount(ISymbol Storage, IReadOnlyList<ISymbol> Unwatched, ISymbol? Counter, bool IsInTrace)
{
    /// <summary>A function that reads the counter may reach a gauge. A second one would count the cache twice.</summary>
    public bool MayHaveGauge { get; init; }

    /// <summary>The counter, if it needs a gauge and is declared in the source.</summary>
    public FieldId? ToGauge =>
        !IsInTrace
        && !MayHaveGauge
        && Counter is (IFieldSymbol or IPropertySymbol) and { Locations: [{ IsInSource: true }, ..] }
            ? FieldId.Of(Counter)
            : null;
}
