using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells whether a store lets its holder keep more with each call. A single field only replaces what it had.</summary>
internal sealed class HolderGrowth(ShapeTable shapes)
{
    /// <summary>A task or an <c>await</c> can grow, because any number of them can run at once.</summary>
    public bool CanGrow(Chain chain)
    {
        if (chain.Arrival.Field is null)
            return true;
        var write = chain.Payload.Write!;
        return AppendsToBuffer(write)
            || (HasCollection(AccessPath.Concat(write.Holder, chain.Payload.Path)) && !IsSecondName(chain));
    }

    /// <summary>A fill is an insertion only if its field grows for it. An array that is made to fit has one payload at a time.</summary>
    private bool AppendsToBuffer(Write write) =>
        write.Kind == WriteKind.Insert
        && write.Holder!.Slots.Any(slot =>
            slot.Type is { } type && shapes.Of(type) is { Grows: true } or { IsOutput: true }
        );

    /// <summary><c>_flushing = _pending;</c>: the bytes never leave the collection of the field that they are read from.</summary>
    private bool IsSecondName(Chain chain) =>
        chain is { Start: HolderScope, Payload.IsCopy: false }
        && chain
            .Links.Select(link => link.Step)
            .All(step =>
                step.Edge is not { Kind: EdgeKind.Collect or EdgeKind.Write, Slot: null }
                && (
                    step.Payload.Write is not null
                    || step.Node.Shape.Kind == ShapeKind.Any
                    || step.Node.Shape.HasCollection
                    || HasCollection(step.Payload.Path)
                )
            );

    /// <summary>A field of its own class's type, such as <c>Node.Next</c>, makes a linked list.</summary>
    private bool HasCollection(AccessPath? path) =>
        path is not null
        && path.Slots.Any(slot => slot.Type is { } type && (shapes.Of(type).HasCollection || slot.Continues(slot)));
}
