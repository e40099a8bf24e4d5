using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>One buffer or string in an element, or one in each item of a nested collection.</summary>
/// <param name="Path">How it is read from <see cref="ElementSize.Key"/> or <see cref="ElementSize.Value"/>.</param>
/// <param name="Type">The type of the buffer or string.</param>
/// <param name="Bytes">An expression for its size. Null if the holder's class cannot compute one.</param>
internal sealed record SizeTerm(string Path, ITypeSymbol Type, string? Bytes)
{
    /// <summary>Whether the path may lead to another buffer at the removal than at the insertion.</summary>
    public bool IsReplaceable { get; init; }

    /// <summary>Why it has no size, and what to do. It completes a sentence about the element.</summary>
    public string? Obstacle { get; init; }

    public bool IsText => Type.SpecialType == SpecialType.System_String;

    public bool IsInKey => IsWithin(ElementSize.Key);

    public SizeTerm WithoutSize(string obstacle) => this with { Bytes = null, Obstacle = obstacle };

    public bool IsWithin(string outer) => $"{Path}.".StartsWith($"{outer}.", StringComparison.Ordinal);
}
