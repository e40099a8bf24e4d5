using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Graph;

/// <summary>Orders code by file, and then by position. With positions alone, a new comment in one file could change a result.</summary>
internal static class SourceOrder
{
    public static IComparer<SyntaxNode> Comparer { get; } =
        Comparer<SyntaxNode>.Create(
            (one, other) =>
                string.CompareOrdinal(one.SyntaxTree.FilePath, other.SyntaxTree.FilePath) is not 0 and var byFile
                    ? byFile
                    : one.SpanStart.CompareTo(other.SpanStart)
        );
}
