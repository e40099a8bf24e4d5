using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Inference;

/// <summary>What inference has found out about a field that gets copies.</summary>
internal sealed class FieldFacts
{
    /// <summary>The members that read or write it were searched for.</summary>
    public bool HasUsers { get; set; }

    /// <summary>The members whose copies may go into it.</summary>
    public HashSet<IMethodSymbol> Fillers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The members that return its content. Their callers use it too.</summary>
    public HashSet<IMethodSymbol> Getters { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>Its content is reported, released or moved to an owned field.</summary>
    public bool IsSettled { get; set; }

    /// <summary>Its content goes to another field, or to code that is not followed.</summary>
    public bool IsPassedOn { get; set; }

    /// <summary>Its content is settled through an annotated member, and not only by a disposal.</summary>
    public bool IsSettledAsCopy { get; set; }

    /// <summary>It has one array, string or stream, whose length is subtracted. No counter measures such a field.</summary>
    public bool IsSettledByLength { get; set; }

    public bool IsDisposedByOwnType { get; set; }

    public bool IsFilledByOtherType { get; set; }

    /// <summary>Its type makes the content for itself, and disposes it.</summary>
    public bool IsComposed => IsDisposedByOwnType && !IsFilledByOtherType;

    public bool IsReleased { get; set; }

    /// <summary>The portions of its content that are reported.</summary>
    public Portion Reported { get; set; }

    /// <summary>An object that is only disposed reports the copies in its own fields, and is no copy that must be reported.</summary>
    public bool IsContentReported => Reported != Portion.None && (IsSettledAsCopy || !IsDisposedByOwnType);

    /// <summary>A field with <c>[OwnsMemory]</c> has the same copies, so this one only points to them.</summary>
    public bool IsIndex { get; set; }
}
