using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Collections that change places in each round, <c>(now, later) = (later, now);</c>. Nothing tells them apart but their names, so that each variable may keep its
/// collection and be given what is in the other: the next round begins as this one did.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Two variables have just exchanged what they hold.</summary>
    private void ExchangeContents(IAssignmentOperation exchange)
    {
        if (S.IsDead || NamesExchangedBy(exchange.Syntax) is not var (first, second) || !Loops.IsInLoop(exchange.Syntax) ||
            CollectionOf(first) is not { } one || CollectionOf(second) is not { } other || one.Id == other.Id)
        {
            return;
        }

        var between = Ids.Of(null, exchange.Syntax, "exchanged");
        Recency.Rename(S, one.Id, between);
        Recency.Rename(S, other.Id, one.Id);
        Recency.Rename(S, between, other.Id);

        ContainerObject? CollectionOf(string name) =>
            S.Variables.Where(variable => variable.Key is { Owner: ILocalSymbol local, Member: null } && local.Name == name).Select(variable => S.Object<ContainerObject>(variable.Value)).FirstOrDefault() is { Acquires: null, Owner: null, IsMany: false } held ? held : null;
    }

    private static (string First, string Second)? NamesExchangedBy(SyntaxNode syntax) => syntax switch
    {
        AssignmentExpressionSyntax { Left: TupleExpressionSyntax { Arguments: [{ Expression: IdentifierNameSyntax a }, { Expression: IdentifierNameSyntax b }] }, Right: TupleExpressionSyntax { Arguments: [{ Expression: IdentifierNameSyntax c }, { Expression: IdentifierNameSyntax d }] } }
            when Text(a) == Text(d) && Text(b) == Text(c) => (Text(a), Text(b)),
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Left: IdentifierNameSyntax last, Right: IdentifierNameSyntax kept, Parent: ExpressionStatementSyntax { Parent: BlockSyntax block } statement }
            when block.Statements.IndexOf(statement) is > 1 and var place &&
                 block.Statements[place - 2] is LocalDeclarationStatementSyntax { Declaration.Variables: [{ Identifier.ValueText: var held, Initializer.Value: IdentifierNameSyntax first }] } && held == Text(kept) &&
                 block.Statements[place - 1] is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Left: IdentifierNameSyntax target, Right: IdentifierNameSyntax source } } &&
                 Text(target) == Text(first) && Text(source) == Text(last) => (Text(first), Text(last)),
        _ => null,
    };

    private static string Text(IdentifierNameSyntax name) => name.Identifier.ValueText;
}
