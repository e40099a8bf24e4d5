using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Says of a node that it has payload, or a size of payload, under an access path.</summary>
internal readonly record struct Fact(Content Content, AccessPath? Path = null)
{
    /// <summary>The <see cref="Unit"/> of <c>pages.Count</c>, which is no number of bytes until it is multiplied.</summary>
    public const byte WholeBuffers = byte.MaxValue;

    /// <summary>The type of the entry, for <see cref="Content.Entry"/>.</summary>
    public Shape? Entry { get; init; }

    /// <summary>The bytes were copied since the start of the flow. Otherwise they are borrowed.</summary>
    public bool IsCopy { get; init; }

    /// <summary>The bytes belong to an object from a <c>[TracksMemory]</c> member, whose report the path engine checks.</summary>
    public bool IsTracked { get; init; }

    /// <summary>The value is from a library cache, which has small objects too. An object is an entry there only if it has a buffer.</summary>
    public bool NeedsBuffer { get; init; }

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

    /// <inheritdoc cref="Edge.IsPossible"/>
    public bool IsPossible { get; init; }

    /// <summary>Where the current function got or copied the bytes. Null if they are its argument. A size has that of its bytes.</summary>
    public Acquisition? Acquisition { get; init; }

    /// <summary>Set if the payload was written into the node's object. The fact then travels back to where that object comes from.</summary>
    public Write? Write { get; init; }

    /// <summary>For a size, the bytes that each unit stands for: 2 for the length of a string. Zero after any other multiplication.</summary>
    public byte Unit { get; init; }

    /// <summary>A size was multiplied by something other than its unit.</summary>
    public bool IsScaled => Unit == 0;

    public bool IsSize => Content is Content.Size or Content.NegatedSize;

    /// <summary>A short view still keeps its whole buffer alive, so only a copy can be minor.</summary>
    public bool IsMinor => IsCopy && Extent >= Extent.Small && !ViewsLargeCopy;

    /// <summary>A delegate will return the payload, and does not keep it.</summary>
    public bool IsDeferred => Path?.HasReturned == true;

    /// <summary>Any part of such a buffer may have the payload now.</summary>
    public Fact In(Backing buffer) => this with { Backing = buffer, Extent = Extent.Whole };

    public Fact AsEntry(Shape entry) => this with { Content = Content.Entry, Entry = entry };
}

internal enum Content
{
    Bytes,
    Text,

    /// <summary>An object of the cache, with all the payload in it.</summary>
    Entry,

    /// <summary>A cached <c>object</c> or <c>T</c>. The first node with a concrete type decides what it is.</summary>
    Unknown,

    /// <summary>A number that was computed from payload.</summary>
    Size,
    NegatedSize,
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

internal sealed record Acquisition(SyntaxNode Syntax, FlowFunction Function);

/// <param name="Kind">How the destination gets the payload.</param>
/// <param name="Place">The way from the node to the destination. For an invocation, the position of the argument.</param>
internal sealed record Write(WriteKind Kind, AccessPath? Place)
{
    /// <summary>The insertion. The solver keeps one way to each fact, so this keeps two insertions into one collection apart.</summary>
    public SyntaxNode? Site { get; init; }

    /// <inheritdoc cref="AccessPath.OwnField"/>
    public AccessPath? OwnField => Place?.OwnField;

    /// <summary>The field that answers for the bytes. A struct or a generic collection leaves that to the field that has it.</summary>
    public AccessPath? Holder =>
        OwnField ?? Place?.Suffixes.FirstOrDefault(path => path.Head.Field is not null && !path.LeadsToPeer);

    /// <summary>It changes the object in the first slot, and does not replace that object.</summary>
    public bool GoesThroughFirstSlot => Place is not null && (Kind != WriteKind.Assign || Place.Rest is not null);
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
