using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>A member that returns cached bytes at a port. One of a library cache neither lends nor tracks.</summary>
internal sealed record Source(IMethodSymbol Method, int Port, bool Lends, bool Tracks)
{
    /// <summary>Only its holders that can grow are checked.</summary>
    public bool IsGrowingOnly { get; init; }

    public bool IsAnnotated => Lends || Tracks;

    /// <summary>The class or interface of its cache.</summary>
    public ITypeSymbol Cache => Method.IsExtensionMethod ? Method.Parameters[0].Type : Method.ContainingType;

    public ITypeSymbol Result => Port == 0 ? Method.ReturnType : Method.Parameters[Port - 1].Type;

    /// <summary>The payload that the declared type of its result shows.</summary>
    public IEnumerable<PayloadFact> PayloadIn(ShapeTable shapes) =>
        new PayloadTypes(shapes).In(shapes.Of(Result), new());
}
