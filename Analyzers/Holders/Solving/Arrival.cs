using MemTrace.Analyzers.Holders.Graph;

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

    public bool IsLimit => Kind == HolderKind.Unchecked && Step.Node.Sink is null;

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
