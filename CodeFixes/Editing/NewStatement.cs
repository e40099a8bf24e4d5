using System.Collections.Immutable;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>A statement that a fix writes: one line, or a head with statements in braces.</summary>
/// <param name="Head">The statement, or what stands in front of its block.</param>
/// <param name="Body">What the block holds; default where there is none.</param>
/// <param name="Comments">Lines of comment above it.</param>
/// <param name="Remark">A comment behind it; may be empty.</param>
internal sealed record NewStatement(string Head, ImmutableArray<NewStatement> Body, ImmutableArray<string> Comments, string Remark)
{
    /// <summary>The <c>catch</c> or <c>finally</c> block of a <c>try</c>.</summary>
    private NewStatement? Handler { get; init; }

    private bool NeedsBraces { get; init; }

    /// <summary>A simple statement that runs just before this one, or null. Both together need a block.</summary>
    public string? Prelude { get; init; }

    public static NewStatement Line(string text) => new(text, default, [], string.Empty);

    public static NewStatement Block(string head, params NewStatement[] body) => new(head, [.. body], [], string.Empty);

    public static NewStatement Braced(string head, params NewStatement[] body) => Block(head, body) with { NeedsBraces = true };

    public static NewStatement Try(NewStatement guarded, string handler, params NewStatement[] body) =>
        Braced("try", guarded) with { Handler = Braced(handler, body) };

    /// <summary>A statement that stood elsewhere, with what its author said of it.</summary>
    public static NewStatement Moved(StatementSyntax statement)
    {
        var comments = Editing.Comments.Above(statement).Select(static part => part.ToString());
        var remark = statement.GetTrailingTrivia().FirstOrDefault(Editing.Comments.IsComment);
        return new NewStatement(statement.ToString(), default, [.. comments], remark.ToString());
    }

    /// <summary>The lines of the statement, each with its indentation.</summary>
    public IEnumerable<string> Lines(string indent, SourceLayout layout)
    {
        if (Prelude is not null)
            yield return indent + Prelude;
        foreach (var comment in Comments)
            yield return indent + comment;
        if (Body.IsDefault)
        {
            yield return indent + Head + (Remark.Length == 0 ? string.Empty : " " + Remark);
            yield break;
        }

        if (!IsBraced(layout))
        {
            yield return indent + Head;
            foreach (var line in Body[0].Lines(indent + layout.Unit, layout))
                yield return line;
            yield break;
        }

        yield return indent + Head + (layout.OpensBehindHead ? " {" : string.Empty);
        if (!layout.OpensBehindHead)
            yield return indent + "{";
        foreach (var line in Body.SelectMany(statement => statement.Lines(indent + layout.Unit, layout)))
            yield return line;
        yield return indent + "}";
        foreach (var line in Handler?.Lines(indent, layout) ?? [])
            yield return line;
    }

    /// <summary>The statement ends with a brace: a single line under a head stands without braces where the file writes it so.</summary>
    public bool IsBraced(SourceLayout layout) =>
        !Body.IsDefault && !(layout.OmitsBraces && !NeedsBraces && Body is [{ Body.IsDefault: true, Prelude: null }]);

    /// <summary>The statement on one line.</summary>
    public string OnOneLine() => Prelude is not null ? Prelude + " " + (this with { Prelude = null }).OnOneLine()
        : Body.IsDefault ? Head : Head + " { " + string.Join(" ", Body.Select(static statement => statement.OnOneLine())) + " }" + (Handler is null ? string.Empty : " " + Handler.OnOneLine());
}
