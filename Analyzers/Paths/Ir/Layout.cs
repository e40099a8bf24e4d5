using System.Collections.Immutable;

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>Where the copies are inside a value.</summary>
internal closed record Layout(IrType? Type)
{
    public bool MayBeNull { get; init; }

    public bool IsOnlyPooled => !HasCopy(static copy => !copy.IsPooled);

    public bool HasLease => HasCopy(static copy => copy.IsLease);

    public bool HasCopy(Func<CopyLayout, bool> matches) =>
        this switch
        {
            ListLayout list => list.Element.HasCopy(matches),
            ObjectLayout holder => holder.Parts.Any(part => part.Layout.HasCopy(matches)),
            CopyLayout copy => matches(copy),
        };
}

/// <summary>The value is a copy.</summary>
/// <param name="Type">Its type.</param>
/// <param name="NeedsRelease">It must be released once it is reported.</param>
/// <param name="Disposal">What an unannotated <c>Dispose</c> does to it.</param>
/// <param name="IsWrapper">No report accepts it, so the real copy may be inside, or absent.</param>
internal sealed record CopyLayout(IrType Type, bool NeedsRelease, Disposal Disposal, bool IsWrapper) : Layout(Type)
{
    /// <summary>It has a size and no release of its own. Without a trace, nothing is owed for it.</summary>
    public bool IsOnlyCounted { get; init; }

    /// <summary>It is a <see cref="TypeTraits.ByteHolder"/>. Any amount that is computed from its length is its size.</summary>
    public bool IsPlain { get; init; }

    /// <summary>
    /// It arrives reported, and its type does not say whether it is rented or counted by its length. It is treated as rented
    /// unless the analyzed class shows the opposite.
    /// </summary>
    public bool MayBePlain { get; init; }

    /// <summary>Pools are checked, and no annotated member of the program reports or releases this type.</summary>
    public bool IsPooled { get; init; }

    /// <summary>It is a lease, or a disposable that owns one. By convention, code that gets it may take over its disposal.</summary>
    public bool IsLease { get; init; }

    /// <summary>A second disposal of this lease releases nothing.</summary>
    public bool MayBeDisposedTwice { get; init; }

    public static CopyLayout Plain(IrType type) =>
        new(type, NeedsRelease: false, Disposal.None, IsWrapper: false) { IsPlain = true, IsOnlyCounted = true };
}

/// <summary>A collection. A lazy one makes new copies each time it is enumerated.</summary>
internal sealed record ListLayout(IrType Type, Layout Element, bool IsLazy) : Layout(Type);

/// <summary>A tuple, record, task or other object with copies in its fields.</summary>
internal sealed record ObjectLayout(IrType? Type, ImmutableArray<(Field Field, Layout Layout)> Parts) : Layout(Type);

internal enum Disposal
{
    None,
    Releases,

    /// <summary>The copy is an owner, and its disposal meets all obligations.</summary>
    Completes,
}
