using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>An addition or subtraction, or the call of a helper that makes one.</summary>
internal sealed record Count(CountKind Kind, SyntaxNode Syntax, FlowFunction Function, Identity Bytes, ISymbol Counter)
{
    /// <summary>The helper has a path without it. One that adds is trusted to say so, if it has a result.</summary>
    public bool IsConditional { get; init; }

    /// <summary>The code that ends a scoped count: subtractions, a <c>using</c> or the helper's call. Empty if that is not known.</summary>
    public IReadOnlyList<SyntaxNode> Ends { get; init; } = [];

    /// <summary>It ends in a task, and not before the last <c>await</c> at which that task has the bytes.</summary>
    public bool EndsWithTask { get; init; }

    /// <summary>The amount is read from the bytes, and need not be their size.</summary>
    public bool IsPossible { get; init; }

    /// <summary>The amount is a multiple of the size, so it may be meant for several copies.</summary>
    public bool IsScaled { get; init; }

    /// <summary>The helper awaits something before it counts.</summary>
    public bool IsDelayed { get; init; }

    public bool IsEnd => Kind is CountKind.Subtraction or CountKind.Release;
}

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
