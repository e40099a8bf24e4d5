using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>Reads bodies, with braces or without, as an expression or as a block.</summary>
internal static class Bodies
{
    extension(SyntaxNode function)
    {
        /// <summary>Its code, without that of the lambdas and local functions in it.</summary>
        public IEnumerable<SyntaxNode> OwnNodes => function.DescendantNodes(outer => outer == function || outer is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax));

        public bool IsIterator => function.OwnNodes.OfType<YieldStatementSyntax>().Any();
    }
}
