using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Findings.Carrying;

/// <summary>Two versions of a file that have the same tokens outside of some spans. Thread-safe.</summary>
internal sealed class EditedFile(SyntaxTree before, List<TextSpan> removed, SyntaxTree after, List<TextSpan> added)
{
    // Most files have no finding, so nothing asks for these.
    private readonly Lazy<TextSpan[]> _old = new(() => SpansOutside(removed, before));
    private readonly Lazy<TextSpan[]> _now = new(() => SpansOutside(added, after));

    public SyntaxTree Before => before;

    public SyntaxTree After => after;

    /// <summary>Whether the same tokens come before an old one and a new one.</summary>
    public bool AreSame(SyntaxToken old, SyntaxToken now) =>
        Tokens.CountBefore(old.SpanStart, _old.Value) == Tokens.CountBefore(now.SpanStart, _now.Value);

    /// <summary>The new place of some old code. An end that is gone moves to the end of what stands in its place, which may be nothing.</summary>
    public Location Move(TextSpan code)
    {
        var (old, now) = (_old.Value, _now.Value);
        var (first, next) = (Tokens.CountBefore(code.Start, old), Tokens.CountBefore(code.End, old));
        var start = first < old.Length && old[first].Start == code.Start ? now[first].Start : Gap(first).Start;
        var end = next > 0 && old[next - 1].End == code.End ? now[next - 1].End : Gap(next).End;
        return Location.Create(after, TextSpan.FromBounds(Math.Min(start, end), end));

        // The new code before a token that both versions have.
        TextSpan Gap(int token)
        {
            var previous = token == 0 ? 0 : now[token - 1].End;
            return added
                .Where(span => span.Start >= previous && Tokens.CountBefore(span.Start, now) == token)
                .DefaultIfEmpty(new(previous, 0))
                .First();
        }
    }

    private static TextSpan[] SpansOutside(List<TextSpan> spans, SyntaxTree file) =>
        [.. Tokens.Outside(spans, file.GetRoot()).Select(token => token.Span)];
}
