using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>A method that returns cached bytes at a port, or a field that stores them. One of a library cache neither lends nor tracks.</summary>
internal sealed record Source(ISymbol Member, int Port, bool Lends, bool Tracks)
{
    /// <summary>Only its holders that can grow are checked.</summary>
    public bool IsGrowingOnly { get; init; }

    public bool IsAnnotated => Lends || Tracks;

    /// <summary>Whether a local buffer can be a holder of its bytes. The entries of a tracked copy have that copy's count.</summary>
    public bool ChecksLocalBuffers => Lends && !Tracks && !IsGrowingOnly;

    /// <summary>The class or interface of its cache.</summary>
    public ITypeSymbol Cache =>
        Member is IMethodSymbol { IsExtensionMethod: true } extension
            ? extension.Parameters[0].Type
            : Member.ContainingType;

    /// <summary>The annotated storage. Null for a method.</summary>
    public AccessSlot? Field => Member is IFieldSymbol ? AccessSlot.Of(Member) : null;

    public ITypeSymbol Result =>
        Member is not IMethodSymbol method ? Field!.Type!
        : Port == 0 ? method.ReturnType
        : method.Parameters[Port - 1].Type;

    /// <summary>The payload that the declared type of its result shows.</summary>
    public IEnumerable<PayloadFact> PayloadIn(ShapeTable shapes) =>
        new PayloadTypes(shapes).In(shapes.Of(Result), new());
}
