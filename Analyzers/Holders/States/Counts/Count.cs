using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>An addition or subtraction, or the call of a helper that makes one.</summary>
internal sealed record Count(CountKind Kind, SyntaxNode Syntax, FlowFunction Function, Identity Bytes, ISymbol Counter)
{
    /// <summary>The call may return without it, and its caller does not ask whether it has counted.</summary>
    public bool IsConditional { get; init; }

    /// <summary>The code that ends a scoped count: subtractions, a <c>using</c> or the helper's call. Empty if that is not known.</summary>
    public IReadOnlyList<SyntaxNode> Ends { get; init; } = [];

    /// <summary>The caller that ends it, after the count's function has returned the bytes.</summary>
    public (FlowFunction Function, IReadOnlyList<SyntaxNode> Ends)? EndInCaller { get; init; }

    /// <summary>It ends in a task, and not before the last <c>await</c> at which that task has the bytes.</summary>
    public bool EndsWithTask { get; init; }

    /// <summary>The parts of its amount that come from the bytes.</summary>
    public IReadOnlyList<Term> Terms { get; init; } = [];

    /// <summary>The amount is a multiple of the size, so it may be meant for several copies.</summary>
    public bool IsScaled { get; init; }

    /// <summary>The helper awaits something before it counts.</summary>
    public bool IsDelayed { get; init; }

    public bool IsEnd => Kind is CountKind.Subtraction or CountKind.Release;

    /// <summary><c>trace.Report(entries)</c>: it gets no number, which might be meant for other bytes.</summary>
    public bool IsReportOfTrackedCopy => Terms.All(term => term.Step.Fact is PayloadFact { IsTracked: true });

    public bool IsOfOneElement => Terms.All(term => term.Collection is not null);
}

/// <summary>One way in which some bytes, or a number about them, reach a count.</summary>
/// <param name="Step">Where they arrive in the count's function: at the counter, or at the argument of a helper.</param>
/// <param name="Size">The number that the counter gets. Null if it gets the bytes themselves.</param>
/// <param name="Buffer">The field of an entry that is measured, if it is only one.</param>
/// <param name="Collection">The collection of which only one element is counted at a time, or null.</param>
internal sealed record Term(Step Step, SizeFact? Size, AccessSlot? Buffer, Node? Collection);

internal enum CountKind
{
    /// <summary>The bytes can still be counted when the function returns.</summary>
    Lasting,

    /// <summary>The function that counts them also ends that count.</summary>
    Scoped,

    /// <summary>Their size is subtracted.</summary>
    Subtraction,

    /// <summary>They go to a <c>[ReleasesMemory]</c> member themselves.</summary>
    Release,
}
