using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>Reads bodies, with braces or without, as an expression or as a block.</summary>
internal static class Bodies
{
    extension(StatementSyntax statement)
    {
        /// <summary>The statements that it consists of, in their order: without blocks, and without locals that begin with a literal or with nothing.</summary>
        public StatementSyntax[] Parts => statement switch
        {
            BlockSyntax block => [.. block.Statements.SelectMany(static part => part.Parts)],
            LocalDeclarationStatementSyntax { Declaration.Variables: [{ Initializer: null } or { Initializer.Value: LiteralExpressionSyntax }] } or EmptyStatementSyntax => [],
            _ => [statement],
        };
    }

    extension(SyntaxNode function)
    {
        /// <summary>Its code, without that of the lambdas and local functions in it.</summary>
        public IEnumerable<SyntaxNode> OwnNodes => function.DescendantNodes(outer => outer == function || outer is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax));

        public bool IsIterator => function.OwnNodes.OfType<YieldStatementSyntax>().Any();

        /// <summary>The one expression that a method, getter, property, local function or lambda gives; null where it does more.</summary>
        public ExpressionSyntax? Result => function switch
        {
            ArrowExpressionClauseSyntax arrow => arrow.Expression,
            AnonymousFunctionExpressionSyntax lambda => lambda.ExpressionBody ?? Returned(lambda.Block),
            BaseMethodDeclarationSyntax method => method.ExpressionBody?.Expression ?? Returned(method.Body),
            LocalFunctionStatementSyntax local => local.ExpressionBody?.Expression ?? Returned(local.Body),
            AccessorDeclarationSyntax accessor => accessor.ExpressionBody?.Expression ?? Returned(accessor.Body),
            PropertyDeclarationSyntax property => property.ExpressionBody?.Expression ?? property.AccessorList?.Accessors.FirstOrDefault(static accessor => accessor.Keyword.ValueText == "get")?.Result,
            _ => null,
        };
    }

    private static ExpressionSyntax? Returned(StatementSyntax? body) => body?.Parts switch
    {
        [ReturnStatementSyntax only] => only.Expression,
        [LocalDeclarationStatementSyntax { Declaration.Variables: [{ Initializer.Value: var value }] }, ReturnStatementSyntax { Expression: var result }] when value.Used == result => value,
        [ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Right: var value } }, ReturnStatementSyntax { Expression: var result }] when value.Used == result => value,
        [LockStatementSyntax locked] => Returned(locked.Statement),
        _ => null,
    };
}
