using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>All attributes on one target: a member, a parameter, or a delegate. The first of a kind counts.</summary>
/// <param name="Tracks">The result is a copy, or an <c>out</c> parameter brings one out.</param>
/// <param name="Reports">The call reports the receiver or the argument (or the copy that a number was computed from).</param>
/// <param name="Releases">The call releases the receiver or the argument.</param>
/// <param name="Owns">A field or property takes over what is stored in it, or the callee its argument.</param>
/// <param name="Shares">The result stands for the same bytes as the receiver or the argument.</param>
/// <param name="Bytes">The value counts bytes of this portion of the instance (static or extension method: of the first parameter).</param>
/// <param name="Changes">The call changes how many bytes the receiver holds.</param>
internal sealed record MemoryMarks(
    PortionContract? Tracks,
    PortionContract? Reports,
    bool Releases,
    PortionContract? Owns,
    bool Shares,
    MemoryPortion? Bytes,
    bool Changes)
{
    public static readonly MemoryMarks None = new(null, null, false, null, false, null, false);

    /// <summary>The result or an <c>out</c> parameter is a borrow.</summary>
    public bool Lends { get; init; }

    /// <summary>Only those holders of the borrow are checked that can grow.</summary>
    public bool GrowingOnly { get; init; }

    /// <summary>The field or property is a counter of bytes.</summary>
    public bool Counts { get; init; }

    public static MemoryMarks Read(ImmutableArray<AttributeData> attributes)
    {
        var marks = None;
        foreach (var attribute in attributes)
        {
            if (MemoryMark.TryRead(attribute) is { } mark)
                marks = marks.With(mark);
        }

        return marks;
    }

    /// <summary>These marks and, where its kind is still free, <paramref name="mark"/>.</summary>
    public MemoryMarks With(MemoryMark mark) => mark.Kind switch
    {
        MemoryAttributeKind.Tracks when Tracks is null => this with { Tracks = new(mark.Portion, mark.When) },
        MemoryAttributeKind.Reports when Reports is null => this with { Reports = new(mark.Portion, mark.When) },
        MemoryAttributeKind.Owns when Owns is null => this with { Owns = new(mark.Portion, mark.When) },
        MemoryAttributeKind.Releases => this with { Releases = true },
        MemoryAttributeKind.Shares => this with { Shares = true },
        MemoryAttributeKind.Bytes when Bytes is null => this with { Bytes = mark.Portion },
        MemoryAttributeKind.Changes => this with { Changes = true },
        MemoryAttributeKind.Lends when !Lends => this with { Lends = true, GrowingOnly = mark.GrowingOnly },
        MemoryAttributeKind.Counts => this with { Counts = true },
        _ => this,
    };

    /// <summary>These marks, and those of <paramref name="other"/> whose kind is still free.</summary>
    public MemoryMarks Or(MemoryMarks other)
    {
        if (ReferenceEquals(other, None))
            return this;
        if (ReferenceEquals(this, None))
            return other;
        return new MemoryMarks(
            Tracks ?? other.Tracks,
            Reports ?? other.Reports,
            Releases || other.Releases,
            Owns ?? other.Owns,
            Shares || other.Shares,
            Bytes ?? other.Bytes,
            Changes || other.Changes)
        {
            Lends = Lends || other.Lends,
            GrowingOnly = Lends ? GrowingOnly : other.GrowingOnly,
            Counts = Counts || other.Counts,
        };
    }

    public MemoryMarks ToParameter() => Equals(None) ? None : this with { Bytes = null, Changes = false, Counts = false };

    public MemberContract ToMember(ImmutableArray<MemoryMarks> parameters) =>
        Equals(None) && parameters.All(static parameter => ReferenceEquals(parameter, None)) ? MemberContract.None : new(this, parameters);

    public List<MemoryMark> ToList()
    {
        MemoryMark?[] kinds =
        [
            Tracks is { } tracks ? new(MemoryAttributeKind.Tracks, tracks.Portion, tracks.When) : null,
            Reports is { } reports ? new(MemoryAttributeKind.Reports, reports.Portion, reports.When) : null,
            Releases ? new(MemoryAttributeKind.Releases) : null,
            Owns is { } owns ? new(MemoryAttributeKind.Owns, owns.Portion, owns.When) : null,
            Shares ? new(MemoryAttributeKind.Shares) : null,
            Bytes is { } portion ? new(MemoryAttributeKind.Bytes, portion) : null,
            Changes ? new(MemoryAttributeKind.Changes) : null,
            Lends ? new(MemoryAttributeKind.Lends, GrowingOnly: GrowingOnly) : null,
            Counts ? new(MemoryAttributeKind.Counts) : null,
        ];
        return [.. kinds.OfType<MemoryMark>()];
    }
}
