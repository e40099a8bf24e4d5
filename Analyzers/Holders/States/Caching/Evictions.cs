using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The code of one cache that takes entries out of its storage.</summary>
internal sealed class Evictions(
    List<AccessSlot> storage,
    IEnumerable<FlowFunction> evictors,
    FlowGraph graph,
    Caches caches,
    Removals removals
)
{
    /// <summary>How many calls above the cache a condition for its eviction is looked for.</summary>
    private const int MaxCallers = 3;

    public List<AccessSlot> Storage => storage;

    /// <summary>The functions that evict. After a disposal, nothing uses the cache or its counter.</summary>
    public List<FlowFunction> Evictors => field ??= [.. evictors.Distinct().Where(code => !code.Symbol.IsDisposal())];

    /// <summary>The calls that lead to an evictor, in the cache and above it.</summary>
    public List<FlowCall> Calls => field ??= CallsAbove(Evictors);

    /// <summary>The functions that put an entry into the storage.</summary>
    public HashSet<FlowFunction> Inserters =>
        field ??= [
            .. storage.SelectMany(graph.ValuesOf).Select(value => value.Function).Where(code => !code.IsConstructor),
        ];

    /// <summary>Whether some call into the cache evicts an entry, and removes nothing from another of its collections.</summary>
    public bool CanLeaveEntryIn(AccessSlot collection)
    {
        var replacers = graph.UsesOf(collection, EdgeKind.Write).Select(write => write.Function);
        var direct = removals.PossibleRemoversOf(collection).Concat(replacers);

        // The cache empties the collection of another class through the members of that class.
        HashSet<FlowFunction> removers =
        [
            .. Graphs.Closure(direct, code => IsInside(code.Symbol) ? [] : removals.CallersOf(code, collection)),
        ];
        var unaware = Graphs.Closure(Evictors.Where(IsUnaware), code => CallersInside(code).Where(IsUnaware));
        return unaware.Exists(IsEntryPoint);

        bool IsUnaware(FlowFunction code) => !WithHelpers(code).Exists(removers.Contains);
    }

    /// <summary>A function, and the members of the cache and its entries that it calls at any depth.</summary>
    public List<FlowFunction> WithHelpers(FlowFunction function) =>
        Graphs.Closure([function], code => code.Calls.SelectMany(HelpersOf));

    public IEnumerable<FlowFunction> HelpersOf(FlowCall call) =>
        graph.Dispatch.TargetsOf(call).Where(IsHelper).Select(graph.FunctionOf);

    public bool IsHelper(IMethodSymbol method) =>
        graph.Shapes.HasSource(method) && (IsInside(method) || IsEntry(method.ContainingType));

    /// <summary>An entry that is lent, or a node that the storage has around one.</summary>
    public bool IsEntry(ITypeSymbol type) =>
        caches.IsEntry(type)
        || storage
            .SelectMany(entries => graph.Shapes.Of(entries.Type!).Contents())
            .Any(stored => stored.Shape.Kind == ShapeKind.Object && stored.Shape.MayBe(type));

    public bool IsInside(IMethodSymbol method) =>
        storage.Exists(entries => caches.IsPartOf(entries.Field!.ContainingType, method.ContainingType));

    /// <summary>The calls outside of tests that lead to some functions. Those inside the cache use up no depth.</summary>
    public List<FlowCall> CallsAbove(IEnumerable<FlowFunction> functions) =>
        [
            .. Graphs
                .Closure(functions.SelectMany(CallsOf).Select(call => (Call: call, Depth: 1)), found =>
                    from call in found.Depth < MaxCallers ? CallsOf(found.Call.Caller) : []
                    select (call, IsInside(found.Call.Caller.Symbol) ? found.Depth : found.Depth + 1)
                )
                .Select(found => found.Call)
                .Distinct(),
        ];

    private IEnumerable<FlowCall> CallsOf(FlowFunction function) =>
        function.IsLambda ? [] : graph.CallersOf(function.Symbol).Where(call => !call.Caller.Project.IsTest);

    private IEnumerable<FlowFunction> CallersInside(FlowFunction function) =>
        CallsOf(function).Select(call => call.Caller).Where(caller => IsInside(caller.Symbol));

    private bool IsEntryPoint(FlowFunction function)
    {
        var calls = CallsOf(function).ToList();
        var isCalledFromOutside =
            function.Symbol.IsVisibleOutside() || calls is [] || calls.Exists(call => !IsInside(call.Caller.Symbol));
        return isCalledFromOutside && !function.Symbol.IsDisposal();
    }
}
