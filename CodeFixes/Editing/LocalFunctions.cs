using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Keeps local functions in scope of their callers when a fix makes a new block.</summary>
internal static class LocalFunctions
{
    /// <summary>The statements without the local functions at their end, unless those use something that the others declare.</summary>
    public static IReadOnlyList<StatementSyntax> WithoutTrailing(
        IReadOnlyList<StatementSyntax> statements,
        SemanticModel model
    )
    {
        var work = statements
            .Reverse()
            .SkipWhile(statement => statement is LocalFunctionStatementSyntax)
            .Reverse()
            .ToList();
        if (work.Count == 0)
            return statements;
        var block = TextSpan.FromBounds(work[0].SpanStart, work[work.Count - 1].Span.End);
        var needsBlock = statements
            .Skip(work.Count)
            .SelectMany(function => function.DescendantNodes().OfType<SimpleNameSyntax>())
            .SelectMany(name => model.GetSymbolInfo(name).Symbol?.Locations ?? [])
            .Any(declared => declared.SourceTree == model.SyntaxTree && block.Contains(declared.SourceSpan));
        return needsBlock ? statements : work;
    }
}
