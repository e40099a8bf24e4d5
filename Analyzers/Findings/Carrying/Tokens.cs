using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>Compares two versions of some code by their tokens, so that trivia does not matter.</summary>
internal static class Tokens
{
    public static bool AreAlike(SyntaxToken one, SyntaxToken other) =>
        one.RawKind == other.RawKind && one.Text == other.Text;

    /// <summary>The tokens that are written in the code, and in none of the spans. Those do not overlap.</summary>
    public static List<SyntaxToken> Outside(List<TextSpan> spans, SyntaxNode code)
    {
        TextSpan[] sorted = [.. spans.OrderBy(span => span)];
        return [.. code.DescendantTokens().Where(token => !token.Span.IsEmpty && !IsInside(token.Span))];

        bool IsInside(TextSpan token) =>
            CountBefore(token.Start + 1, sorted) is > 0 and var count && sorted[count - 1].Contains(token);
    }

    /// <summary>The number of sorted spans that start before a position.</summary>
    public static int CountBefore(int position, TextSpan[] spans) =>
        Array.BinarySearch(spans, new(position, 0)) is var index && index < 0 ? ~index : index;

    /// <summary>The tokens from the first difference to the last, in each version.</summary>
    public static (TextSpan Removed, TextSpan Added) Difference(SyntaxNode before, SyntaxNode after)
    {
        var (old, now) = (Outside([], before), Outside([], after));
        var both = Math.Min(old.Count, now.Count);
        var head = old.Zip(now, AreAlike).TakeWhile(alike => alike).Count();
        var tail = Enumerable.Range(1, both).TakeWhile(back => AreAlike(old[^back], now[^back])).Count();

        // A new statement can start as the next one does. It is then taken to stand before that one, and not inside it.
        if (head + tail > both)
        {
            head = Enumerable
                .Range(both - tail, head + tail - both + 1)
                .Where(IsBetweenStatements)
                .DefaultIfEmpty(head)
                .Last();
            tail = both - head;
        }

        return (Between(old), Between(now));

        bool IsBetweenStatements(int index) => index > 0 && old[index - 1].Text is ";" or "{" or "}";

        TextSpan Between(List<SyntaxToken> tokens) =>
            head + tail < tokens.Count
                ? TextSpan.FromBounds(tokens[head].SpanStart, tokens[tokens.Count - 1 - tail].Span.End)
                : new(head == 0 ? 0 : tokens[head - 1].Span.End, 0);
    }
}
