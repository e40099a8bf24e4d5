using MemTrace.CodeFixes.Collections;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Releasing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counters;

/// <summary>An element that is removed and then sent is alive until that <c>await</c> ends. It is subtracted in a <c>finally</c> block.</summary>
internal static class LateSubtraction
{
    public static bool IsNeeded(Fault fault, CollectionChange removal) => AwaitedElement(fault, removal) is not null;

    /// <summary>Returns false, and leaves the edit as it is, if the element must be subtracted at its removal.</summary>
    public static bool TryWrite(
        Fault fault,
        SourceEdit edit,
        CollectionChange removal,
        Account account,
        ElementSize size
    )
    {
        // The sends of several calls may end at the same time.
        var wouldRace = account is CounterAccount { Interlocked: null, Lock: null };
        if (wouldRace || size.Uses(ElementSize.Key) > 0 || AwaitedElement(fault, removal) is not { } element)
            return false;

        // Code that reads the count, or stores the element again, must find it subtracted.
        var scope = ScopeOf(fault, removal).Scope;
        if (
            scope.Exists(statement =>
                Accounts.IsReadIn(fault, account, statement.Span)
                || fault.Changes.Exists(change => statement.Contains(change.Node))
            )
        )
            return false;

        var subtraction = account.Subtract(size.For(key: null, $"{element}"));
        if (scope[0].Parent is BlockSyntax)
            edit.WrapInTry(scope, subtraction);
        else
            edit.ReplaceStatement(scope[0], Try(Line($"{scope[0]}"), "finally", subtraction));
        return true;
    }

    private static ExpressionSyntax? AwaitedElement(Fault fault, CollectionChange removal)
    {
        var (declaration, scope) = ScopeOf(fault, removal);
        if (
            declaration is null
            || fault.Source.Model.GetDeclaredSymbol(declaration, fault.CancellationToken) is not { } element
        )
            return null;
        var uses = Expressions.UsesOf(fault, element).ToList();
        return uses.Exists(Expressions.IsWritten)
            ? null
            : uses.Find(use =>
                scope.Exists(statement => statement.Contains(use))
                && use.Ancestors().OfType<AwaitExpressionSyntax>().Any()
            );
    }

    /// <summary>The variable that gets the element, and the statements that run exactly when there is one.</summary>
    private static (SyntaxNode? Variable, List<StatementSyntax> Scope) ScopeOf(Fault fault, CollectionChange removal) =>
        removal switch
        {
            { Form: ChangeForm.Drain, Node.Parent: ForEachStatementSyntax loop } => (
                loop,
                StatementsOf(loop.Statement)
            ),
            {
                Form: ChangeForm.Take,
                Node.Parent.Parent: VariableDeclaratorSyntax
                {
                    Parent.Parent: LocalDeclarationStatementSyntax
                    {
                        Parent: BlockSyntax,
                        Declaration.Variables.Count: 1
                    } statement
                } variable
            } => (variable, [.. EarlyRelease.Following(statement)]),
            { Form: ChangeForm.Remove, Value: DeclarationExpressionSyntax variable } => (
                variable.Designation,
                AfterSuccess(fault, removal.Node)
            ),
            _ => (null, []),
        };

    private static List<StatementSyntax> AfterSuccess(Fault fault, ExpressionSyntax call) =>
        Surroundings.Widened(call, value: true) switch
        {
            ({ Parent: WhileStatementSyntax loop }, true) => StatementsOf(loop.Statement),
            ({ Parent: IfStatementSyntax branch }, true) => StatementsOf(branch.Statement),
            ({ Parent: IfStatementSyntax { Else: null, Parent: BlockSyntax } guard }, false)
                when fault.Source.Model.AnalyzeControlFlow(guard.Statement) is { EndPointIsReachable: false } =>
            [
                .. EarlyRelease.Following(guard),
            ],
            _ => [],
        };

    private static List<StatementSyntax> StatementsOf(StatementSyntax body) =>
        body switch
        {
            BlockSyntax block => [.. block.Statements],
            ExpressionStatementSyntax or ReturnStatementSyntax => [body],
            _ => [],
        };
}
