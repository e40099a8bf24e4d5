using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <param name="Kind">How the destination gets the payload.</param>
/// <param name="Place">The way from the node to the destination. For an invocation, the position of the argument.</param>
internal sealed record Write(WriteKind Kind, AccessPath? Place)
{
    /// <summary>The code that writes. The solver keeps one way to each fact, so this keeps two stores into one field apart.</summary>
    public SyntaxNode? Site { get; init; }

    /// <inheritdoc cref="AccessPath.OwnField"/>
    public AccessPath? OwnField => Place?.OwnField;

    /// <summary>The field that answers for the bytes. A struct or a generic collection leaves that to the field that has it.</summary>
    public AccessPath? Holder =>
        OwnField ?? Place?.Suffixes.FirstOrDefault(path => path.Head.Field is not null && !path.LeadsToPeer);

    /// <summary>It changes the object in the first slot, and does not replace that object.</summary>
    public bool GoesThroughFirstSlot => Place is not null && (Kind != WriteKind.Assign || Place.Rest is not null);

    /// <summary>The same write, as the object in a slot has it. Null if it does not go through that slot.</summary>
    public Write? Behind(AccessSlot slot) =>
        Place is { Head.IsWildcard: true } ? (this with { Place = Place.Rest }).Behind(slot) ?? this
        : GoesThroughFirstSlot && Place!.Head == slot ? this with { Place = Place.Rest }
        : null;

    public Write Shorten() => this with { Place = Place?.Shorten() };

    public static Write By(Edge edge) =>
        edge switch
        {
            { Kind: EdgeKind.Invoke } => new(WriteKind.Invoke, new(edge.Slot!, null)),
            { Slot: { } field } => new(WriteKind.Assign, new(field, null)) { Site = edge.Syntax },
            _ => new(WriteKind.Insert, null) { Site = edge.Syntax },
        };
}

internal enum WriteKind
{
    /// <summary><c>place = payload</c></summary>
    Assign,

    /// <summary><c>place.Add(payload)</c></summary>
    Insert,

    /// <summary><c>payload.CopyTo(place)</c>, where the destination is not yet known to be memory that depends on the payload.</summary>
    Fill,

    /// <summary><c>callback(payload)</c></summary>
    Invoke,
}
