using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>
/// A loop that moves a counter of its own once a round and compares it with a bound: <c>for (var i = 0; i &lt; n; i += 2) …</c>, or <c>var i = 0; while (i &lt; n) { …; i += 2; }</c>
/// </summary>
/// <param name="Loop">The <c>for</c> or <c>while</c>.</param>
/// <param name="Declaration">Where the counter is declared.</param>
/// <param name="Condition">Its subject is the counter.</param>
/// <param name="Step">How the counter moves.</param>
/// <param name="Body">What a round does besides.</param>
internal sealed record CountingLoop(StatementSyntax Loop, VariableDeclaratorSyntax Declaration, BinaryExpressionSyntax Condition, Increment Step, StatementSyntax[] Body)
{
    public string Counter => Declaration.Identifier.ValueText;

    /// <summary>What the counter begins with.</summary>
    public ExpressionSyntax Start => Declaration.Initializer!.Value;

    /// <summary>All that stands in <see cref="Body"/>.</summary>
    public IEnumerable<SyntaxNode> Nodes => Body.SelectMany(static statement => statement.DescendantNodesAndSelf());

    /// <summary>Nothing but the step writes the counter.</summary>
    public bool IsSteady => !Body.Any(statement => Writes.In(statement, Counter).Any());

    /// <summary>Null where the node is no such loop.</summary>
    public static CountingLoop? Of(SyntaxNode? node)
    {
        var (declared, condition, body) = node switch
        {
            ForStatementSyntax loop => (loop.Declaration, loop.Condition, loop.Statement.Parts),
            WhileStatementSyntax loop when StepOf(loop) is { Target.Text: var name } => (DeclaredBefore(loop, name), loop.Condition, [.. loop.Statement.Parts.Take(loop.Statement.Parts.Length - 1)]),
            _ => default,
        };
        return declared?.Variables is [{ Initializer: not null, Identifier.ValueText: var counter } variable] && condition is BinaryExpressionSyntax asked && asked.Subject.Text == counter && StepOf(node) is { } step && step.Target.Text == counter
            ? new CountingLoop((StatementSyntax)node!, variable, asked, step, body)
            : null;
    }

    /// <summary>The loop whose condition this is; null of any other expression.</summary>
    public static CountingLoop? AskedBy(SyntaxNode condition) => Of(condition.Parent) is { } loop && loop.Condition == condition ? loop : null;

    /// <summary>The loops around the node, the innermost first.</summary>
    public static IEnumerable<CountingLoop> Around(SyntaxNode node) => node.Ancestors().Select(Of).OfType<CountingLoop>();

    /// <summary>The one increment that ends each round of a loop, wherever its counter is declared.</summary>
    public static Increment? StepOf(SyntaxNode? node) => node switch
    {
        ForStatementSyntax { Incrementors: [var step] } => step.Increment,
        WhileStatementSyntax { Statement: { Parts: [.., ExpressionStatementSyntax last] } body } when !body.DescendantNodes().OfType<ContinueStatementSyntax>().Any(jump => Loops.Around(jump) == node) => last.Expression.Increment,
        _ => null,
    };

    /// <summary>The last statement in front of the loop that has the name, where it declares it.</summary>
    private static VariableDeclarationSyntax? DeclaredBefore(WhileStatementSyntax loop, string counter) =>
        ((loop.Parent as BlockSyntax)?.Statements.TakeWhile(statement => statement != loop)
            .LastOrDefault(statement => statement.DescendantTokens().Any(token => token.ValueText == counter)) as LocalDeclarationStatementSyntax)?.Declaration;
}
