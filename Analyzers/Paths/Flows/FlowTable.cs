using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Flows;

/// <summary>
/// Computes flows on demand, and keeps them. A cycle of calls is solved as a unit, so no answer depends on the order of the
/// questions. Not thread-safe.
/// </summary>
internal sealed class FlowTable(IFlowFacts facts)
{
    private readonly Dictionary<(Function, FlowStart), Flow> _solved = [];

    private readonly Dictionary<(Function, ulong, bool, bool), Slice> _slices = [];
    private readonly Dictionary<(Callee, int), Function?> _users = [];

    /// <summary>The flows of the current question, while it is being solved. They only grow.</summary>
    private readonly Dictionary<(Function, FlowStart), Flow> _open = [];
    private readonly HashSet<(Function, FlowStart)> _visited = [];

    /// <summary>Those that are being searched. Only a question about one of these can get an incomplete answer.</summary>
    private readonly HashSet<Flow> _searching = [];
    private bool _hasReusedOpenFlow;
    private bool _hasGrown;

    public IFlowFacts Facts => facts;

    /// <summary>What a callee does with an argument. A callee without a body only borrows it.</summary>
    public Flow OfArgument(Callee callee, int argument) =>
        BodyThatUses(callee, argument) is { } body ? Of(body, new FlowStart.Parameter(argument)) : Flow.None;

    /// <summary>The implementations of a virtual callee that may report or release an argument. Inference has found all that could.</summary>
    public IEnumerable<Callee> SettlingTargets(Callee callee, int argument) =>
        callee.Implementations.Where(target =>
            facts.HandlesCopies(target) && (OfArgument(target, argument).Whole & Effect.Settles) != 0
        );

    /// <summary>The implementations of a virtual callee that may keep a borrow, or copy its bytes.</summary>
    public IEnumerable<Callee> KeepingTargets(Callee callee, int argument) =>
        callee.Implementations.Where(target => OfArgument(target, argument).Has(Effect.Keeps | Effect.TakesBytes));

    /// <summary>The implementations of a virtual callee that may return a borrow without an attribute.</summary>
    public IEnumerable<Callee> LendingTargets(Callee callee) =>
        callee.Has(CalleeTraits.Virtual) && facts.MayGive(callee, FlowStart.NewBorrows)
            ? callee.Implementations.Where(target =>
                facts.MayGive(target, FlowStart.NewBorrows) && target.Body is not null
            )
            : [];

    /// <summary>The slice of a function. Each bit of <paramref name="parameters"/> stands for a parameter that leads to copies.</summary>
    public Slice SliceOf(Function function, ulong parameters, bool isResultRead, bool isScreening)
    {
        var key = (function, parameters, isResultRead, isScreening);
        var registers = Enumerable
            .Range(0, function.ParameterCount)
            .Where(register => (parameters >> register & 1) != 0);
        return _slices.TryGetValue(key, out var known)
            ? known
            : _slices[key] = new(function, this, registers, isResultRead, isScreening);
    }

    public Flow Of(Function function, FlowStart start)
    {
        var key = (function, start);
        if (_solved.TryGetValue(key, out var known))
            return known;

        return _visited.Count > 0 ? Visit(key) : Solve(key);
    }

    private Function? BodyThatUses(Callee callee, int argument) =>
        _users.TryGetValue((callee, argument), out var known)
            ? known
            : _users[(callee, argument)] = facts.MayUse(callee, argument) ? callee.Body : null;

    private Flow Solve((Function, FlowStart) key)
    {
        try
        {
            do
            {
                _visited.Clear();
                _hasReusedOpenFlow = _hasGrown = false;
                Visit(key);
            } while (_hasReusedOpenFlow && _hasGrown);

            foreach (var solved in _visited)
                _solved[solved] = _open[solved];
            return _solved[key];
        }
        finally
        {
            _visited.Clear();
            _open.Clear();
            _searching.Clear();
        }
    }

    private Flow Visit((Function Function, FlowStart Start) key)
    {
        var flow = _open.TryGetValue(key, out var earlier) ? earlier : _open[key] = new();
        if (!_visited.Add(key))
        {
            _hasReusedOpenFlow |= _searching.Contains(flow);
            return flow;
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        var extent = flow.Extent;
        _searching.Add(flow);
        new FlowSearch(key.Function, this, flow).Run(key.Start);
        _searching.Remove(flow);
        _hasGrown |= flow.Extent != extent;
        return flow;
    }
}

/// <summary>The values that a flow follows.</summary>
internal closed record FlowStart
{
    /// <summary>The copies and owners that a function makes, gets from its callees, or takes out of owned fields.</summary>
    public static readonly FlowStart NewCopies = new New();

    /// <summary>Those of the new copies that are borrows from a cache.</summary>
    public static readonly FlowStart NewBorrows = new Borrowed();

    public sealed record Parameter(int Register) : FlowStart;

    /// <summary>Those of the new copies that one instruction gives.</summary>
    public sealed record NewAt(int Position) : FlowStart;

    /// <summary>Whatever is read from a field, of any object.</summary>
    public sealed record Content(object Member) : FlowStart;

    private sealed record New : FlowStart;

    private sealed record Borrowed : FlowStart;
}
