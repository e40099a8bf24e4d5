using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of laying statements out.</summary>
internal static class StatementStyles
{
    /// <summary>The body of each loop and branch is a block.</summary>
    public static SyntaxNode Braced(SemanticModel model) => model.Replace<StatementSyntax>((known, statement) =>
        known is not BlockSyntax && IsEmbedded(known) && known is not IfStatementSyntax { Parent: ElseClauseSyntax } ? Block(statement) : null);

    /// <summary>No block holds a single simple statement.</summary>
    public static SyntaxNode Unbraced(SemanticModel model) => model.Replace<BlockSyntax>((known, block) =>
        IsEmbedded(known) && block.Statements is [ExpressionStatementSyntax or ReturnStatementSyntax or ThrowStatementSyntax or BreakStatementSyntax or ContinueStatementSyntax] ? block.Statements[0] : null);

    /// <summary>Methods, getters and lambdas have a block for an expression.</summary>
    public static SyntaxNode BlockBodies(SemanticModel model) => model.Replace<SyntaxNode>((known, node) => node switch
    {
        MethodDeclarationSyntax { ExpressionBody: { } arrow } method => method.WithExpressionBody(null).WithSemicolonToken(default).WithBody(BodyOf(arrow.Expression, model.GetDeclaredSymbol(known))),
        LocalFunctionStatementSyntax { ExpressionBody: { } arrow } function => function.WithExpressionBody(null).WithSemicolonToken(default).WithBody(BodyOf(arrow.Expression, model.GetDeclaredSymbol(known))),
        PropertyDeclarationSyntax { ExpressionBody: { } arrow } property => property.WithExpressionBody(null).WithSemicolonToken(default)
            .WithAccessorList(AccessorList([AccessorDeclaration(SyntaxKind.GetAccessorDeclaration, BodyOf(arrow.Expression, null))])),
        LambdaExpressionSyntax { ExpressionBody: { } value } lambda => lambda.WithExpressionBody(null).WithBlock(BodyOf(value, model.GetSymbolInfo(known).Symbol)),
        _ => null,
    });

    /// <summary><c>using (var lease = …) { … }</c> for <c>using var lease = …;</c></summary>
    public static SyntaxNode UsingBlocks(SemanticModel model) => model.Replace<BlockSyntax>((_, block) => Nested(block, (statement, rest) =>
        statement is LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0 } used ? UsingStatement(used.Declaration, null, rest).WithAwaitKeyword(used.AwaitKeyword) : null));

    /// <summary>Each block begins with a statement that has nothing to do with it.</summary>
    public static SyntaxNode StatementsAdded(SemanticModel model) => model.Replace<BlockSyntax>((known, block) =>
        block.WithStatements(block.Statements.Insert(0, ParseStatement($"var unrelated{known.SpanStart} = 1; "))));

    /// <summary><c>var bytes = batch.TotalBytes; trace.Add(bytes);</c> for <c>trace.Add(batch.TotalBytes);</c></summary>
    public static SyntaxNode ArgumentsInLocals(SemanticModel model) => model.Replace<ExpressionStatementSyntax>((known, statement) =>
        known.Expression is InvocationExpressionSyntax { ArgumentList.Arguments: [{ RefKindKeyword.RawKind: 0, Expression: var passed }] } call && ExpressionStyles.IsName(call.Expression) &&
        model.GetSymbolInfo(call).Symbol is not IMethodSymbol { IsConditional: true } and not IMethodSymbol { IsPartialDefinition: true }
            ? InLocal(model, passed, statement, ((InvocationExpressionSyntax)statement.Expression).ArgumentList.Arguments[0].Expression)
            : null);

    /// <summary><c>var isLate = …; if (isLate)</c> for <c>if (…)</c>.</summary>
    public static SyntaxNode ConditionsInLocals(SemanticModel model) => model.Replace<IfStatementSyntax>((known, branch) => InLocal(model, known.Condition, branch, branch.Condition));

    /// <summary><c>var result = …; return result;</c> for <c>return …;</c></summary>
    public static SyntaxNode ResultsInLocals(SemanticModel model) => model.Replace<ReturnStatementSyntax>((known, exit) =>
        known.Expression is { } result and not RefExpressionSyntax ? InLocal(model, result, exit, exit.Expression!) : null);

    /// <summary><c>Batch batch; batch = …;</c> for <c>var batch = …;</c></summary>
    public static SyntaxNode DeclarationsSplit(SemanticModel model) => model.Replace<BlockSyntax>((known, block) => block.WithStatements([.. block.Statements.SelectMany((statement, place) =>
        known.Statements[place] is LocalDeclarationStatementSyntax { UsingKeyword.RawKind: 0, IsConst: false, Declaration: { Variables: [{ Initializer.Value: not (RefExpressionSyntax or InitializerExpressionSyntax) } local] } declaration } &&
        NameStyles.NameOf(declaration.Type, model) is { } type
            ? new[] { ParseStatement($"{type} {local.Identifier}; "), ParseStatement($"{local.Identifier} {((LocalDeclarationStatementSyntax)statement).Declaration.Variables[0].Initializer}; ") }
            : [statement])]));

    /// <summary>A line is written to the console before each statement of a block, where nobody looks at what that may throw.</summary>
    public static SyntaxNode StatementsLogged(SemanticModel model) => model.SyntaxTree.GetRoot().DescendantNodes().Any(node => node is TryStatementSyntax)
        ? model.SyntaxTree.GetRoot()
        : model.Replace<BlockSyntax>((_, block) => block.WithStatements([.. block.Statements.SelectMany(statement => new[] { ParseStatement("System.Console.WriteLine(); "), statement })]));

    /// <summary>The block in which some statements hold those behind them.</summary>
    /// <param name="block">The block.</param>
    /// <param name="around">Is given a statement and those behind it; null leaves them as they are.</param>
    public static BlockSyntax Nested(BlockSyntax block, Func<StatementSyntax, BlockSyntax, StatementSyntax?> around)
    {
        var statements = block.Statements;
        for (var place = statements.Count - 1; place >= 0; place--)
        {
            if (around(statements[place], Block(statements.Skip(place + 1))) is { } holding)
                statements = [.. statements.Take(place), holding];
        }

        return block.WithStatements(statements);
    }

    private static bool IsEmbedded(StatementSyntax statement) =>
        statement.Parent is IfStatementSyntax or ElseClauseSyntax or ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax or UsingStatementSyntax or LockStatementSyntax;

    private static BlockSyntax BodyOf(ExpressionSyntax value, ISymbol? function) => (BlockSyntax)ParseStatement(
        value is ThrowExpressionSyntax || function is IMethodSymbol { ReturnsVoid: true } or IMethodSymbol { IsAsync: true, ReturnType: INamedTypeSymbol { IsGenericType: false } } ? $"{{ {value}; }}" : $"{{ return {value}; }}");

    /// <summary>The statement behind a local that has the first value which it computes; null where that has no type of its own, or declares something.</summary>
    private static BlockSyntax? InLocal(SemanticModel model, ExpressionSyntax known, StatementSyntax statement, ExpressionSyntax value)
    {
        if (model.GetTypeInfo(known).Type is null || model.GetConstantValue(known).HasValue || known is ImplicitObjectCreationExpressionSyntax or AnonymousFunctionExpressionSyntax or InterpolatedStringExpressionSyntax ||
            known.DescendantNodes().Any(node => node is SingleVariableDesignationSyntax))
        {
            return null;
        }

        var local = $"local{known.SpanStart}x{statement.RawKind}";
        return Block(ParseStatement($"var {local} = {value}; "), statement.ReplaceNode(value, IdentifierName(local)));
    }
}
