using System.Collections.Immutable;

namespace MemTrace.Analyzers.Collections;

/// <summary>What one member of a collection does with the elements: a row of <see cref="CollectionTable"/>.</summary>
/// <param name="Effect">Whether elements enter or leave.</param>
/// <param name="Target">Which elements leave, or are read.</param>
/// <param name="Roles">What each parameter is for. It is empty in a row for all overloads of a name.</param>
internal sealed record CollectionOperation(
    CollectionEffect Effect,
    ElementTarget Target,
    ImmutableArray<ArgumentRole> Roles
)
{
    /// <summary>For a member that a newer version of .NET adds to a known collection.</summary>
    public static CollectionOperation Unknown { get; } = new(CollectionEffect.Unknown, ElementTarget.Unnamed, []);

    /// <summary>The type is no known collection, so the row rests on the member's name alone.</summary>
    public bool IsPresumed { get; init; }

    public bool Inserts =>
        Effect is CollectionEffect.Insert or CollectionEffect.GetOrInsert or CollectionEffect.Replace;

    /// <summary>Whether the collection may have other elements after the call, or after a write to its result.</summary>
    public bool MayChange => Effect is not (CollectionEffect.Read or CollectionEffect.Expose);

    public bool Empties => this is { Effect: CollectionEffect.Remove, Target: ElementTarget.All };
}

internal enum CollectionEffect
{
    /// <summary>The collection keeps its elements. Their order may change.</summary>
    Read,

    /// <summary>The call gives out an object through which other code can change the collection.</summary>
    Expose,

    /// <summary>The call returns a writable reference to one element.</summary>
    Reference,

    Insert,

    /// <summary>It inserts only if the key is missing, and does not tell whether it has.</summary>
    GetOrInsert,

    /// <summary>Elements enter, and others may leave for them.</summary>
    Replace,

    Remove,

    /// <summary>The member has no row.</summary>
    Unknown,
}

internal enum ElementTarget
{
    None,
    AtKey,
    AtIndex,
    AtNode,

    /// <summary>A count of elements, from an index.</summary>
    Range,

    /// <summary>An element that equals an argument. It may be another object, with another size.</summary>
    EqualToProbe,

    First,
    Last,

    /// <summary>The result of the call, or of its task.</summary>
    Returned,

    /// <summary>The value of the <see cref="ArgumentRole.Output"/> argument.</summary>
    Output,

    /// <summary>Each element that the returned sequence yields.</summary>
    Yielded,

    /// <summary>Each element for which the predicate holds.</summary>
    Matching,

    All,

    /// <summary>The call does not tell which.</summary>
    Unnamed,
}

internal enum ArgumentRole
{
    /// <summary>A timeout, a token, a priority or the like.</summary>
    Other,

    /// <summary>The collection of a static method.</summary>
    Collection,

    Key,
    Index,
    Count,

    /// <summary>What enters.</summary>
    Element,

    /// <summary>A sequence of what enters.</summary>
    Elements,

    /// <summary>A delegate that returns what enters.</summary>
    Factory,

    /// <summary>A linked list's node that enters or leaves.</summary>
    Node,

    /// <summary>The node beside which an element enters.</summary>
    Neighbor,

    /// <summary>A value that is only compared with the elements.</summary>
    Probe,

    /// <summary>A sequence of such values.</summary>
    Probes,

    Predicate,

    /// <summary>An <c>out</c> argument that gets what leaves.</summary>
    Output,
}
