using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

internal static class Statements
{
    /// <summary>The innermost statement, expression body or initializer around some code.</summary>
    public static SyntaxNode Around(SyntaxNode code) =>
        code.AncestorsAndSelf()
            .FirstOrDefault(outer => outer is StatementSyntax or ArrowExpressionClauseSyntax or MemberDeclarationSyntax)
        ?? code;
}
