using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Says of a node that it has payload.</summary>
internal sealed record PayloadFact : FlowFact
{
    public Content Content { get; init; }

    /// <summary>The type of the entry, for <see cref="Content.Entry"/>.</summary>
    public ValueShape? Entry { get; init; }

    /// <summary>The bytes were copied since the start of the flow. Otherwise they are borrowed.</summary>
    public bool IsCopy { get; init; }

    /// <summary>The bytes belong to an object from a <c>[TracksMemory]</c> member, whose report the path engine checks.</summary>
    public bool IsTracked { get; init; }

    /// <summary>The value is from a library cache, which mostly has captions, ids and settings. Strings and other numbers are no payload there.</summary>
    public bool IsOnlyBytes { get; init; }

    /// <summary>Set if the value is the very collection that a holder has. Its consumers may have it in other fields.</summary>
    public HolderScope? CollectionOf { get; init; }

    /// <summary>The value is <c>this</c> in a constructor. The caller decides where that object is kept.</summary>
    public bool IsUnderConstruction { get; init; }

    /// <summary>Something else answers for this object, so a reference to it is no further store.</summary>
    public bool IsShared => CollectionOf is not null || IsUnderConstruction;

    public Extent Extent { get; init; }

    /// <summary>The parameter of the current function that limits the length of the bytes, as <c>count</c> does in <c>data[..count]</c>.</summary>
    public IParameterSymbol? MaxLength { get; init; }

    public Backing Backing { get; init; }

    public bool IsInFixedBuffer => Backing is Backing.Fixed or Backing.NewFixed;

    /// <summary>The value is a few bytes of a larger copy, which it keeps alive.</summary>
    public bool ViewsLargeCopy { get; init; }

    /// <summary>A short view still keeps its whole buffer alive, so only a copy can be minor.</summary>
    public bool IsMinor => IsCopy && Extent >= Extent.Small && !ViewsLargeCopy;

    /// <summary>The value is a lent entry, or an object inside one.</summary>
    public bool IsCachedObject => this is { Entry: not null, Path: null, IsCopy: false };

    /// <summary>Any part of such a buffer may have the payload now.</summary>
    public PayloadFact In(Backing buffer) => this with { Backing = buffer, Extent = Extent.Whole };

    public PayloadFact AsEntry(ValueShape entry) => this with { Content = Content.Entry, Entry = entry };
}

internal enum Content
{
    Bytes,
    Text,

    /// <summary>An object of the cache, with all the payload in it.</summary>
    Entry,

    /// <summary>A cached <c>object</c> or <c>T</c>. The first node with a concrete type decides what it is.</summary>
    Unknown,
}

/// <summary>The kind of buffer that has the payload.</summary>
internal enum Backing
{
    /// <summary>It exists for the payload.</summary>
    Own,

    /// <summary>Its size does not depend on the payload.</summary>
    Fixed,

    /// <summary>The same, and it is allocated on the way: <c>new byte[4096]</c>.</summary>
    NewFixed,

    /// <summary>A field or a caller had it before. Only a copy out of it takes more memory.</summary>
    Scratch,
}
