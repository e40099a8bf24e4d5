using System.Composition;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Adds the missing update of a counter, in the form that the other updates of its type have.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MT2008UpdateCounterFix)), Shared]
public sealed class MT2008UpdateCounterFix() : MemTraceFix("MT2008")
{
    private protected override IEnumerable<FixProposal> Propose(Fault fault)
    {
        if (
            !Enum.TryParse(fault.Property(FindingProperties.Uncounted), out ChangeKind change)
            || change == ChangeKind.Modified
        )
            yield break;
        var updates = CounterUpdate.AllIn(fault);
        var statements =
            change == ChangeKind.Cleared
                ? updates.Select(update => update.Reset())
                : updates.Select(update => update.For(VariablesAt(fault), isSubtraction: change == ChangeKind.Removed));
        var edits = statements
            .OfType<string>()
            .Select(statement => Insert(fault, NewStatement.Line(statement)))
            .OfType<SourceEdit>();
        yield return new($"Update '{fault.Local}'", "MemTrace.MT2008.Update", edits);
    }

    /// <summary>The variables that the change names or declares, among which are its key and its element.</summary>
    private static List<ISymbol> VariablesAt(Fault fault)
    {
        var model = fault.Source.Model;
        var change = fault.Node.Parent switch
        {
            AssignmentExpressionSyntax assignment => assignment,
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable } => variable,
            _ => fault.Node,
        };
        var symbols = change
            .DescendantNodesAndSelf()
            .Select(node =>
                node is IdentifierNameSyntax
                    ? model.GetSymbolInfo(node, fault.CancellationToken).Symbol
                    : model.GetDeclaredSymbol(node, fault.CancellationToken)
            );
        return
        [
            .. symbols
                .OfType<ISymbol>()
                .Where(symbol => symbol is ILocalSymbol or IParameterSymbol)
                .Distinct(SymbolEqualityComparer.Default),
        ];
    }

    /// <summary>Puts a statement where the change is known to have happened. Null if there is no plain place for it.</summary>
    private static SourceEdit? Insert(Fault fault, NewStatement update)
    {
        var edit = new SourceEdit(fault.Source);
        var (node, statement) = (fault.Node, fault.Node.FirstAncestorOrSelf<StatementSyntax>());
        var isNegated = node.Parent.IsKind(SyntaxKind.LogicalNotExpression);
        return statement switch
        {
            _ when statement is null || Bodies.Around(statement) != Bodies.Around(node) => null,
            IfStatementSyntax test when isNegated && test.Condition == node.Parent && test.Else is null =>
                edit.InsertAfter(test, update),
            IfStatementSyntax test when !isNegated => edit.InsertAtStart(test.Statement, update),
            WhileStatementSyntax loop when !isNegated => edit.InsertAtStart(loop.Statement, update),
            ExpressionStatementSyntax or LocalDeclarationStatementSyntax => edit.InsertAfter(statement, update),
            _ => null,
        };
    }
}
