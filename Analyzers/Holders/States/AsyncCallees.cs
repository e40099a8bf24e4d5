using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Looks into the calls that an <c>await</c> or a task stands for.</summary>
internal sealed class AsyncCallees(Solver solver, FlowGraph graph)
{
    /// <summary>How many asynchronous calls may lie between an <c>await</c> and the cache.</summary>
    private const int MaxDepth = 4;

    private readonly Dictionary<(FlowCall, Source, int), bool> _usesCache = [];

    /// <summary>Whether the wait is for the cache of the bytes, as for the next page of a B-tree, and takes them nowhere else.</summary>
    public bool GoBackToCache(Chain wait, Source source)
    {
        if (!WaitsForCache(wait.Arrival.Step))
            return false;

        var awaited = wait.Arrival.Step.Node.Sink!.AwaitedCalls;
        var callees = Graphs.Closure(CalleesOf(wait.Arrival.Step.Identity, awaited.Contains), callee =>
            CalleesOf(new(callee, null), _ => true)
        );
        return callees.SelectMany(solver.Awaits.ListAt).All(inner => !inner.IsInAwaitedTask || WaitsForCache(inner));

        // 'ConfigureAwait' and 'WhenAll' only pass other tasks on.
        bool WaitsForCache(Step step) =>
            step.Node.Sink!.AwaitedCalls.FindAll(call => !call.TaskArguments.Any()) is [_, ..] work
            && work.TrueForAll(call => UsesCache(call, source, MaxDepth));

        IEnumerable<Scope> CalleesOf(Identity bytes, Func<FlowCall, bool> isWanted) =>
            from use in solver.Calls.ListAt(bytes)
            where isWanted(use.Call) && !IsOfCache(use.Call, source)
            select use.Callee;
    }

    /// <summary>Whether the bytes go to an <c>async</c> method that reads them no more once it has begun to wait.</summary>
    public bool IsDoneBeforeFirstAwait(Chain task) =>
        task.Captures.FirstOrDefault() is { } start
        && solver.Calls.ListAt(start.Step.Identity).FindAll(use => use.Call.Syntax == start.Syntax) is [_, ..] uses
        && uses.TrueForAll(use => use.Callee.Function.Symbol.IsAsync && solver.Awaits.ListAt(use.Callee) is []);

    private bool UsesCache(FlowCall call, Source source, int depth) =>
        _usesCache.GetOrCompute((call, source, depth), _ =>
        {
            var bodies =
                depth > 0 && call.Results[0] is { Shape.IsAwaitable: true } ? graph.Dispatch.TargetsOf(call) : [];
            return IsOfCache(call, source)
                || bodies
                    .SelectMany(body => graph.FunctionOf(body).Calls)
                    .Any(inner => UsesCache(inner, source, depth - 1));
        });

    /// <summary>A class that has a lender can have other jobs too. So of its calls to itself, only those of a lender go to the cache.</summary>
    private bool IsOfCache(FlowCall call, Source source) =>
        IsCache(call.Arguments[call.Self]?.Shape.Type ?? call.Method.ContainingType, source)
        && (!IsCache(call.Caller.Symbol.ContainingType, source) || call.Caller.Project.SourcePorts(call.Method).Any());

    private bool IsCache(ITypeSymbol type, Source source) =>
        graph.Shapes.Of(type).DerivesFrom(source.Cache)
        || (graph.Shapes.HasSource(type) && graph.Shapes.Of(source.Cache).DerivesFrom(type));
}
