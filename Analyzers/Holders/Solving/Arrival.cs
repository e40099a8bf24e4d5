using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>The end of a flow.</summary>
/// <param name="Step">Its last step.</param>
/// <param name="Kind">What has the payload there.</param>
/// <param name="Reason">Why it is not followed further, for <see cref="HolderKind.Unchecked"/>.</param>
internal sealed record Arrival(Step Step, HolderKind Kind, string? Reason = null)
{
    public AccessSlot? Field { get; } = Kind == HolderKind.Field ? Step.Payload.Write!.Holder!.Head : null;

    /// <summary>The field is the current element of an enumerator, which the next element replaces.</summary>
    public bool IsCursor =>
        Step.Payload is { IsCopy: false, Write.Kind: WriteKind.Assign } && Field?.IsInEnumerator == true;

    /// <summary>The field has only the address of the bytes. Any code may write there before the next read.</summary>
    public bool IsBehindPointer =>
        AccessPath.Prepend(Field!, Stored.Path).Slots.Any(slot => slot.Type is IPointerTypeSymbol);

    /// <summary>The bytes are in the key of a dictionary.</summary>
    public bool IsKey =>
        Field?.Type is { } collection
        && ValueShape.ElementOf(collection)?.Name == nameof(KeyValuePair<,>)
        && Stored.Path?.Head == AccessSlot.At(0);

    public bool IsLimit => Kind == HolderKind.Unchecked && Step.Node.Sink?.Kind != SinkKind.Unchecked;

    /// <summary>What a read of the field gives.</summary>
    public PayloadFact Stored =>
        Step.Payload with
        {
            Path = AccessPath.Concat(Step.Payload.Write!.Holder!.Rest, Step.Payload.Path),
            Write = null,
        };
}

internal enum HolderKind
{
    Field,
    Task,
    Await,
    Reply,

    /// <summary>Code that cannot be read, or a limit of the analysis.</summary>
    Unchecked,
}
