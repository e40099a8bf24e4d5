using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Takes the argument of a delegate call back to each lambda that the delegate may be.</summary>
/// <remarks>A delegate that is a parameter leads to the caller that passed the payload. One in a field or an event leads to all that are stored there.</remarks>
internal sealed class CallbackFlow(Solver solver, FlowGraph graph)
{
    public void Continue(Step step)
    {
        var node = step.Node;
        if (node.Lambda is { } lambda)
        {
            var parameter = lambda.Inputs.ElementAtOrDefault(step.Fact.Write!.Place!.Head.Position);
            solver.Add(step, parameter, step.Fact with { Write = null });
            return;
        }

        foreach (var edge in node.In)
        {
            foreach (var origin in OriginsBy(edge).Where(MayHaveDelegate))
                solver.Add(step, origin, step.Fact, edge);
        }

        foreach (var inserted in node.Insertions().Where(MayHaveDelegate))
            solver.Add(step, inserted, step.Fact);
        if (node.ResultOf is var (call, output))
            solver.Enter(step, call, callee => callee.Outputs[output]);
        if (node.InputPort is > 0 and var port)
            solver.Leave(step, port);
    }

    /// <summary>Whether a write has left a lambda that was called through a field. What that lambda captures lives as long as the field.</summary>
    public static bool HasLeftStoredLambda(Step write) =>
        write
            .History.SkipWhile(step => step.Node.Lambda is null || !step.Node.Function.IsIn(write.Node.Function))
            .TakeWhile(step => step.Fact.Write?.Kind == WriteKind.Invoke)
            .Any(step => step.Edge?.Slot?.Field is not null || IsConsumer(step));

    /// <summary><c>_loop = mailbox.RunAsync(actor.Handle)</c>: a holder's collection calls the delegate after the call that passed it.</summary>
    private static bool IsConsumer(Step step)
    {
        if (step.Previous is not { Fact: PayloadFact { CollectionOf: not null }, Node: var collection })
            return false;

        // new ActionBlock<Job>(Run) has no body to enter.
        if (step.Call is not { } call)
            return collection.Allocation == Allocation.New;
        return call.Arguments[0] == collection && (call.IsConstructor || RunsOn(call.Results[0]));
    }

    /// <summary>A task that its member neither waits for nor returns.</summary>
    private static bool RunsOn(Node? result) =>
        result?.Shape.Type.IsTask() == true
        && !result
            .Aliases()
            .Exists(task =>
                task.ArgumentOf.Exists(use => use.Port == 0)
                || task.Function.Outputs[0] == task
                || task.Out.Exists(use => use.To.Sink?.Kind == SinkKind.Await)
            );

    private static bool MayHaveDelegate(Node node) =>
        node.Shape.Contents().Any(content => content.Shape.Kind is ShapeKind.Delegate or ShapeKind.Any);

    private IEnumerable<Node> OriginsBy(Edge edge) =>
        edge is { Kind: EdgeKind.Load, Slot: { Field: not null } field } ? graph.ValuesOf(field)
        : edge.PassesObject ? [edge.From]
        : [];
}
