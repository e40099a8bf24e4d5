using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>A simple statement, or an expression body, that an edit can replace with several statements.</summary>
/// <param name="Fault">The finding.</param>
/// <param name="Node">The statement or body.</param>
/// <param name="Expression">What it evaluates.</param>
/// <param name="Returns">Whether that is the result of its function.</param>
internal sealed record StatementHost(Fault Fault, SyntaxNode Node, ExpressionSyntax Expression, bool Returns)
{
    /// <summary>The host around an expression. Null if it is part of anything else, such as the condition of a loop.</summary>
    public static StatementHost? Of(ExpressionSyntax part, Fault fault)
    {
        var whole = part.AncestorsAndSelf()
            .TakeWhile(node => node is not (StatementSyntax or AnonymousFunctionExpressionSyntax))
            .OfType<ExpressionSyntax>()
            .Last();
        if (Bodies.OfExpression(whole) is { } body)
            return
                fault.Source.Model.GetEnclosingSymbol(whole.SpanStart, fault.CancellationToken) is IMethodSymbol method
                ? new(fault, body, whole, Bodies.Returns(method))
                : null;
        return whole.Parent switch
        {
            ReturnStatementSyntax exit => new(fault, exit, whole, Returns: true),
            ExpressionStatementSyntax statement => new(fault, statement, whole, Returns: false),
            { Parent.Parent.Parent: LocalDeclarationStatementSyntax local } => new(fault, local, whole, Returns: false),
            _ => null,
        };
    }

    /// <summary>The host as a statement, with other text for some of its parts.</summary>
    public NewStatement Rewritten(Func<ExpressionSyntax, string?> replace)
    {
        var text = Expressions.Rewrite(Node is StatementSyntax ? Node : Expression, replace, isVerbatim: true);
        return NewStatement.Line(Node is StatementSyntax ? text : $"{(Returns ? "return " : "")}{text};");
    }

    public SourceEdit Replace(NewStatement[] statements, SourceEdit? edit = null) =>
        Node is StatementSyntax statement
            ? (edit ?? new(Fault.Source)).ReplaceStatement(statement, statements)
            : (edit ?? new(Fault.Source)).ToBlock(Node, statements);
}
