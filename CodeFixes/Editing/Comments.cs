using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Finds the comments that describe a statement: those directly above it, and the one that ends its line.</summary>
internal static class Comments
{
    /// <summary>The comments above a statement, up to a blank line or a directive.</summary>
    public static IReadOnlyList<SyntaxTrivia> Above(SyntaxNode statement)
    {
        var comments = new List<SyntaxTrivia>();
        var isLineEmpty = true;
        foreach (var trivia in statement.GetLeadingTrivia())
        {
            var endsLine = trivia.IsKind(SyntaxKind.EndOfLineTrivia);
            if (IsComment(trivia))
                comments.Add(trivia);
            else if (trivia.HasStructure || (endsLine && isLineEmpty))
                comments.Clear();
            if (!trivia.IsKind(SyntaxKind.WhitespaceTrivia))
                isLineEmpty = endsLine;
        }

        return comments;
    }

    /// <summary>The start of the statement, including its comments.</summary>
    public static int Start(SyntaxNode statement) =>
        Above(statement) is [var first, ..] ? first.SpanStart : statement.SpanStart;

    /// <summary>The end of the statement, including its comment.</summary>
    public static int End(SyntaxNode statement) =>
        statement
            .GetTrailingTrivia()
            .Where(IsComment)
            .Select(comment => comment.Span.End)
            .DefaultIfEmpty(statement.Span.End)
            .Max();

    /// <summary>New text for a position, with some comments in front of it.</summary>
    public static string Before(string text, IEnumerable<SyntaxTrivia> comments, int position, SourceLayout layout)
    {
        var nextLine = layout.EndOfLine + layout.IndentAt(position);
        var front = string.Concat(
            comments.Select(comment => comment + (comment.IsKind(SyntaxKind.SingleLineCommentTrivia) ? nextLine : " "))
        );
        return front.Length == 0 ? text : (layout.FollowsSpace(position) ? "" : " ") + front + text.TrimStart();
    }

    public static bool IsComment(SyntaxTrivia trivia) =>
        trivia.Kind() is SyntaxKind.SingleLineCommentTrivia or SyntaxKind.MultiLineCommentTrivia;
}
