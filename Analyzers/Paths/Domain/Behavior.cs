using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>What an object does besides holding values.</summary>
internal closed record Behavior;

/// <summary>A delegate. The object's items are the first arguments.</summary>
internal sealed record Closure(Callee Callee) : Behavior;

/// <summary>An iterator with its saved frame. The frame is null while it runs and after it ends.</summary>
/// <param name="Frame">Where it continues.</param>
/// <param name="Creation">The call that made it.</param>
internal sealed record Iterator(Frame? Frame, Site? Creation) : Behavior;

/// <summary>An enumerator over a list. The object's items are the elements to come.</summary>
internal sealed record ListCursor : Behavior;

/// <summary>A list or lazy sequence whose elements are new copies.</summary>
internal sealed record CopySource(ListLayout Layout, Origin Origin) : Behavior
{
    /// <summary>How many elements stand for its content, if fewer than usual are enough.</summary>
    public int? Bound { get; init; }
}

/// <summary>An exception on its way.</summary>
/// <param name="IsExplicit">The source throws it. Otherwise it stands for a call that may fail.</param>
/// <param name="Finallies">The <c>finally</c> blocks that it has run.</param>
internal sealed record Thrown(bool IsExplicit, ImmutableArray<Site> Finallies) : Behavior
{
    /// <summary>A call in a <c>finally</c> block throws it.</summary>
    public bool IsFromCleanup { get; init; }

    /// <summary>An <c>await</c> or a delegate throws it. Such code fails more often than a plain call.</summary>
    public bool IsFromOtherCode { get; init; }

    /// <summary>It may be a cancellation, and no <c>catch</c> expects one.</summary>
    public bool IsCancellation { get; init; }
}
