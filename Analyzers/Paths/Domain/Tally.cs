using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>What a path has done to a counter and to the collections that it measures.</summary>
internal sealed record Tally
{
    public static readonly Tally Empty = new();

    /// <summary>What lookups and changes have shown. Nothing else is known about the elements.</summary>
    public ImmutableArray<KnownKey> Keys { get; init; } = [];

    /// <summary>The lists that the path has put into a counted collection, or has taken out of one. The latter have no field.</summary>
    public ImmutableArray<(Symbol List, Field? Collection)> Moved { get; init; } = [];

    /// <summary>The counter has lagged behind since a point outside of any <c>try</c> block.</summary>
    public bool LagsSinceBeforeTry { get; init; }

    /// <summary>How far the counter is above the size of the elements, for each way to measure them. Empty if they agree.</summary>
    public ImmutableArray<Value> Drifts { get; init; } = [];

    /// <summary>The changes to the collections since they last agreed with the counter.</summary>
    public ImmutableArray<ElementChange> Changes { get; init; } = [];

    /// <summary>The sum of the changes to the counter since then.</summary>
    public Value Counted { get; init; } = Value.Zero;

    /// <summary>How many iterations have changed the drifts since then.</summary>
    public int OpenSteps { get; init; }

    /// <summary>The tally at the last loop head, if the counter lagged behind there.</summary>
    public Tally? Earlier { get; init; }

    /// <summary>The last change to the counter since then.</summary>
    public Site? Update { get; init; }

    /// <summary>Where a collection with unknown elements was cleared or replaced.</summary>
    public ElementChange? Clearing { get; init; }

    /// <summary>Where the counter was set to zero.</summary>
    public Site? Reset { get; init; }

    /// <summary>Why the path may be impossible. No mismatch on it is a fault then, even if no other path has that change.</summary>
    public Doubt? Doubt { get; init; }

    public TallyFlags Flags { get; init; }

    public bool Has(TallyFlags flags) => (Flags & flags) != 0;

    public Tally With(TallyFlags flags) => this with { Flags = Flags | flags };

    public Tally WithMove(Symbol list, Field? collection) =>
        this with
        {
            Moved = Moved.RemoveAll(move => move.List == list).Add((list, collection)),
        };

    public Tally AsEarlier() => this with { Earlier = this with { Earlier = null } };

    /// <summary>The same state at a point where the counter and the collections agree.</summary>
    public Tally Balanced() =>
        this with
        {
            Drifts = [],
            Changes = [],
            Counted = Value.Zero,
            OpenSteps = 0,
            Earlier = null,
            Update = null,
            LagsSinceBeforeTry = false,
        };
}

/// <param name="Collection">The field that has the collection.</param>
/// <param name="Key">A key, an element of a set or list, or a constant that stands for one end of the collection.</param>
/// <param name="Entry">Null if the key is absent.</param>
internal sealed record KnownKey(Field Collection, Value Key, Symbol? Entry)
{
    /// <summary>Which list it is, if the field stands for many.</summary>
    public Symbol? List { get; init; }

    /// <summary>The key was absent before an <c>await</c>, and it is not known whether another call can have inserted it.</summary>
    public bool MayBeFilled { get; init; }
}

/// <param name="Collection">The field that has the collection.</param>
/// <param name="Entry">An object with the element as its <see cref="Field.Value"/>, and with its <see cref="Field.Key"/> if it has one.</param>
/// <param name="Kind">What has happened to it.</param>
/// <param name="Site">Where.</param>
internal sealed record ElementChange(Field Collection, Symbol? Entry, ChangeKind Kind, Site Site)
{
    public Value ElementIn(State state) => state[Entry!][Field.Value] ?? Value.Null;
}

internal enum ChangeKind
{
    Inserted,
    Removed,

    /// <summary>A field of the element is written while it is in the collection.</summary>
    Modified,

    /// <summary>An insertion or removal did not happen.</summary>
    Refused,

    /// <summary>A lookup has found it.</summary>
    Found,

    /// <summary>All elements are removed, and they are not known. In place of an entry there may be the list that still has them.</summary>
    Cleared,
}

[Flags]
internal enum TallyFlags
{
    None = 0,

    /// <summary>The counter was given a value that does not build on its old one.</summary>
    Recounted = 1,

    /// <summary>A collection was created or dropped. Its own overhead may be counted too, so constants prove nothing.</summary>
    HasOverhead = 2,

    /// <summary>Code that is not followed may have inserted or removed a key that the path has.</summary>
    IsStale = 4,

    /// <summary>Elements may have left, or changed their size, without an event for each.</summary>
    HasUnseenChange = 8,

    /// <summary>The counter was set to zero after an exception.</summary>
    ResetInHandler = 16,

    /// <summary>The counter was set to zero while its collections were known to be empty.</summary>
    ResetWhileEmpty = 32,

    /// <summary>The counter has changed since it was set to zero.</summary>
    CountedSinceReset = 64,

    /// <summary>A total was subtracted for a list that the path has taken out of its field, and still uses.</summary>
    UsesSubtractedList = 128,
}
