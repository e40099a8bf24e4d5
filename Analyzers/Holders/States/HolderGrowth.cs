using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells whether a store lets its holder keep more with each call. A single field only replaces what it had.</summary>
internal sealed class HolderGrowth(ShapeTable shapes)
{
    private readonly Dictionary<Chain, bool> _canGrow = [];

    /// <summary>A task or an <c>await</c> can grow, because any number of them can run at once.</summary>
    public bool CanGrow(Chain chain) => chain.Arrival.Field is null || _canGrow.GetOrCompute(chain, GrowsField);

    private bool GrowsField(Chain chain)
    {
        // In '_slots[key].Body = copy', the collection lies before the field. One whose elements are called by an interface has services.
        var write = chain.Payload.Write!;
        var isInService = chain.Links.Any(link => link is { Step.Fact.Write: not null, Call.IsVirtual: true });
        return AppendsToBuffer(write)
            || (
                HasCollection(AccessPath.Concat(isInService ? write.Holder : write.Place, chain.Payload.Path))
                && !IsSecondName(chain)
            );
    }

    /// <summary>A fill is an insertion only if its field grows for it. An array that is made to fit has one payload at a time.</summary>
    private bool AppendsToBuffer(Write write) =>
        write.Kind == WriteKind.Insert
        && write.Holder!.Slots.Any(slot =>
            slot.Type is { } type && shapes.Of(type) is { Grows: true } or { IsOutput: true }
        );

    /// <summary><c>_flushing = _pending;</c>: the bytes never leave the collection of the field that they are read from.</summary>
    private bool IsSecondName(Chain chain) =>
        chain is { Start: HolderScope, Payload.IsCopy: false } && StaysInItsCollection(chain);

    /// <summary>Whether a chain neither takes an element out of the collection at its start, nor puts one into another.</summary>
    public bool StaysInItsCollection(Chain chain) =>
        chain
            .Links.Select(link => link.Step)
            .All(step =>
                step.Edge is not { Kind: EdgeKind.Collect or EdgeKind.Write, Slot: null }
                && (
                    step.Payload.Write is not null
                    || step.Node.Shape is { Kind: ShapeKind.Any } or { HasCollection: true } or { IsLazy: true }
                    || HasCollection(step.Payload.Path)
                )
            );

    /// <summary>A linked list is a collection too, and a shortened path may have left one out.</summary>
    private bool HasCollection(AccessPath? path) =>
        path is not null && (path.IsShortened || path.Slots.Any(IsCollection));

    public bool IsCollection(AccessSlot slot) =>
        slot.Type is { } type && (shapes.Of(type).HasCollection || slot.IsNodeLink);
}
