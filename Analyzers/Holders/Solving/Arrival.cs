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
        Field?.Type is { } collection && ValueShape.IsDictionary(collection) && Stored.Path?.Head == AccessSlot.At(0);

    /// <summary><c>while (…) { await SendAsync(copy); copy = Next(); }</c>: a variable takes the bytes to an <c>await</c> of the next iteration.</summary>
    /// <remarks>A variable has only the definitions that reach it. A write into an object has no such order.</remarks>
    public bool IsInNextIteration =>
        Step
            is { Node: { Sink: { Kind: SinkKind.Await } wait, Function: var function }, Fact.Acquisition: { } acquired }
        && acquired.Function == function
        && function.Control.IsBefore(wait.Syntax, acquired.Syntax)
        && function.Control.IsInLoop(wait.Syntax)
        && Step.History.TakeWhile(step => step.Fact.Acquisition == acquired)
            .All(step => step.Fact.Write is null && step.Node.Function == function);

    /// <summary>The <c>await</c> is for the very call that gives the bytes.</summary>
    public bool AwaitsItsBytes =>
        Step is { Node.Sink: { Kind: SinkKind.Await } wait, Fact.Acquisition: { } acquired }
        && wait.AwaitedCalls.Exists(call => call.Syntax == acquired.Syntax);

    public bool IsLimit => Kind == HolderKind.Unchecked && Step.Node.Sink?.Kind != SinkKind.Unchecked;

    /// <summary>The stored payload, without the way by which it came.</summary>
    public PayloadFact Content => Stored with { IsCopy = false, Acquisition = null, Buffer = null, MaxLength = null };

    /// <summary>What a read of the field gives.</summary>
    public PayloadFact Stored =>
        Step.Payload with
        {
            Path = AccessPath.Concat(Step.Payload.Write!.Holder!.Rest, Step.Payload.Path)?.WithOneLink(),
            Write = null,
        };
}

internal enum HolderKind
{
    Field,
    Task,
    Await,
    Reply,

    /// <summary>A local buffer that gathers many entries.</summary>
    Buffer,

    /// <summary>A collection that a caller out of sight passes in.</summary>
    Parameter,

    /// <summary>Code that cannot be read, or a limit of the analysis.</summary>
    Unchecked,
}
