using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Takes a write back to the origin of the object that it changes.</summary>
/// <remarks>
/// In <c>var note = new Note(); note.Text = text;</c> the origin is a new object. It only carries the payload, so the flow goes forward
/// from there. In <c>_notes.Add(note)</c> the origin is <c>this</c>, which outlives the call, so the field is a holder.
/// </remarks>
internal sealed class WriteFlow(Solver solver, FlowGraph graph)
{
    /// <summary>An object that is reached through more fields than this is presumed to outlive the call.</summary>
    private const int MaxOwners = 2;

    public void Continue(Step step)
    {
        var (node, write) = (step.Node, step.Fact.Write!);
        var owners = write
            .Place?.Suffixes.TakeWhile(path => path != write.OwnField)
            .Count(path => path.Head.Field is not null);
        var storesDelegate = write.Holder is not null && step.Fact.IsDeferred;
        var isLongLived = write.OwnField is not null && (owners > MaxOwners || CallbackFlow.HasLeftStoredLambda(step));
        var isInCache = write.Place is { Head: var outermost } && solver.IsStorage(outermost);
        if (node.Allocation == Allocation.Static || storesDelegate || isLongLived || isInCache)
        {
            Keep(step);
            return;
        }

        // _jobs.Dequeue().Owner.Keep(copy): the job is dropped, but others may refer to its owner too.
        var isRemovedElement = node is { Allocation: Allocation.Removed, Shape.Kind: ShapeKind.Object };
        if (isRemovedElement && owners > 0 && write.OwnField is not null)
            Keep(
                GetsNewObject(write.Place!.Head)
                    ? new(step.Scope, node, step.Fact with { IsPossible = true }, step)
                    : step
            );

        var isFollowed = FollowEdges(step, write) | FollowResult(step);
        if (node.Allocation != Allocation.None)
            Carry(step, write);
        else if (Array.IndexOf(node.Function.Inputs, node) is >= 0 and var port)
            LeaveOrKeep(step, write, port);
        else if (!isFollowed && write.Holder is not null && node.ResultOf is not null)
            Keep(step); // An object from a library, such as a service from a container.
    }

    private bool FollowEdges(Step step, Write write)
    {
        var isFollowed = false;
        foreach (var edge in step.Node.In)
        {
            // Two containers can share an element, so a write to a field of that element reaches both.
            var sharesElement =
                edge is { Kind: EdgeKind.Collect or EdgeKind.Write, Slot: null }
                && step.Node.Shape.Kind != ShapeKind.Object
                && write.OwnField is not null;
            Fact? next = edge.Kind switch
            {
                _ when edge.IsAlias || sharesElement => step.Fact with
                {
                    IsPossible = step.Fact.IsPossible || edge.IsPossible,
                },
                EdgeKind.Load when edge.Slot != Slot.Captured => IntoSlot(step.Fact, edge),
                EdgeKind.Write or EdgeKind.Wrap when write.GoesThroughFirstSlot && write.Place!.Head == edge.Slot =>
                    step.Fact with
                    {
                        Write = write with { Place = write.Place.Rest },
                    },
                _ => null,
            };
            if (next is not { } fact || !CanBeChanged(edge.From, fact.Write!))
                continue;
            solver.Add(step, edge.From, fact, edge);
            isFollowed = true;
        }

        return isFollowed;
    }

    /// <summary><c>new Job(new Draft())</c>: nothing else may refer to the object in that field.</summary>
    private bool GetsNewObject(Slot field) =>
        field.Field is not null
        && graph
            .ValuesOf(field)
            .SelectMany(value => value.Origins())
            .SelectMany(ArgumentsFor)
            .Any(value => value?.Allocation == Allocation.New);

    private IEnumerable<Node?> ArgumentsFor(Node value) =>
        value.Function.IsConstructor && Array.IndexOf(value.Function.Inputs, value) is > 0 and var port
            ? graph.CallersOf(value.Function.Symbol).Select(call => call.Arguments[port])
            : [value];

    private static bool CanBeChanged(Node node, Write write) =>
        write.Place?.Head.Field is not { } field
        || node.Shape.Holds(ShapeKind.Any)
        || node.Shape.MayBe(field.ContainingType);

    private bool FollowResult(Step step) =>
        step.Node.ResultOf is var (call, port)
        && !call.Caller.Project.IsSource(call.Method, port)
        && solver.Enter(step, call, callee => callee.Outputs[port]);

    private Fact IntoSlot(Fact fact, Edge load)
    {
        var write = fact.Write! with { Place = AccessPath.Prepend(load.Slot!, fact.Write!.Place) };
        if (write.Kind != WriteKind.Fill || load.Slot!.Field is null || fact.Write.Holder is not null)
            return fact with { Write = write };

        var stored = PayloadTypes.AsBufferIn(load.To.Shape, fact) with
        {
            Path = null,
            Write = write with { Kind = WriteKind.Insert },
        };
        return BufferGrowth.Of(load, graph) switch
        {
            Growth.Never => fact with { Write = write },
            Growth.ByBlocks when !fact.IsMinor => stored with { Extent = Extent.Fixed },
            _ => stored,
        };
    }

    private void Carry(Step step, Write write)
    {
        var (node, fact) = (step.Node, step.Fact with { Write = null });
        var isMemory = node.Shape.Grows || !(node.Shape.IsOutput || node.In.Exists(edge => edge.IsAlias));
        if (write.Kind != WriteKind.Fill)
        {
            solver.Add(step, node, fact with { Path = AccessPath.Concat(write.Place, fact.Path) });
        }
        else if (write.Place is null && node.Shape.Layers.Any(layer => layer.IsBuffer) && isMemory)
        {
            var room = node.Allocation switch
            {
                Allocation.Small => Extent.Small,
                Allocation.Limited when !fact.IsMinor => Extent.Limited,
                Allocation.Fixed or Allocation.Removed when !fact.IsMinor && !node.Shape.Grows => Extent.Fixed,
                _ => fact.Extent,
            };
            solver.Add(step, node, PayloadTypes.AsBufferIn(node.Shape, fact) with { Extent = room });
        }

        // new Appender(_queue).Add(copy): the constructor says which object is in the slot.
        foreach (
            var (call, _) in node.ArgumentOf.Where(use =>
                write.GoesThroughFirstSlot && use is (Call: { IsConstructor: true }, Port: 0)
            )
        )
            solver.Enter(step, call, constructor => constructor.Inputs[0]);
    }

    private void LeaveOrKeep(Step step, Write write, int port)
    {
        var method = step.Node.Function.Symbol;

        // sink.Accept(copy) changes a service, which callers out of sight may keep. context.Body = copy only fills the caller's data.
        var isPrivateState = write.OwnField?.Head.Field!.DeclaredAccessibility == Accessibility.Private;
        var outlivesCall =
            port == 0
                ? write.Holder is not null && !method.ContainingType.IsValueType
                : isPrivateState && method.IsVisibleOutside();
        if ((outlivesCall && !Solver.HasCaller(step)) || !solver.Leave(step, port))
            Keep(step);
    }

    private void Keep(Step step)
    {
        if (
            step.Fact.Write
                is not { Kind: not WriteKind.Fill, Holder.Head.Field: { ContainingType.IsRefLikeType: false } field }
            || !graph.Shapes.HasSource(field)
        )
            return;
        var arrival = new Arrival(step, HolderKind.Field);
        if (!arrival.Stored.IsDeferred)
        {
            solver.Arrivals.Add(arrival);
            return;
        }

        // _read = cache.Get; the field keeps no bytes, but each call of it returns some.
        foreach (var read in graph.UsesOf(arrival.Field!, EdgeKind.Load))
            solver.Add(step, read.To, arrival.Stored with { Acquisition = new(read.Syntax, read.Function) }, read);
    }
}
